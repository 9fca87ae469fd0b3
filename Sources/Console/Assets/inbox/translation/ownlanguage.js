// The language in which an agent has written a draft. Detectors misjudge short replies.

import { isAmong, readLanguages } from '../../lib/languages.js';

/** The Unicode scripts of the writing systems whose characters stand for several letters. */
const DENSE = { Hans: ['Hani'], Hant: ['Hani'], Jpan: ['Hani', 'Hira', 'Kana'], Kore: ['Hang'] };
const DENSE_LETTERS = 3;
/** A text is not in a language whose script has less than this share of its letters. */
const LEAST_SHARE = 1 / 3;
/** Detectors are reliable for a text with more letters than this. */
const SHORT = 60;

/** The language that the agent last named in a preview. */
let preferred = null;

export function preferLanguage(language) {
    preferred = language;
}

function lettersIn(text, language) {
    const { script = 'Latn' } = new Intl.Locale(language).maximize();
    const classes = (DENSE[script] ?? [script]).map((each) => `\\p{sc=${each}}`).join('');
    const count = text.match(new RegExp(`[${classes}]`, 'gu'))?.length ?? 0;
    return DENSE[script] ? count * DENSE_LETTERS : count;
}

/**
 * The first of the agent's languages that is written in the script of a draft for `target`. If
 * there is none, a short draft in plain Latin letters is taken for English. For any other, the
 * result is undefined, and the service detects the language.
 */
export function ownLanguage(draft, target) {
    // Links and codes are in Latin letters in every language.
    const text = draft.replace(/[!-~]+/g, (word) => (/[\d/@]/.test(word) ? '' : word));
    const found = text.match(/\p{L}/gu) ?? [];
    const least = found.length * LEAST_SHARE;
    const all = readLanguages();
    const [best] = [...all.filter((each) => each === preferred), ...all]
        .map((language) => ({ language, letters: lettersIn(text, language) }))
        .filter(({ letters }) => letters >= least)
        .sort((a, b) => b.letters - a.letters
            || isAmong(a.language, [target]) - isAmong(b.language, [target]));
    const isEnglish = found.length <= SHORT && found.every((letter) => /[a-z]/i.test(letter));
    return best?.language ?? (isEnglish ? 'en' : undefined);
}
