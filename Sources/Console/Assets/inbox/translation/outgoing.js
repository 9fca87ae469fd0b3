// Translation in the composer: the choice of a language, and the preview of the draft.

import { h, icon, iconButton, reconcile, setText } from '../../lib/dom.js';
import { languageName } from '../../lib/format.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { isAmong, languageOptions, readLanguages } from '../../lib/languages.js';
import { changed, itemsOf, state, talk, translates, unsentIn, workOn } from '../../state/store.js';
import { trimmed } from '../../lib/richtext/entities.js';
import { isTranslating, isUndetected } from './incoming.js';
import { hasLetters, isPreviewOf, openPreview, reviewedMessage } from './preview.js';
import {
    OFF, automaticLanguage, chooseLanguage, chosenLanguage, detectedLanguage, isDetecting,
    replyLanguage,
} from './replylanguage.js';
import { setPreview } from '../../state/composer/changes.js';

await loadTexts('translation');

/**
 * What the composer last showed for each conversation: { language, isGuess, before }. `before` is
 * the language, or `OFF`, before a change that the agent did not make and has not acknowledged.
 */
const shownLanguages = new WeakMap();

const wordsOf = (one) => trimmed(unsentIn(one.id).reply);

/**
 * The language for a conversation's draft, or null. Once a draft is begun for translation, only
 * the agent can turn that off: no new message, colleague or administrator sends it untranslated.
 * Discards a preview that is out of date, and notes a change of the language.
 */
function settleLanguage(one) {
    const chosen = chosenLanguage(one.id);
    const { preview, reply } = unsentIn(one.id);
    const isStale = preview && (!isPreviewOf(preview, wordsOf(one))
        || (chosen && chosen !== OFF && chosen !== preview.language));
    if (isStale) workOn(one.id).applyQuietly(setPreview, null);
    const shown = shownLanguages.get(one);
    const isWanted = shown?.language && (chosen || !isAmong(shown.language, readLanguages()));
    const kept = reply.text && isWanted ? shown.language : null;
    const language = unsentIn(one.id).preview?.language ?? replyLanguage(one) ?? kept;
    // Until the history is loaded, the language is only a guess from the customer's app.
    if (!one.hasHistory) return language;
    const isNews = shown && shown.language !== language && (!shown.isGuess || reply.text || chosen);
    const before = shown?.before ?? (isNews ? shown.language ?? OFF : null);
    shownLanguages.set(one, {
        language, isGuess: !chosen && !detectedLanguage(one),
        before: before === (language ?? OFF) ? null : before,
    });
    return language;
}

function acknowledge(one) {
    const shown = shownLanguages.get(one);
    if (shown) shown.before = null;
}

function changeText(before, language) {
    if (before === OFF) return t('translation.reply.started', { language: languageName(language) });
    const names = { before: languageName(before), language: language && languageName(language) };
    return t(language ? 'translation.reply.changed' : 'translation.reply.stopped', names);
}

function changeNotice({ one, before, language }) {
    const dismiss = ({ target }) => {
        acknowledge(one);
        target.closest('form').querySelector('rich-text').focus();
        changed();
    };
    return h('p.translation-warning.language-change', icon('globe'),
        h('span', changeText(before, language)),
        iconButton('close', t('common.dismiss'), dismiss));
}

/** Whether the agent may expect a translation of a reply that is sent as written. */
function isUntranslatedNotable(one) {
    if (!translates(one.id)) return false;
    const isOwnReply = (item) => item.from === 'agent' && item.agent?.id === state.me.agent.id;
    return Boolean(automaticLanguage(one) || itemsOf(one).findLast(isOwnReply)?.original);
}

function languageMenu({ one, chosen: stored, language }) {
    // A draft that was begun for translation keeps its language.
    const chosen = stored === OFF && language ? language : stored;
    const automatic = language && !chosen
        ? t('translation.reply.automatic', { language: languageName(language) })
        : t(chosen ? 'translation.reply.follow' : 'translation.reply.notNeeded');
    const options = [['', automatic], [OFF, t('translation.reply.off')],
        ...languageOptions(...chosen && language ? [language] : [])];
    const onchange = ({ target }) => {
        chooseLanguage(one.id, target.value);
        shownLanguages.delete(one);
        workOn(one.id).apply(setPreview, null);
    };
    return h('label', icon('globe'), h('span', t('translation.reply.label')),
        h('select', { onchange }, options.map(([value, name]) => (
            h('option', { value, selected: value === chosen }, name)))));
}

/**
 * Builds the composer's parts: { bar, preview, draw, verb, message }. `submit` does what Send
 * does, and with `true` sends the draft as it is.
 */
export function openReplyTranslation(work, submit) {
    const one = talk(work.id);
    const holder = {
        get preview() { return work.state.preview; },
        set preview(next) { work.apply(setPreview, next); },
    };
    const preview = openPreview({
        submit,
        untranslated: { name: t('translation.reply.untranslated'), run: () => submit(true) },
    });
    const menu = h('div');
    const status = h('span.status');
    const controls = h('div.translation-bar', menu, status,
        h('a', { href: '#/admin/account/translation' }, t('translation.reply.myLanguages')));
    const notice = h('div', { role: 'status' });
    let verb = null;

    return {
        bar: h('div', controls, notice), preview: preview.node,
        draw() {
            const language = settleLanguage(one);
            const chosen = chosenLanguage(one.id);
            const isUnsure = !language && !chosen && translates(one.id)
                && (isUndetected(one) || isDetecting(one));
            verb = null;
            if (hasLetters(wordsOf(one)) && holder.preview?.state !== 'ready') {
                if (language) verb = t('translation.translate');
                else if (isUnsure || isUntranslatedNotable(one)) {
                    verb = t('translation.reply.untranslated');
                }
            }
            controls.hidden = !language && !translates(one.id);
            const stamp = `${one.id} ${chosen} ${language}`;
            reconcile(menu, [{ key: 'menu', stamp, one, chosen, language }], languageMenu);
            const before = shownLanguages.get(one)?.before;
            reconcile(notice, before
                ? [{ key: one.id, stamp: `${before} ${language}`, one, before, language }] : [],
            changeNotice);
            if (isTranslating(one)) setText(status, t('translation.reply.reading'));
            else setText(status, isUnsure && verb ? t('translation.reply.unknown') : '');
            preview.draw(holder);
        },
        /** The label of the Send button if its usual one would mislead; otherwise null. */
        verb: () => verb,
        /** The message to send for the draft `words`, or null if it must be reviewed first. */
        message(words) {
            const language = settleLanguage(one);
            const message = language && hasLetters(words)
                ? reviewedMessage(holder, one.id, words, language) : words;
            if (message?.text) acknowledge(one);
            return message;
        },
    };
}
