// The answer: a text, kept as a draft per session until the log has it.

import { post, Problem } from '../../lib/api.js';
import { CAPTION, openAttachments } from './attach.js';
import { refuse } from '../../lib/attachable.js';
import { openCanned } from './canned.js';
import { pastedFiles } from '../../lib/richtext/clipboard.js';
import { deferred } from '../../state/deferred.js';
import { h, icon, set, setText } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { openEditor } from '../../lib/richtext/editor.js';
import { EMPTY, ENTITY_LIMIT, joined, trimmed } from '../../lib/richtext/entities.js';
import { linkError } from '../../lib/richtext/formatdialogs.js';
import { alertNotLoaded, alertOf, inform } from '../../lib/notice.js';
import { warnIfDialogLoads } from '../latedialog.js';
import { editLastReply } from './lastreply.js';
import { canSend, obstacleOf } from './obstacles.js';
import { replyBar } from './quotes.js';
import { replyNotes } from './replynotes.js';
import { answer, prepareQuestion, takeOff } from './sending.js';
import { doesEnterSend, isSendKey } from './sendkey.js';
import {
    changed, isConnectedChat, isErased, isErasedSession, isMine, isProfileOnly, isWritable, may,
    session, state, talk, translates,
} from '../../state/store.js';
import { afterReplies, trackUpload } from '../../state/unsent.js';
import { loadTranslation, translation } from '../translation/feature.js';
import { presenceName, reachOf } from '../../lib/words.js';
import { alertsAbout } from '../../state/alerts.js';

/** Telegram's limit for one message; longer answers are split. */
const MESSAGE = 4_096;
/** Telegram shows for five seconds that somebody is typing. */
const TYPING = 4_500;
/** A translated caption and its original travel in the upload's URL, which has a limit. */
const CAPTION_QUERY = 10_000;

