// A message's text in the agent's language, with the other version one click away.

import { h, icon } from '../../lib/dom.js';
import { languageName } from '../../lib/format.js';
import { has, loadTexts, parts, t } from '../../lib/i18n.js';
import { isAmong, languageCode, readLanguages } from '../../lib/languages.js';
import { retryButton } from '../../lib/notice.js';
import { state } from '../../state/store.js';
import { paragraph } from '../../lib/richtext/format.js';

await loadTexts('translation');

/** A text without formatting or links. */
function plain({ text, language }) {
    return Object.assign(paragraph('p.text.translated', { text }), { lang: language ?? '' });
}

const otherVersion = (label, words) => (
    h('details.other-version', h('summary', icon('globe'), h('span', label)), words));

/** A highlighted warning. */
export const warning = (...content) => (
    h('p.translation-warning', icon('warn'), h('span', content)));

/** Warns of the links, amounts and the like that a translation did not keep. */
export function alteredWarning(altered) {
    const values = altered?.map((each, at) => [at > 0 && ', ', h('bdi', each)]);
    return altered?.length > 0 && warning(parts('translation.altered', { values }));
}

/** Why a message was not translated, by the API's error code. */
export function problemText(problem) {
    const key = `translation.problem.${problem}`;
    return t(has(key) ? key : 'translation.problem.translation_failed');
}

/** A message's text, given the `translated` of its item and the element of the original. */
export function translatedWords(translated, original) {
    const { text, sourceLanguage, altered, problem, retry, isUnchanged } = translated;
    if (isUnchanged) return [original, warning(t('translation.warning.unchanged'))];
    if (!text) {
        return [original,
            h('p.translation-failure', problemText(problem), ' ', retryButton(retry))];
    }
    const source = languageCode(sourceLanguage);
    const label = source
        ? t('translation.from', { language: languageName(source) }) : t('translation.fromUnknown');
    return [plain(translated), alteredWarning(altered), otherVersion(label, original)];
}

/**
 * A translated reply, given the element of the text that was sent. The author's words come first,
 * except for a colleague who does not read their language.
 */
export function ownWords({ original, agent }, sent) {
    const isAuthor = !agent || agent.id === state.me.agent.id;
    if (isAuthor || isAmong(original.language, readLanguages())) {
        return [plain(original), otherVersion(t('translation.sent'), sent)];
    }
    const label = t('translation.from', { language: languageName(original.language) });
    return [sent, otherVersion(label, plain(original))];
}
