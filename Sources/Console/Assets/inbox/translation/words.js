// A message's text in the agent's language, with the other version one click away.

import { h, icon } from '../../lib/dom.js';
import { languageName } from '../../lib/format.js';
import { has, loadTexts, parts, t } from '../../lib/i18n.js';
import { languageCode } from '../../lib/languages.js';
import { paragraph } from '../conversation/format.js';

await loadTexts('translation');

/** Shows `text` without formatting or links, above a disclosure with the other version. */
function twoVersions({ text, language }, label, other, warning) {
    const shown = paragraph('p.text.translated', { text });
    shown.lang = language ?? '';
    return [shown, warning,
        h('details.other-version', h('summary', icon('globe'), h('span', label)), other)];
}

/** Warns of the links, amounts and the like that a translation did not keep. */
export function alteredWarning(altered) {
    const values = altered?.map((each, at) => [at > 0 && ', ', h('bdi', each)]);
    return altered?.length > 0 && h('p.translation-warning', icon('warn'),
        h('span', parts('translation.altered', { values })));
}

/** A customer's text, given the `translated` of its item and the element of the original. */
export function translatedWords(translated, original) {
    const { text, sourceLanguage, altered, problem, retry } = translated;
    if (!text) {
        const key = `translation.problem.${problem}`;
        return [original, h('p.translation-failure',
            t(has(key) ? key : 'translation.problem.translation_failed'), ' ',
            h('button.quiet', { type: 'button', onclick: retry }, t('common.retry')))];
    }
    const source = languageCode(sourceLanguage);
    const label = source
        ? t('translation.from', { language: languageName(source) }) : t('translation.fromUnknown');
    return twoVersions(translated, label, original, alteredWarning(altered));
}

/** A translated reply, given its `original` and the element of the text that was sent. */
export const ownWords = (original, sent) => twoVersions(original, t('translation.sent'), sent);