/** Builds the composer; gives { node, draw, opened, focus }. */
export function openComposer({ onSent }) {
    const text = h('rich-text', {
        'aria-label': t('composer.label'), onkeydown: keyed, onpaste: pasted,
    });
    const editor = openEditor(text, typed);
    const attachments = openAttachments({ onChanged: () => drawHint() });
    const hint = h('span.hint', { id: 'composer-hint' });
    const verb = h('span');
    const button = h('button.primary.send', { type: 'submit' }, icon('send'), verb);
    const canned = openCanned(text, () => id, editor.insert, attachments.add);
    const cannedButton = h('button.bare', {
        type: 'button', title: t('canned.button'), 'aria-label': t('canned.title'),
        'aria-haspopup': 'listbox', onmousedown: (event) => event.preventDefault(),
        onclick: canned.toggle,
    }, icon('note'));
    const answered = replyBar();
    const form = h('form', { onsubmit: submitted }, canned.node,
        h('div.box', answered.node, attachments.node, text,
            h('div.under', editor.toolbar, hint, attachments.buttons, cannedButton, button)));
    const bar = h('div.closed', { role: 'note' });
    const notes = replyNotes();
    const node = h('div.composer', notes.node, form, bar);
    text.setAttribute('aria-describedby', 'composer-hint');
    let id = null;
    let stamp = null;
    /** Sessions whose files are on their way to the node. */
    const sending = new Set();
    /** The language menu and the translation's preview, once a project needs them. */
    let translator = null;
    let sendVerb = '';

    function submitted(event) {
        event.preventDefault();
        if (!text.value || !warnIfDialogLoads()) submit(false);
    }

    function submit(isUntranslated) {
        const hasFiles = attachments.isRecording() || !attachments.isEmpty();
        const sent = sendDraft(isUntranslated);
        if (hasFiles) trackUpload(id, sent);
    }

    /** Resolves to false if a file was not sent. */
    async function sendDraft(isUntranslated) {
        if (attachments.isRecording() && !await attachments.finishRecording()) return false;
        const words = trimmed(editor.value());
        if (!isWritable() || !session(id)) return;
        if (!canSend(session(id))) {
            inform(t('composer.notSent'), { detail: obstacleOf(session(id)).text });
            return attachments.isEmpty();
        }
        if (words.entities.length > ENTITY_LIMIT) {
            alertOf(new Problem(0, {
                title: t('composer.formatting.title'),
                detail: t('composer.formatting.text', {
                    limit: ENTITY_LIMIT, count: words.entities.length,
                }),
            }));
        } else if (linkError(words)) {
            alertOf(new Problem(0, { title: t('composer.notSent'), detail: linkError(words) }));
        } else if (translates(id) && !translator) {
            // Without that code, nothing can tell whether the reply needs a translation.
            await loadTranslation();
            if (!translation) alertNotLoaded();
        } else {
            const message = translator && !isUntranslated
                ? translator.message(talk(id), words) : words;
            if (!message) return;
            const draft = { words, preview: isUntranslated ? null : talk(id).preview };
            if (translator?.preview.contains(document.activeElement)) text.focus();
            if (!attachments.isEmpty()) return sendFiles(message, draft);
            if (message.text) send(message, draft);
        }
    }

    /**
     * Sends the files with the words as a caption, or before the words if those are too long.
     * If the words did not go, the `draft` that they came from returns. Resolves to whether
     * the files were sent.
     */
    async function sendFiles(words, draft) {
        if (sending.has(id)) {
            if (words.text) inform(t('composer.notSent'), { detail: t('composer.afterUpload') });
            return true;
        }
        const alert = alertsAbout(id);
        const isCaption = fitsCaption(words);
        const to = id;
        const one = talk(to);
        sending.add(to);
        one.caption = draft.words;
        const { replyTo } = one;
        one.replyTo = null;
        const message = { ...isCaption && words, replyTo: replyTo?.ordinal };
        redraft(to, EMPTY);
        const isSureOf = prepareQuestion(to);
        let { problem, isCaptionSent } = await Promise.all([afterReplies(to), one.reopening])
            .then(() => attachments.send(to, message), (failure) => ({ problem: failure }));
        if (problem?.code === 'confirm_text' && await isSureOf(problem)) {
            ({ problem, isCaptionSent } = await attachments.send(to, message, true));
        }
        sending.delete(to);
        one.caption = null;
        // If the sign-in has ended meanwhile, the stored draft already has the words.
        if (state.talks.get(to) !== one) return !problem;
        if (isErasedSession(to)) return !problem;
        if (!isCaptionSent) one.replyTo ??= replyTo;
        changed();
        drawHint();
        if (to === id) onSent();
        if (problem) {
            if (!isCaption || !isCaptionSent) restore(to, draft);
            alert(problem, t('composer.fileNotSent'));
        } else if (isCaption) follow(to);
        else sendText(to, words, null, draft);
        return !problem;
    }

    /** Makes texts the draft of a session, which need not be the one that is shown by now. */
    function redraft(to, ...texts) {
        keep(to, joined(...texts));
        if (to === id) showDraft();
    }

    /** Puts unsent words before what was written since, with the translation that they had. */
    function restore(to, { words, preview }) {
        talk(to).preview = preview;
        redraft(to, words, draftOf(to));
    }

    function showDraft() {
        canned.close();
        editor.load(draftOf(id));
        keep(id, editor.value());
        drawHint();
        drawTranslation();
    }

    function pasted(event) {
        const files = pastedFiles(event.clipboardData);
        if (!files.length) return;
        event.preventDefault();
        attachments.add(files);
    }

    function send(words, draft) {
        const { replyTo } = talk(id);
        talk(id).replyTo = null;
        redraft(id, EMPTY);
        sendText(id, words, replyTo, draft);
    }

    async function sendText(to, words, replyTo, draft) {
        const entities = words.entities.length ? words.entities : undefined;
        const alert = alertsAbout(to);
        const sent = answer(to, words.text,
            { entities, original: words.original, replyTo: replyTo?.ordinal });
        if (to === id) onSent();
        const problem = await sent;
        // Under an agent who types on, the reply stays a rejected bubble and the draft is kept.
        if (problem?.code === 'confirm_text' && (problem.wasAsked || to !== state.route.id)) {
            // Thought better of: the words are a draft again, before what was written since.
            takeOff(to, problem);
            if (isErasedSession(to)) return;
            talk(to).replyTo ??= replyTo;
            restore(to, draft);
            if (to !== state.route.id) alert(problem, t('composer.notSent'));
            return;
        }
        if (!problem) follow(to);
        else if (!problem.isUncertain) alert(problem, t('composer.notSent'));
        // In the open conversation, the reply's bubble says this.
        else if (to !== state.route.id) alert(new Problem(0, { code: 'mayArrive' }));
    }

    /** What an answer claimed is among one's own now; where a manager steps in, it waits. */
    function follow(to) {
        if (to !== state.route.id || !['waiting', 'bot'].includes(state.route.area)) return;
        if (talk(to).stepsIn) return;
        history.replaceState(null, '', `#/mine/${to}`);
        dispatchEvent(new HashChangeEvent('hashchange'));
    }

    function keyed(event) {
        if (canned.keyed(event)) return;
        if (!editor.value().text && attachments.isEmpty()) editLastReply(event, id);
        if (!isSendKey(event)) return;
        event.preventDefault();
        // A held key must not also send the translation that it asked for.
        if (!event.repeat || !talk(id).preview) form.requestSubmit();
    }

    function typed() {
        talk(id).edits += 1;
        keep(id, editor.value());
        drawHint();
        drawTranslation();
        const each = session(id);
        if (!text.value || !each || !isMine(each) || !isWritable() || !canSend(each)) return;
        if (Date.now() - talk(id).typingSentAt < TYPING) return;
        talk(id).typingSentAt = Date.now();
        // Nothing depends on it: what fails is told anew with a later letter.
        post(`/sessions/${id}/typing`).catch(() => {});
    }

    function drawHint() {
        const length = Array.from(trimmed(editor.value()).text).length;
        const parts = Math.ceil(length / MESSAGE);
        if (!attachments.isEmpty()) {
            setText(hint, length > CAPTION
                ? t('composer.hint.longCaption')
                : t('composer.hint.caption'));
        } else if (parts > 1) setText(hint, t('composer.hint.split', { length, parts }));
        // The long button that takes over needs the space.
        else if (session(id)?.state === 'bot') setText(hint, '');
        else if (doesEnterSend()) setText(hint, t('composer.hint.newLine'));
        else setText(hint, t('composer.hint.send'));
    }

    function drawTranslation() {
        if (translation && !translator) {
            translator = translation.openReplyTranslation(
                { submit: () => form.requestSubmit(), sendUntranslated: () => submit(true) });
            answered.node.before(translator.bar);
            text.after(translator.preview);
        }
        if (id) translator?.draw(talk(id));
        setText(verb, translator?.verb() ?? sendVerb);
    }

    function draw(each, one) {
        // The draft also changes from outside: when it is restored, or a rejected reply is edited.
        if (one.id === id && !isSame(draftOf(id), editor.value())) showDraft();
        const mode = modeFor(each, one);
        answered.draw(one);
        form.hidden = mode.closed !== undefined;
        notes.draw(each, !form.hidden);
        // The box stays, so that a draft remains in view and typing cannot turn into shortcuts.
        const isBlocked = !canSend(each);
        if (isBlocked) mode.place = t('composer.place.blocked');
        const says = mode.closed ?? mode.warning ?? (each && botReach(each)?.warns);
        bar.hidden = !says;
        const isOn = isWritable();
        set(button, { disabled: !isOn || !each || isBlocked || sending.has(id) });
        attachments.draw();
        sendVerb = mode.verb ?? t('composer.send');
        drawTranslation();
        const next = JSON.stringify([id, says, mode.step?.name, mode.verb, mode.place, isOn]);
        if (next === stamp) return;
        stamp = next;
        text.placeholder = isOn ? mode.place ?? '' : t('composer.readOnly');
        drawHint();
        if (!says) return;
        bar.replaceChildren(h('p', says), mode.step ? h('button', {
            type: 'button', onclick: mode.step.run,
        }, mode.step.name) : '');
    }

    return {
        node, draw,
        focus: () => text.focus(),
        /** Takes files that were dropped on the conversation, or says why it cannot. */
        attach(files) {
            if (form.hidden) refuse([bar.querySelector('p')?.textContent ?? t('file.notHere')]);
            else if (files.length) attachments.add(files);
            else refuse([t('file.notHandedOver')]);
        },
        opened(next) {
            id = next;
            stamp = null;
            attachments.opened(id);
            if (id) showDraft();
        },
    };
}

