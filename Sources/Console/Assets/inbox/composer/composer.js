// One session's composer. Reply and Note have a field each, so a change of mode or session can
// take the focus away from the agent, but can never redirect their keys.

import { refuse } from '../../lib/attachable.js';
import { h, leaveField, reconcile, set, setText } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { compose } from '../../state/focus.js';
import { session } from '../../state/store.js';
import { draftsOf } from '../../state/composer/changes.js';
import { replyNotes } from '../conversation/replynotes.js';
import { accessTo, botReach } from './access.js';
import { openNoteBox } from './notebox.js';
import { openReplyBox } from './replybox.js';
import { suggestionBar } from './suggestion.js';

const MODES = /** @type {const} */ (['reply', 'note']);

/**
 * @type {{ id: string, offered: () => Record<'reply' | 'note', boolean>,
 *     sendDrafts: () => Promise<boolean> } | null}
 */
let current = null;

/**
 * The composer of a session, if that is open.
 * @param {string} id
 */
export const composerOf = (id) => (current?.id === id ? current : null);

/** @param {import('./access.js').WorkHolder} work @param {() => void} onSent */
export function openComposer(work, onSent) {
    const boxes = { reply: openReplyBox(work, onSent), note: openNoteBox(work, onSent) };
    const tabs = MODES.map((mode) => h('button',
        { type: 'button', role: 'tab', onclick: () => compose(mode) }, t(`composer.tab.${mode}`)));
    const tabList = h('div.modes', { role: 'tablist', 'aria-label': t('composer.tabs') }, tabs);
    const bar = h('div.closed', { role: 'note' });
    const kept = h('p.kept', { dir: 'auto', tabindex: '0' });
    const [chat, suggestion] = [replyNotes(), suggestionBar(work, boxes.reply.accept)];
    const node = h('div.composer', chat.node, boxes.note.unsaved, kept, suggestion.node,
        h('div.above', tabList, bar), boxes.reply.node, boxes.note.node);
    /**
     * Without the agent's choice, the mode stays as it was first shown.
     * @type {boolean | null}
     */
    let beganAsReply = null;
    let isOffered = { reply: false, note: false };

    function draw() {
        const each = session(work.id);
        const { mode: chosen, reply, note, isErased } = work.state;
        const access = accessTo(each, work);
        isOffered = {
            reply: access.closed === undefined,
            note: !isErased && (Boolean(each) || chosen === 'note' || Boolean(note)),
        };
        if (each) beganAsReply ??= isOffered.reply;
        const isReply = isOffered.reply && (chosen ? chosen === 'reply' : beganAsReply ?? true);
        node.dataset.mode = isReply ? 'reply' : 'note';
        tabList.hidden = !isOffered.reply && !isOffered.note;
        MODES.forEach((mode, at) => {
            const isShown = isOffered[mode] && mode === node.dataset.mode;
            if (!isShown && boxes[mode].node.contains(document.activeElement)) leaveField();
            boxes[mode].node.hidden = !isShown;
            set(tabs[at], { hidden: !isOffered[mode], 'aria-selected': String(isShown) });
            tabs[at].classList.toggle('drafted', !isShown && Boolean([reply.text, note][at]));
        });
        boxes.reply.draw(access);
        boxes.note.draw();
        chat.draw(each, isReply);
        suggestion.draw(isOffered.reply);
        kept.hidden = isOffered.reply || !reply.text;
        setText(kept, kept.hidden ? '' : t('composer.kept', reply));
        const [says, { step }] = [access.closed ?? (each && botReach(each)?.warns), access];
        bar.hidden = !says;
        reconcile(bar, [{ key: `${says} ${step?.name}` }], () => h('p', says, ' ',
            step && h('button.quiet', { type: 'button', onclick: step.run }, step.name)));
    }

    const composer = {
        id: work.id, node, draw,
        /** The modes in which the agent may write. */
        offered: () => isOffered,
        /** Saves the note and sends the reply. Resolves to whether both have left the composer. */
        async sendDrafts() {
            if (isOffered.note && work.state.note.trim()) boxes.note.submit();
            if (isOffered.reply) await boxes.reply.submit();
            const isLeft = draftsOf(work.state).some(({ kind }) => kind === 'reply');
            return !(isOffered.reply && isLeft) && !work.state.note.trim();
        },
        close() {
            current = null;
            boxes.reply.close();
            node.remove();
        },
        /** The note field gets the focus only if the agent has chosen it. */
        focus() {
            const box = boxes[work.state.mode ?? 'reply'];
            if (box.node.hidden) leaveField();
            else box.field.focus();
        },
        /**
         * Takes files that were dropped on the conversation.
         * @param {File[]} files
         */
        attach(files) {
            if (boxes.reply.node.hidden) refuse([bar.innerText.trim() || t('file.notHere')]);
            else if (files.length) boxes.reply.attach(files);
            else refuse([t('file.notHandedOver')]);
        },
    };
    current = composer;
    return composer;
}
