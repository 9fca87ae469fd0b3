// The languages of translation: those on offer, and those that the agent reads.

import { languageName } from './format.js';
import { language as consoleLanguage, locale } from './i18n.js';
import { choice } from './theme.js';

/** This many codes fit into one account preference. */
export const MAX_READ_LANGUAGES = 8;

const OFFERED = ('af am ar az be bg bn bs ca cs da de el en es et fa fi fr gu ha he hi hr hu hy id '
    + 'it ja ka kk km kn ko ky lo lt lv mk ml mn mr ms my nb ne nl pa pl ps pt pt-br ro ru si sk '
    + 'sl so sq sr sv sw ta te tg th tk tl tr uk ur uz vi yo zh zh-hant zu').split(' ');

/** The code that translation uses for a language tag, or null if the tag names no language. */
export function languageCode(tag) {
    const lower = (tag ?? '').toLowerCase().replaceAll('_', '-');
    if (/^zh-(hant|tw|hk|mo)\b/.test(lower)) return 'zh-hant';
    if (lower === 'pt-br') return lower;
    return /^(?!und\b)[a-z]{2,3}(?=-|$)/.exec(lower)?.[0] ?? null;
}

/** The [code, name] pairs of the offered languages and of `others`, sorted by name. */
export function languageOptions(...others) {
    return [...new Set([...OFFERED, ...others])].map((code) => [code, languageName(code)])
        .sort((a, b) => a[1].localeCompare(b[1], locale));
}

/** The languages that the agent reads. Messages are translated into the first. */
export function readLanguages() {
    const codes = [...new Set(choice('reads').split(' ').map(languageCode).filter(Boolean))];
    return codes.length ? codes.slice(0, MAX_READ_LANGUAGES) : [consoleLanguage];
}

/** Whether a tag names one of these languages, in any regional variant or script. */
export function isAmong(tag, languages) {
    const primary = languageCode(tag)?.split('-')[0];
    return languages.some((code) => code.split('-')[0] === primary);
}
