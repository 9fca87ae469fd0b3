// What would be lost if the page were replaced now.

import { Problem } from '../lib/api.js';
import { t } from '../lib/i18n.js';
import { hasUnsavedEdits } from '../lib/unsaved.js';
import { drafts } from './drafts.js';
import { isWritable, session, state, unsentIn, watch } from './store.js';
import { isInField } from '../lib/dom.js';
import { draftsOf, hasContent } from './composer/changes.js';

/** An agent counts as typing for this many milliseconds after a key. */
const TYPING_PAUSE = 3_000;
/** The most characters of drafts in a URL. Further drafts stay in this node's storage. */
const MAX_DRAFTS_LENGTH = 60_000;

let typedAt = -Infinity;
/** The field in which an input method is composing. */
let composing = null;

for (const type of ['keydown', 'input']) {
    addEventListener(type, () => { typedAt = performance.now(); }, true);
}
addEventListener('compositionstart', ({ target }) => { composing = target; }, true);
addEventListener('compositionend', () => { composing = null; }, true);

const isWaiting = (reply) => reply.state === 'waiting';
const isPosting = (reply) => reply.state === 'posting' || isWaiting(reply);
const allWork = () => [...state.work.values()].map((each) => each.state);

/** The replies without a row in the history, in one session or in all. */
const pendingReplies = (id) => (id ? [unsentIn(id)] : allWork()).flatMap((each) => each.replies);

/** Whether a reply is still in this page, because it waits for a node or for an earlier one. */
export const hasWaitingReplies = () => pendingReplies().some(isWaiting);

/** Waits until a node accepts changes. Throws if the sign-in ends or `signal` aborts first. */
export const whenWritable = (signal) => isWritable() || new Promise((resolve, reject) => {
    const look = () => {
        if (state.me && !isWritable() && !signal?.aborted) return;
        unwatch();
        if (signal?.aborted) reject(new Problem(0, { code: 'cancelled' }));
        else if (state.me) resolve(true);
        else reject(new Problem(0, { code: 'notArrived' }));
    };
    const unwatch = watch(look);
    signal?.addEventListener('abort', look);
    look();
});

/**
 * Waits until the replies now being posted, in one session or in all, are stored. Any other
 * request could overtake them. Throws if one of them fails, so that the agent can keep the order.
 */
export async function afterReplies(id) {
    const keys = pendingReplies(id).filter(isPosting).map((each) => each.key);
    if (!keys.length) return;
    await new Promise((resolve, reject) => {
        const unwatch = watch(() => {
            const left = pendingReplies(id).filter((each) => keys.includes(each.key));
            if (left.some(isPosting)) return;
            unwatch();
            if (state.me && !left.some((each) => each.problem)) resolve();
            else reject(new Problem(0, { code: 'earlierReply' }));
        });
    });
}

/** The running uploads, notes and edits: { id, kind, control, isSent }. `isSent` is a promise. */
const tracked = new Set();

const trackedIn = (id) => [...tracked].filter((each) => !id || each.id === id);

/**
 * Runs `send(signal)` for a session's 'file', 'note' or 'edit', so that `afterSending` waits for it
 * and the agent can cancel it. It resolves to false after a failure.
 */
export function trackRequest(id, kind, send) {
    const request = { id, kind, control: new AbortController() };
    request.isSent = send(request.control.signal).finally(() => tracked.delete(request));
    tracked.add(request);
    return request.isSent;
}

/** Cancels a session's tracked requests, or those of one kind. */
export function cancelRequests(id, kind) {
    for (const each of trackedIn(id)) if (!kind || each.kind === kind) each.control.abort();
}

const requestsIn = (id) => [
    ...trackedIn(id).map(({ kind }) => kind),
    ...pendingReplies(id).filter(isPosting).map(() => 'reply'),
];

/**
 * Everything that a session has unsent: { drafts, requests }. A draft is { kind, text } and waits
 * for the agent. A request is on its way, and is 'reply', 'file', 'note' or 'edit'.
 */
export function unsentParts(id) {
    const drafts = draftsOf(unsentIn(id));
    if (id === state.route.id && document.querySelector('.recording')) {
        drafts.unshift({ kind: 'reply', text: t('unsent.recording') });
    }
    return { drafts, requests: requestsIn(id) };
}

/** Whether any request is on its way to the node, in one session or in all. */
export const isSending = (id) => requestsIn(id).length > 0;

/**
 * Waits until nothing is being sent any more, in one session or in all. An action that ends the
 * agent's right to write must await this. Throws if a request fails meanwhile, or if the agent
 * takes one back.
 */
export async function afterSending(id) {
    const failed = () => pendingReplies(id).flatMap((each) => each.problem ?? []);
    const [failedBefore, { discards }] = [failed(), unsentIn(id)];
    // A text that is too long for a caption is posted after its files.
    while (isSending(id)) {
        await Promise.all([afterReplies(id), ...trackedIn(id).map(async ({ kind, isSent }) => {
            const code = { file: 'earlierFile', note: 'earlierNote', edit: 'earlierEdit' }[kind];
            if (await isSent === false) throw new Problem(0, { code });
        })]);
        if (unsentIn(id).discards > discards
            || failed().some((each) => !failedBefore.includes(each))) {
            throw new Problem(0, { code: 'earlierReply' });
        }
    }
}

const hasText = (id) => hasContent(unsentIn(id));

/** The drafts that fit into a URL: the open conversation's first, and those without text last. */
export function draftsToTake() {
    const rank = ([id]) => (id === state.route.id ? 2 : Number(hasText(id)));
    let left = MAX_DRAFTS_LENGTH;
    return Object.fromEntries(drafts().sort((a, b) => rank(b) - rank(a)).filter(([, draft]) => {
        const { length } = JSON.stringify(draft);
        if (length > left) return false;
        left -= length;
        return true;
    }));
}

/** Files in a completed or hidden session can be neither sent nor removed. */
const hasFiles = () => [...state.work.keys()].some((id) => unsentIn(id).files.length
    && !state.talks.get(id)?.isGone && session(id)?.state !== 'completed');

/** Whether a reload would lose an attachment or a recording. Drafts are stored without them. */
export const hasAttachments = () => hasFiles() || Boolean(document.querySelector('.recording'));

/** The kinds of work that the page cannot take to another address. */
function immovable() {
    const taken = draftsToTake();
    const kinds = {
        files: hasFiles(),
        form: hasUnsavedEdits() || document.querySelector('dialog[open] form, [data-unsaved]'),
        drafts: drafts().some(([id]) => hasText(id) && !taken[id]),
    };
    return Object.keys(kinds).filter((kind) => kinds[kind]);
}

/** Whether the agent is typing, or has work that only this page holds. */
export const isBusy = () => performance.now() - typedAt < TYPING_PAUSE
    || Boolean(composing?.isConnected) || hasWaitingReplies() || immovable().length > 0
    || allWork().some(({ notes }) => notes.length);

/** The kinds of loss that leaving may cause. No page receives keys while the next one loads. */
export function losses() {
    const mayType = !document.hidden && isInField();
    return mayType ? ['keys', ...immovable()] : immovable();
}

/** The result of `losses` as sentences. */
export const describeLosses = (kinds) => kinds.map((kind) => t(`outage.loss.${kind}`)).join(' ');
