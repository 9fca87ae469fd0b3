// The composer's Reply mode. No other field sends a new message to the customer.

import { post } from '../../lib/api.js';
import { h, icon, iconButton, setText } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { alertNotLoaded } from '../../lib/notice.js';
import { pastedFiles } from '../../lib/richtext/clipboard.js';
import { openEditor } from '../../lib/richtext/editor.js';
import { trimmed } from '../../lib/richtext/entities.js';
import { isMine, isWritable, session, translates } from '../../state/store.js';
import { trackRequest } from '../../state/unsent.js';
import { acceptSuggestion, settleSuggestion, typeReply } from '../../state/composer/changes.js';
import { CAPTION, openAttachments } from '../conversation/attach.js';
import { openCanned } from '../conversation/canned.js';
import { editLastReply } from '../conversation/lastreply.js';
import { canSend } from '../conversation/obstacles.js';
import { replyBar } from '../conversation/quotes.js';
import { doesEnterSend, isSendKey } from '../conversation/sendkey.js';
import { loadTranslation, translation } from '../translation/feature.js';
import { askAboutMention, colleaguesIn } from './mentionquestion.js';
import { checkDraft, sendDraft } from './senddraft.js';

/** Telegram's limit for one message. A longer reply is split. */
const MESSAGE = 4_096;
/** Telegram shows for five seconds that somebody is typing. */
const TYPING = 4_500;

/** @param {import('./access.js').WorkHolder} work @param {() => void} onSent */
export function openReplyBox(work, onSent) {
    const { id } = work;
    const field = h('rich-text', {
        'aria-label': t('composer.tab.reply'), 'aria-describedby': 'composer-hint',
        onkeydown: keyed, onpaste: pasted,
    });
    const editor = openEditor(field, typed);
    const attachments = openAttachments(work);
    const canned = openCanned(field, id, editor.insert, attachments.add);
    const quote = replyBar(work);
    const [hint, verb] = [h('span.hint', { id: 'composer-hint' }), h('span')];
    const keepFocus = { onmousedown: (/** @type {Event} */ event) => event.preventDefault() };
    const button = h('button.primary.send', { type: 'submit' }, keepFocus, icon('send'), verb);
    const cannedButton = iconButton('bolt', t('canned.title'), canned.toggle,
        { title: t('canned.button'), 'aria-haspopup': 'listbox', ...keepFocus });
    const node = h('form', canned.node, h('div.box', quote.node, attachments.node, field,
        h('div.under', editor.toolbar, hint, attachments.buttons, cannedButton, button)));
    /** @type {import('./access.js').Access} */
    let access = {};
    /** @type {ReturnType<typeof translation.openReplyTranslation>} */
    let translator = null;
    let typingSentAt = 0;
    /** The text that the agent wants to send although it begins with a mention. */
    let confirmed = '';
    node.addEventListener('submit', (/** @type {Event} */ event) => {
        event.preventDefault();
        submit();
    });

    /** Resolves once sending has begun, or was refused. */
    async function submit(isUntranslated = false) {
        const text = work.state.reply.text.trim();
        const [mention] = session(id) && text !== confirmed ? colleaguesIn(text, id) : [];
        if (mention?.at === 0) {
            if (!await askAboutMention(work, mention.name)) return;
            confirmed = text;
        }
        if (attachments.isRecording() || work.state.files.length) {
            trackRequest(id, 'file',
                (/** @type {AbortSignal} */ signal) => send(isUntranslated, signal));
        } else send(isUntranslated);
    }

    /**
     * Resolves to false if a file was not sent.
     * @param {boolean} isUntranslated
     * @param {AbortSignal} [signal] Cancels the upload.
     */
    async function send(isUntranslated, signal) {
        if (attachments.isRecording() && !await attachments.finishRecording()) return false;
        const reply = trimmed(work.state.reply);
        // Without that code, nothing can tell whether the reply needs a translation.
        const isReady = session(id) && (translator || !translates(id));
        if (session(id) && !isReady) loadTranslation().then(() => translation || alertNotLoaded());
        if (!checkDraft(work, reply, Boolean(isReady))) return Boolean(work.state.caption);
        const message = translator && !isUntranslated ? translator.message(reply) : reply;
        if (!message) return true;
        if (translator?.preview.contains(document.activeElement)) field.focus();
        const preview = isUntranslated ? null : work.state.preview;
        confirmed = '';
        const draft = { reply, preview, quote: work.state.quote };
        return sendDraft(work, message, draft, onSent, signal);
    }

    /** @param {ClipboardEvent} event */
    function pasted(event) {
        const files = pastedFiles(event.clipboardData);
        if (!files.length) return;
        event.preventDefault();
        attachments.add(files);
    }

    /** @param {KeyboardEvent} event */
    function keyed(event) {
        if (canned.keyed(event)) return;
        if (!work.state.reply.text && !work.state.files.length) editLastReply(event, id);
        if (!isSendKey(event)) return;
        event.preventDefault();
        // A held key must not also send the translation that it asked for.
        if (!event.repeat || !work.state.preview) node.requestSubmit();
    }

    function typed() {
        work.applyQuietly(typeReply, editor.value());
        drawLabels();
        const each = session(id);
        if (!field.value || !each || !isMine(each) || !isWritable() || !canSend(each)) return;
        if (Date.now() - typingSentAt < TYPING) return;
        typingSentAt = Date.now();
        // Nothing depends on it, and a later key repeats it.
        post(`/sessions/${id}/typing`).catch(() => {});
    }

    /**
     * Updates the editor before `draw` does, which would start a new undo history.
     * @param {API.Suggestion} suggestion
     */
    function accept(suggestion) {
        editor.replace(acceptSuggestion(work.state, suggestion).reply);
        work.apply(settleSuggestion, suggestion.id);
        canned.close();
    }

    function hintText() {
        const length = Array.from(trimmed(work.state.reply).text).length;
        const parts = Math.ceil(length / MESSAGE);
        if (work.state.files.length) {
            return t(length > CAPTION ? 'composer.hint.longCaption' : 'composer.hint.caption');
        }
        if (parts > 1) return t('composer.hint.split', { length, parts });
        // The long button that takes over needs the space.
        if (session(id)?.state === 'bot') return '';
        return t(doesEnterSend() ? 'composer.hint.newLine' : 'composer.hint.send');
    }

    function drawLabels() {
        if (translation && !translator) {
            translator = translation.openReplyTranslation(work, submit);
            quote.node.before(translator.bar);
            field.after(translator.preview);
        }
        translator?.draw();
        setText(verb, translator?.verb() ?? access.verb ?? t('composer.send'));
        setText(hint, hintText());
    }

    /** @param {typeof access} next */
    function draw(next) {
        access = next;
        if (JSON.stringify(work.state.reply) !== JSON.stringify(editor.value())) {
            canned.close();
            editor.load(work.state.reply);
        }
        const isBlocked = !canSend(session(id));
        const place = isBlocked ? t('composer.place.blocked') : access.place;
        field.placeholder = isWritable() ? place : t('composer.place.offline');
        button.disabled = !session(id) || isBlocked || Boolean(work.state.caption);
        quote.draw();
        attachments.draw();
        drawLabels();
    }

    return { node, field, draw, accept, submit, attach: attachments.add, close: attachments.close };
}
