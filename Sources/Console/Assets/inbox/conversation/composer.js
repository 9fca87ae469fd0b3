// The answer: a text, kept as a draft per session until the log has it.

import { answer, isSureOf, takeOff } from '../actions.js';
import { post, Problem } from '../../lib/api.js';
import { CAPTION, openAttachments } from './attach.js';
import { chooseCanned } from './canned.js';
import { pastedFiles } from './clipboard.js';
import { h, icon, set, setText } from '../../lib/dom.js';
import { openEditor } from './editor.js';
import { EMPTY, ENTITY_LIMIT, joined, trimmed } from './entities.js';
import { alertOf } from '../../lib/notice.js';
import { replyBar } from './quotes.js';
import {
    changed, isErased, isMine, isWritable, may, session, state, talk,
} from '../../state/store.js';
import { choice } from '../../lib/theme.js';
import { reachOf } from '../../lib/words.js';

/** Telegram's limit for one message; longer answers are split. */
const MESSAGE = 4_096;
/** Telegram shows for five seconds that somebody is typing. */
const TYPING = 4_500;

/** Builds the composer; gives { node, draw, opened, focus }. */
export function openComposer({ onSent }) {
    const text = h('textarea', {
        rows: 2, 'aria-label': 'Reply', dir: 'auto', onkeydown: keyed, onpaste: pasted,
    });
    const editor = openEditor(text, typed);
    const attachments = openAttachments({ onChanged: () => drawHint() });
    const hint = h('span.hint', { id: 'composer-hint' });
    const button = h('button.primary.send', { type: 'submit' });
    const canned = h('button.quiet', {
        type: 'button', title: 'Canned replies',
        onclick: () => {
            const to = id;
            chooseCanned(to, (words) => {
                redraft(to, draftOf(to), { text: words, entities: [] });
                text.focus();
            });
        },
    }, icon('list'), h('span', 'Canned'));
    const answered = replyBar();
    const form = h('form', { onsubmit: submitted },
        h('div.box', answered.node, attachments.node, editor.preview, text,
            h('div.under', editor.toolbar, hint, attachments.button, canned, button)));
    const bar = h('div.closed', { role: 'note' });
    const node = h('div.composer', form, bar);
    text.setAttribute('aria-describedby', 'composer-hint');
    addEventListener('replychosen', () => text.focus());
    let id = null;
    let stamp = null;
    let toldAt = 0;
    /** Sessions whose files are on their way to the node. */
    const sending = new Set();

    function submitted(event) {
        event.preventDefault();
        const words = trimmed(editor.value());
        if (!isWritable()) return;
        if (words.entities.length > ENTITY_LIMIT) {
            alertOf(new Problem(0, {
                title: 'Too much formatting',
                detail: `A message can have ${ENTITY_LIMIT} formatted ranges; this one has `
                    + `${words.entities.length}.`,
                hint: 'Clear some formatting, or send the text in parts.',
            }));
        } else if (!attachments.isEmpty()) sendFiles(words);
        else if (words.text) send(words);
    }

    /** Sends the files, with the words as a caption; words that did not go come back. */
    async function sendFiles(words) {
        if (sending.has(id)) return;
        if (Array.from(words.text).length > CAPTION) {
            alertOf(new Problem(0, {
                title: 'The text is too long for a caption',
                detail: `With a file it may have ${CAPTION} characters.`,
                hint: 'Send the file alone, then the text.',
            }));
            return;
        }
        const to = id;
        sending.add(to);
        redraft(to, EMPTY);
        let { problem, isCaptionSent } = await attachments.send(to, words);
        if (problem?.code === 'confirm_text' && await isSureOf(problem)) {
            ({ problem, isCaptionSent } = await attachments.send(to, words, true));
        }
        sending.delete(to);
        changed();
        drawHint();
        onSent();
        if (problem) {
            if (!isCaptionSent) redraft(to, words, draftOf(to));
            alertOf(problem, 'The file was not sent');
        } else follow(to);
    }

    /** Makes texts the draft of a session, which need not be the one that is shown by now. */
    function redraft(to, ...texts) {
        keep(to, joined(...texts));
        if (to === id) editor.load(draftOf(to));
        drawHint();
    }

    function pasted(event) {
        const files = pastedFiles(event.clipboardData);
        if (!files.length) return;
        event.preventDefault();
        attachments.add(files);
    }

    async function send(words) {
        const to = id;
        const { replyTo } = talk(to);
        talk(to).replyTo = null;
        redraft(to, EMPTY);
        const entities = words.entities.length ? words.entities : undefined;
        const sent = answer(to, words.text, { entities, replyTo: replyTo?.ordinal });
        onSent();
        const problem = await sent;
        if (problem?.code === 'confirm_text') {
            // Thought better of: the words are a draft again, before what was written since.
            takeOff(to, problem);
            talk(to).replyTo ??= replyTo;
            redraft(to, words, draftOf(to));
            return;
        }
        if (problem && !problem.isUncertain) alertOf(problem, 'The answer was not sent');
        if (!problem) follow(to);
    }

    /** What an answer claimed is among one's own now; where a manager steps in, it waits. */
    function follow(to) {
        if (to !== state.route.id || state.route.area !== 'waiting') return;
        if (talk(to).stepsIn) return;
        history.replaceState(null, '', `#/mine/${to}`);
        dispatchEvent(new HashChangeEvent('hashchange'));
    }

    function keyed(event) {
        if (event.key !== 'Enter' || event.shiftKey) return;
        const isSending = choice('enterSends') === 'yes' || event.ctrlKey || event.metaKey;
        if (!isSending) return;
        event.preventDefault();
        form.requestSubmit();
    }

    function typed() {
        keep(id, editor.value());
        drawHint();
        const each = session(id);
        if (!text.value || !each || !isMine(each) || !isWritable()) return;
        if (Date.now() - toldAt < TYPING) return;
        toldAt = Date.now();
        // Nothing depends on it: what fails is told anew with a later letter.
        post(`/sessions/${id}/typing`).catch(() => {});
    }

    function drawHint() {
        const length = Array.from(trimmed(editor.value()).text).length;
        const parts = Math.ceil(length / MESSAGE);
        if (!attachments.isEmpty()) {
            setText(hint, length > CAPTION
                ? `${length} characters: a caption may have ${CAPTION}`
                : 'The text is the caption');
            return;
        }
        setText(hint, parts > 1 ? `${length} characters: goes out as ${parts} messages`
            : choice('enterSends') === 'yes'
                ? 'Shift+Enter for a new line' : 'Ctrl+Enter sends');
    }

    function draw(each, one) {
        const mode = each ? modeFor(each, one) : { closed: '' };
        answered.draw(one);
        form.hidden = mode.closed !== undefined;
        const says = mode.closed ?? reachOf(each.customer.unreachable)?.warns;
        bar.hidden = !says;
        const isOn = isWritable();
        set(button, { disabled: !isOn || sending.has(id) });
        attachments.draw();
        const next = JSON.stringify([id, says, mode.step, mode.verb, mode.place, isOn]);
        if (next === stamp) return;
        stamp = next;
        button.replaceChildren(icon('send'), h('span', mode.verb ?? 'Send'));
        text.placeholder = isOn ? mode.place ?? '' : 'Read-only. Your draft is kept.';
        drawHint();
        if (!says) return;
        bar.replaceChildren(h('p', says), mode.step ? h('button', {
            type: 'button',
            onclick: () => {
                one.stepsIn = true;
                changed();
                queueMicrotask(() => text.focus());
            },
        }, mode.step) : '');
    }

    return {
        node, draw,
        focus: () => text.focus(),
        /** Takes files that were dropped on the conversation, where an answer can be written. */
        attach: (files) => (form.hidden ? undefined : attachments.add(files)),
        opened(next) {
            id = next;
            stamp = null;
            attachments.opened(id);
            if (!id) return;
            editor.load(draftOf(id));
            drawHint();
        },
    };
}