const draftOf = (id) => ({ text: talk(id).draft, entities: talk(id).draftEntities });

function fitsCaption({ text, entities, original }) {
    if (Array.from(text).length > CAPTION) return false;
    if (!original) return true;
    const query = new URLSearchParams(
        { text, entities: JSON.stringify(entities), original: JSON.stringify(original) });
    return String(query).length <= CAPTION_QUERY;
}

const isSame = (a, b) => a.text === b.text
    && JSON.stringify(a.entities) === JSON.stringify(b.entities);

function keep(id, { text, entities }) {
    Object.assign(talk(id), { draft: text, draftEntities: entities });
}

/** Why the bot cannot reach a customer. In other kinds of chats, `replyNotes` gives the reason. */
const botReach = (each) => (isConnectedChat(each) ? null : reachOf(each.customer.unreachable));

/** Whether and how this agent may write here. */
function modeFor(each, one) {
    // While the session loads, typing already goes into its draft.
    if (!each) return one.isGone || one.problem ? { closed: '' } : {};
    const { kind, name: fullName } = each.customer;
    const name = kind === 'group' ? fullName : fullName.split(' ')[0];
    const action = deferred(each.id);
    if (action) {
        return {
            closed: t(`action.deferred.${action.verb}`, { name: each.customer.name }),
            step: { name: t('common.undo'), run: () => deferred(each.id)?.undo() },
        };
    }
    if (isErased(each)) return { closed: t('composer.closed.erased') };
    const reach = botReach(each);
    if (reach?.closed) return { closed: reach.closed };
    if (isProfileOnly(each)) return { closed: t('composer.closed.profileOnly') };
    const isCompleted = each.state === 'completed';
    if (isCompleted && !one.reopening) {
        const closed = t('composer.closed.completed');
        // If the session cannot be reopened, the agent must be able to copy the draft.
        return one.wasNotReopened && one.draft ? { warning: closed } : { closed };
    }
    if (isCompleted || isMine(each)) return { place: t('composer.place.reply', { name }) };
    if (each.state === 'bot') {
        return each.canClaim ? {
            place: t('composer.place.takeOver', { name }), verb: t('composer.takeOverAndSend'),
        } : { closed: cannotTakeText(each) };
    }
    const isWaiting = each.state === 'unassigned';
    if (isWaiting && each.canClaim) {
        return { place: t('composer.place.claim', { name }), verb: t('composer.claimAndSend') };
    }
    const closed = isWaiting ? cannotTakeText(each) : assignedText(each.owner);
    if (!may(each.project, 'manage')) return { closed };
    if (one.stepsIn) return { place: t('composer.place.stepIn', { name }) };
    const run = () => {
        one.stepsIn = true;
        changed();
        dispatchEvent(new CustomEvent('compose'));
    };
    return { closed, step: { name: t('composer.stepIn'), run } };
}

/** Why this agent cannot claim a session that waits or is with the bot. */
export function cannotTakeText(each) {
    if (each.state !== 'bot') return t('composer.closed.cannotClaim');
    return t(may(each.project, 'reply') ? 'composer.closed.botBusy' : 'composer.closed.bot');
}

function assignedText({ id, name: agent }) {
    const presence = state.agents.get(id)?.presence ?? 'receiving';
    return presence === 'receiving' ? t('composer.closed.assigned', { agent })
        : t('composer.closed.absent', { agent, status: presenceName(state.agents.get(id)) });
}
