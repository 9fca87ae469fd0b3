// What would be lost if the page were replaced now.

import { Problem } from '../lib/api.js';
import { t } from '../lib/i18n.js';
import { hasUnsavedEdits } from '../lib/unsaved.js';
import { drafts } from './drafts.js';
import { session, state, talk, watch } from './store.js';

/** An agent counts as typing for this many milliseconds after a key. */
const TYPING_PAUSE = 3_000;
/** The most characters of drafts in a URL. Further drafts stay in this node's storage. */
const MAX_DRAFTS_LENGTH = 60_000;
const FIELDS = 'input, textarea, rich-text';

let typedAt = -Infinity;
/** The field in which an input method is composing. */
let composing = null;

for (const type of ['keydown', 'input']) {
    addEventListener(type, () => { typedAt = performance.now(); }, true);
}
addEventListener('compositionstart', ({ target }) => { composing = target; }, true);
addEventListener('compositionend', () => { composing = null; }, true);

/** Counts the edits in all fields of the page. */
let inputs = 0;

/** Going to the note field or the file picker counts too, because input is about to follow. */
export function countInput() {
    inputs += 1;
}

for (const type of ['beforeinput', 'input', 'compositionstart']) {
    addEventListener(type, countInput, true);
}
addEventListener('click', ({ target }) => {
    if (target.matches?.('input, textarea')) countInput();
}, true);

/**
 * Returns a function that tells whether the agent has typed in any field since this call. Opening
 * another session would then move the rest of the sentence into that customer's reply.
 */
export function noteTyping() {
    const before = inputs;
    return () => inputs !== before;
}

/**
 * Returns a function that tells whether the agent has gone on with a session's reply since this
 * call. An upload empties the draft, so a draft beside it was written later and counts too.
 */
export function noteComposing(id) {
    const one = talk(id);
    const [before, hadUpload] = [one.edits, isUploading(id)];
    return () => one.edits !== before
        || (hadUpload && (one.draft.trim() !== '' || one.files.length > 0));
}

const isPosting = (reply) => reply.state === 'posting';

/** The replies without a row in the history, in one session or in all. */
const pendingReplies = (id) => (id ? state.talks.get(id)?.pending ?? []
    : [...state.talks.values()].flatMap((one) => one.pending));

/** Whether a reply is still in this page because it waits for an earlier one. */
export const hasWaitingReplies = () => [...state.talks.values()]
    .some((one) => one.pending.filter(isPosting).length > 1);

/**
 * Waits until the replies now being posted, in one session or in all, are stored. Any other
 * request could overtake them. Throws if one of them fails, so that the agent can keep the order.
 */
export async function afterReplies(id) {
    const replies = pendingReplies(id).filter(isPosting);
    if (!replies.length) return;
    await new Promise((resolve, reject) => {
        const unwatch = watch(() => {
            const left = pendingReplies(id).filter((each) => replies.includes(each));
            if (left.some(isPosting)) return;
            unwatch();
            if (state.me && !left.some((each) => each.problem)) resolve();
            else reject(new Problem(0, { code: 'earlierReply' }));
        });
    });
}

/** What the composer is sending: { id, isSent }, where `isSent` is a promise. */
const uploads = new Set();

const uploadsOf = (id) => [...uploads].filter((each) => !id || each.id === id);

/** Makes `afterSending` wait for a promise, which gives false if a session's file was not sent. */
export function trackUpload(id, sending) {
    const upload = { id, isSent: sending.finally(() => uploads.delete(upload)) };
    uploads.add(upload);
}

/** Whether files are on their way to the node, in one session or in all. */
export const isUploading = (id) => uploadsOf(id).length > 0;

/** Whether replies or files are on their way to the node, in one session or in all. */
export const isSending = (id) => isUploading(id) || pendingReplies(id).some(isPosting);

/**
 * Waits until nothing is being sent any more, in one session or in all. An action that ends the
 * agent's right to reply must await this. Throws if a reply or a file fails meanwhile.
 */
export async function afterSending(id) {
    const failed = () => pendingReplies(id).filter((each) => each.problem);
    const failedBefore = failed();
    // A text that is too long for a caption is posted after its files.
    while (isSending(id)) {
        await Promise.all([afterReplies(id), ...uploadsOf(id).map(async ({ isSent }) => {
            if (await isSent === false) throw new Problem(0, { code: 'earlierFile' });
        })]);
        if (failed().some((each) => !failedBefore.includes(each))) {
            throw new Problem(0, { code: 'earlierReply' });
        }
    }
}

/** The drafts that fit into a URL, the open conversation's first. */
export function draftsToTake() {
    const isOpen = ([id]) => id === state.route.id;
    let left = MAX_DRAFTS_LENGTH;
    return Object.fromEntries(drafts().sort((a, b) => isOpen(b) - isOpen(a)).filter(([, draft]) => {
        const { length } = JSON.stringify(draft);
        if (length > left) return false;
        left -= length;
        return true;
    }));
}

/** Files in a completed or hidden session can be neither sent nor removed. */
const hasFiles = () => [...state.talks.values()].some((one) => one.files.length
    && !one.isGone && session(one.id)?.state !== 'completed');

/** Whether a reload would lose an attachment or a recording. Drafts are stored without them. */
export const hasAttachments = () => hasFiles() || Boolean(document.querySelector('.recording'));

/** The kinds of work that the page cannot take to another address. */
function immovable() {
    const kinds = {
        files: hasFiles(),
        form: hasUnsavedEdits() || document.querySelector('dialog[open] form, [data-unsaved]'),
        drafts: Object.keys(draftsToTake()).length < drafts().length,
    };
    return Object.keys(kinds).filter((kind) => kinds[kind]);
}

/** Whether the agent is typing, or has work that only this page holds. */
export const isBusy = () => performance.now() - typedAt < TYPING_PAUSE
    || Boolean(composing?.isConnected) || hasWaitingReplies() || immovable().length > 0;

/** The kinds of loss that leaving may cause. No page receives keys while the next one loads. */
export function losses() {
    const mayType = !document.hidden && document.activeElement?.matches(FIELDS);
    return mayType ? ['keys', ...immovable()] : immovable();
}

/** The result of `losses` as sentences. */
export const describeLosses = (kinds) => kinds.map((kind) => t(`outage.loss.${kind}`)).join(' ');
