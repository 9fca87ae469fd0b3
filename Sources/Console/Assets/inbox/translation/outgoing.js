// Translation in the composer: the choice of a language, and the preview of the draft.

import { h, icon, reconcile, setText } from '../../lib/dom.js';
import { languageName } from '../../lib/format.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { isAmong, languageOptions, readLanguages } from '../../lib/languages.js';
import { changed, translates } from '../../state/store.js';
import { trimmed } from '../conversation/entities.js';
import { isTranslating, isUndetected } from './incoming.js';
import { hasLetters, openPreview, reviewedMessage, sourceOf } from './preview.js';
import { OFF, chooseLanguage, chosenLanguage, replyLanguage } from './replylanguage.js';

await loadTexts('translation');

/** The language that the composer last showed for each conversation. */
const shownLanguages = new WeakMap();

const wordsOf = (one) => trimmed({ text: one.draft, entities: one.draftEntities });

/**
 * The language for a conversation's draft, or null. Once a draft is begun for translation, only
 * the agent can turn that off: neither a new message nor an administrator sends it untranslated.
 * Discards a preview that is out of date.
 */
function settleLanguage(one) {
    const chosen = chosenLanguage(one.id);
    const isStale = one.preview && (one.preview.source !== sourceOf(wordsOf(one))
        || (chosen && chosen !== one.preview.language));
    if (isStale) one.preview = null;
    const shown = shownLanguages.get(one);
    const isWanted = chosen ? chosen !== OFF : !isAmong(shown, readLanguages());
    const kept = one.draft && isWanted ? shown : null;
    const language = one.preview?.language ?? replyLanguage(one) ?? kept ?? null;
    // Until the history is loaded, the language is only a guess from the customer's app.
    if (one.hasHistory) shownLanguages.set(one, language);
    return language;
}

function languageMenu({ one, chosen, language }) {
    const automatic = language && !chosen
        ? t('translation.reply.automatic', { language: languageName(language) })
        : t(chosen ? 'translation.reply.follow' : 'translation.reply.notNeeded');
    const options = [['', automatic], [OFF, t('translation.reply.off')],
        ...languageOptions(...chosen && language ? [language] : [])];
    const onchange = ({ target }) => {
        chooseLanguage(one.id, target.value);
        shownLanguages.delete(one);
        one.preview = null;
        changed();
    };
    return h('label', icon('globe'), h('span', t('translation.reply.label')),
        h('select', { onchange }, options.map(([value, name]) => (
            h('option', { value, selected: value === chosen }, name)))));
}

/**
 * Builds the composer's parts: { bar, preview, draw, verb, message }. `submit` does what Send
 * does, and `sendUntranslated` sends the draft as it is.
 */
export function openReplyTranslation({ submit, sendUntranslated }) {
    const preview = openPreview({
        submit, untranslated: { name: t('translation.reply.untranslated'), run: sendUntranslated },
    });
    const menu = h('div');
    const status = h('span.status');
    const bar = h('div.translation-bar', menu, status,
        h('a', { href: '#/admin/account/translation' }, t('translation.reply.myLanguages')));
    let verb = null;

    return {
        bar, preview: preview.node,
        draw(one) {
            const language = settleLanguage(one);
            const chosen = chosenLanguage(one.id);
            const isUnsure = !language && !chosen && translates(one.id) && isUndetected(one);
            verb = null;
            if (hasLetters(wordsOf(one)) && one.preview?.state !== 'ready') {
                if (language) verb = t('translation.translate');
                else if (isUnsure) verb = t('translation.reply.untranslated');
            }
            bar.hidden = !language && !translates(one.id);
            const stamp = `${one.id} ${chosen} ${language}`;
            reconcile(menu, [{ key: 'menu', stamp, one, chosen, language }], languageMenu);
            if (isTranslating(one)) setText(status, t('translation.reply.reading'));
            else setText(status, isUnsure && verb ? t('translation.reply.unknown') : '');
            preview.draw(one);
        },
        /** The label of the Send button if its usual one would mislead; otherwise null. */
        verb: () => verb,
        /** The message to send for the draft `words`, or null if it must be reviewed first. */
        message(one, words) {
            const language = settleLanguage(one);
            return language && hasLetters(words)
                ? reviewedMessage(one, one.id, words, language) : words;
        },
    };
}
