// The dialog that lists unread mentions. A mention is read once its note has been on the screen.

import { dialog } from '../lib/dialog.js';
import { h, loadStyles, reconcile } from '../lib/dom.js';
import { labelled, since } from '../lib/format.js';
import { loadTexts, t } from '../lib/i18n.js';
import { inlineLines } from '../lib/lines.js';
import { addressOf, loadMentions, markRead, textOf, unreadMentions } from '../state/mentions.js';
import { alertOf } from '../lib/notice.js';
import { isWritable, state, watch } from '../state/store.js';
import { openWhenLoaded } from '../state/focus.js';

await Promise.all([loadTexts('mentions'), loadStyles('/assets/inbox/mentions.css')]);

/** Shows the dialog. */
export const showMentions = () => openWhenLoaded(loadMentions(), () => state.me && openMentions())
    .catch((problem) => alertOf(problem, t('mentions.notLoaded')));

function openMentions() {
    const list = h('ul.mentions');
    const none = h('p.quiet', t('mentions.none'));
    const markAll = h('button', { type: 'button', onclick: markAllRead }, t('mentions.markAll'));
    const node = dialog(t('list.mentions'), list, none, h('footer', markAll));
    const draw = () => {
        const unread = unreadMentions();
        reconcile(list, unread.map((each) => ({ key: each.id, stamp: '', each })), row);
        none.hidden = unread.length > 0;
        markAll.disabled = !unread.length || !isWritable();
    };

    function row({ each }) {
        return h('li', h('a', { href: addressOf(each), onclick: () => node.close() },
            h('span.top', h('strong', { dir: 'auto' }, each.customer), since(each.at)),
            h('span.text', { dir: 'auto' }, inlineLines(textOf(each))),
            h('span.hint', t(each.rating ? 'mentions.ratingOf' : 'mentions.by',
                { agent: labelled(each.agent) }))));
    }

    async function markAllRead() {
        try {
            for (const { id } of unreadMentions()) await markRead(id);
            node.close();
        } catch (problem) {
            alertOf(problem, t('mentions.notMarked'));
        }
    }

    node.addEventListener('close', watch(draw));
    draw();
    list.querySelector('a')?.focus();
}

/** The mention of each observed note. */
const observed = new Map();
const observer = new IntersectionObserver((entries) => {
    for (const { target, isIntersecting } of entries) {
        if (!isIntersecting || document.hidden || !observed.has(target)) continue;
        // The mention stays unread after a failure, and is marked when the note is next seen.
        markRead(observed.get(target)).catch(() => {});
    }
});

function observeNotes() {
    observer.disconnect();
    observed.clear();
    if (!isWritable()) return;
    for (const { id, session, ordinal } of unreadMentions()) {
        const note = document.querySelector(
            `.log [data-session="${session}"][data-ordinals="${ordinal}"]`);
        if (!note) continue;
        observed.set(note, id);
        observer.observe(note);
    }
}

watch(({ isListOnly }) => {
    if (!isListOnly && unreadMentions().length) requestAnimationFrame(observeNotes);
});
document.addEventListener('visibilitychange', observeNotes);
observeNotes();