const draftOf = (id) => ({ text: talk(id).draft, entities: talk(id).draftEntities });

function keep(id, { text, entities }) {
    Object.assign(talk(id), { draft: text, draftEntities: entities });
}

/** Whether and how this agent may write here. */
function modeFor(each, one) {
    const first = each.customer.name.split(' ')[0];
    if (isErased(each)) {
        return { closed: 'This customer was erased: nothing can be written any more.' };
    }
    const reach = reachOf(each.customer.unreachable);
    if (reach?.closed) return { closed: reach.closed };
    if (each.state === 'completed') {
        return { closed: 'This session is completed. Reopen it to write, or wait: a new message '
            + 'of the customer opens it again.' };
    }
    if (isMine(each)) return { place: `Answer ${first}` };
    if (each.state === 'unassigned') {
        if (each.canClaim) {
            return { place: `Answer ${first}: the session becomes yours`, verb: 'Claim and send' };
        }
        const closed = 'You cannot be given this session now. The details say why.';
        if (!may(each.project, 'manage')) return { closed };
        return one.stepsIn ? { place: `Write to ${first}; the session waits on`, verb: 'Send' }
            : { closed, step: 'Step in' };
    }
    const owner = each.owner?.name ?? 'Another agent';
    if (!may(each.project, 'manage')) return { closed: `${owner} answers here. You can read.` };
    if (one.stepsIn) {
        return { place: `Write into ${owner}'s session; it is recorded`, verb: 'Send' };
    }
    return { closed: `${owner} answers here.`, step: 'Step in' };
}
