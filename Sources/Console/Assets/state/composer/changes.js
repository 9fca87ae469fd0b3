// An agent's unsent work in one session, and every change to it. All functions are pure.

import { editable, EMPTY, joined } from '../../lib/richtext/entities.js';

/**
 * @typedef {'reply' | 'note'} Mode
 * @typedef {import('../../lib/api.js').Problem} Problem
 * @typedef {{ text: string, entities: API.Entity[] }} FormattedText
 * @typedef {{ ordinal: string, words: string }} Quote
 * @typedef {{ state: 'loading' | 'failed' | 'ready' }} Preview The translation of a reply.
 * @typedef {{ reply: FormattedText, quote: Quote | null, preview: Preview | null }} ReplyDraft
 * @typedef {{ key: string, kind: string, file: { name: string },
 *     request?: { key: string } | null }} Attachment
 * @typedef {'reply' | 'teamNote' | 'privateNote' | 'handover' | 'failedReply' | 'failedNote'} Kind
 * @typedef {{ kind: Kind, text: string }} Draft
 *
 * @typedef {object} SendingState
 * @property {string} key The idempotency key.
 * @property {'waiting' | 'posting' | 'accepted' | 'refused' | 'unknown' | 'lost'} state
 * @property {number} after The history's last ordinal when the reply was sent.
 * @property {boolean} isInDoubt Whether a node may hold an attempt under this key.
 * @property {string} [at]
 * @property {string} [outbox]
 * @property {Problem} [problem]
 * @typedef {API.Reply & SendingState} PendingReply
 * @typedef {{ key: string, text: string, isPrivate: boolean, isSaving: boolean }} PendingNote
 * @typedef {{ path: string, base: string, words: FormattedText }} Revision
 *
 * @typedef {object} Fields
 * @property {Mode | null} mode Null until the agent has chosen a tab or typed.
 * @property {string} note
 * @property {boolean} isPrivate
 * @property {string} handover The note in the transfer dialog.
 * @property {readonly Attachment[]} files
 * @property {FormattedText | null} caption The text of the running upload; null without an upload.
 * @property {readonly PendingReply[]} replies Sent, but not in the history yet.
 * @property {readonly PendingNote[]} notes Likewise.
 * @property {ReadonlyMap<string, object>} profileEdits By the key of the field.
 * @property {Revision | null} revision The unsaved edit of a sent message or note.
 * @property {boolean} stepsIn Whether a manager replies without taking the session.
 * @property {number} edits Counts the agent's changes to the reply.
 * @property {number} discards Counts the sent replies that the agent has taken back.
 * @property {string | null} settledSuggestion The ID of the one that was last used or dismissed.
 * @property {boolean} isErased
 * @typedef {Readonly<ReplyDraft & Fields>} Work
 */

/**
 * @template {unknown[]} [Arguments=[]]
 * @typedef {(work: Work, ...values: Arguments) => Work} Change
 */

/** @type {Work} */
export const BLANK = {
    mode: null, reply: EMPTY, quote: null, preview: null, note: '', isPrivate: false, files: [],
    caption: null, replies: [], notes: [], profileEdits: new Map(), stepsIn: false, edits: 0,
    discards: 0, settledSuggestion: null, revision: null, handover: '', isErased: false,
};

/** The most characters of a note. */
export const NOTE_LENGTH = 1_000;

/**
 * Whether there is any text or file, beside the choice of a mode.
 * @param {Work} work
 */
export const hasContent = (work) => Boolean(work.reply.text || work.quote || work.note
    || work.files.length || work.replies.length || work.notes.length || work.profileEdits.size
    || work.revision || work.handover);

/**
 * The texts and files that go nowhere unless the agent acts.
 * @type {(work: Work) => Draft[]}
 */
export function draftsOf({ reply, files, caption, note, isPrivate, handover, replies, notes }) {
    const names = caption ? [] : files.map(({ file }) => `📎 ${file.name}`);
    const failed = replies.filter(({ state }) => ['refused', 'unknown', 'lost'].includes(state));
    /** @type {(kind: Kind, text: string) => Draft} */
    const draft = (kind, text) => ({ kind, text: text.trim() });
    return [
        draft('reply', [reply.text, ...names].join('\n')),
        draft(isPrivate ? 'privateNote' : 'teamNote', note), draft('handover', handover),
        ...failed.map(({ text }) => draft('failedReply', text)),
        ...notes.filter((each) => !each.isSaving).map(({ text }) => draft('failedNote', text)),
    ].filter(({ text }) => text);
}

/** @type {Change} */
export const erase = () => ({ ...BLANK, isErased: true });

/**
 * Applies a change. After an erasure, no late response can bring anything back.
 * @type {<A extends unknown[]>(work: Work, change: Change<A>, ...values: A) => Work}
 */
export const applied = (work, change, ...values) => (
    work.isErased ? work : change(work, ...values));

/** @type {<T extends { key: string }>(all: readonly T[], keys: string[], to: Partial<T>) => T[]} */
const updated = (all, keys, to) => all
    .map((each) => (keys.includes(each.key) ? { ...each, ...to } : each));

/** @type {<T extends { key: string }>(all: readonly T[], keys: string[]) => T[]} */
const without = (all, keys) => all.filter((each) => !keys.includes(each.key));

// Only these changes set the mode and the privacy, and only the agent's own input applies them.

/** @type {Change<[Mode]>} */
export const chooseMode = (work, mode) => ({ ...work, mode });

/**
 * Claiming, taking over or reopening asks for Reply, unless Note was chosen.
 * @type {Change}
 */
export const preferReply = (work) => ({ ...work, mode: work.mode ?? 'reply' });

/** @type {Change} */
export const stepIn = (work) => ({ ...work, mode: 'reply', stepsIn: true });

/** @type {Change<[boolean]>} */
export const choosePrivacy = (work, isPrivate) => ({ ...work, mode: 'note', isPrivate });

/** @type {Change<[FormattedText]>} */
export const typeReply = (work, reply) => ({ ...countEdit(work), mode: 'reply', reply });

/** @type {Change<[string]>} */
export const typeNote = (work, note) => ({ ...work, mode: 'note', note });

/** @type {Change} */
export const moveNoteToReply = (work) => typeReply(
    clearNote(work), joined(work.reply, editable({ text: work.note.trim() })));

/**
 * The text is for a colleague, so the note is private only if a private one was begun.
 * @type {Change}
 */
export const moveReplyToNote = (work) => ({
    ...typeNote(clearReply(work), [work.note, work.reply.text.trim()].filter(Boolean).join('\n')),
    isPrivate: work.isPrivate && Boolean(work.note),
});

/**
 * Puts a suggestion after what the agent has typed.
 * @type {Change<[API.Suggestion]>}
 */
export const acceptSuggestion = (work, { id, text }) => typeReply(
    settleSuggestion(work, id), joined(work.reply, editable({ text })));

// The reply's draft and its files.

/** @type {Change<[string]>} */
export const settleSuggestion = (work, id) => ({ ...work, settledSuggestion: id });

/** @type {Change} */
export const countEdit = (work) => ({ ...work, edits: work.edits + 1 });

/** @type {Change<[Quote | null]>} */
export const setQuote = (work, quote) => ({ ...work, quote });

/** @type {Change<[Preview | null]>} */
export const setPreview = (work, preview) => ({ ...work, preview });

/** @type {Change} */
export const clearReply = (work) => ({ ...work, reply: EMPTY, quote: null, preview: null });

/**
 * Puts an unsent reply before what was typed since.
 * @type {Change<[Partial<ReplyDraft>]>}
 */
export const restoreReply = (work, { reply = EMPTY, quote = null, preview = null }) => (
    { ...work, reply: joined(reply, work.reply), quote: work.quote ?? quote, preview });

/** @type {Change<[Attachment]>} */
export const addFile = (work, file) => ({ ...work, files: [...work.files, file] });

/** @type {Change<[string[], Partial<Attachment>]>} */
export const updateFiles = (work, keys, to) => ({ ...work, files: updated(work.files, keys, to) });

/** @type {Change<[string[]]>} */
export const removeFiles = (work, keys) => ({ ...work, files: without(work.files, keys) });

/** @type {Change<[FormattedText]>} */
export const beginUpload = (work, caption) => ({ ...clearReply(work), caption });

/** @type {Change} */
export const endUpload = (work) => ({ ...work, caption: null });

/**
 * An upload that seemed to have failed did arrive.
 * @type {Change<[key: string, text: string]>}
 */
export const confirmUpload = (work, key, text) => ({
    ...work,
    files: work.files.filter(({ request }) => !request || !key.startsWith(request.key)),
    reply: work.reply.text === text ? EMPTY : work.reply,
});

// Replies that have left the composer.

/** @type {Change<[PendingReply]>} */
export const addReply = (work, reply) => ({ ...work, replies: [...work.replies, reply] });

/** @type {Change<[string, Partial<PendingReply>]>} */
export const updateReply = (work, key, to) => (
    { ...work, replies: updated(work.replies, [key], to) });

/** @type {Change<[string]>} */
export const removeReply = (work, key) => ({ ...work, replies: without(work.replies, [key]) });

/** @type {Change<[string]>} */
export const discardReply = (work, key) => (
    { ...removeReply(work, key), discards: work.discards + 1 });

/**
 * The history was read again, and lacks the replies that were in doubt.
 * @type {Change}
 */
export const markLost = (work) => work.replies.filter((each) => each.state === 'unknown')
    .reduce((next, { key }) => updateReply(next, key, { state: 'lost' }), work);

/** A longer reply may arrive as several messages. */
const UNSPLIT_LENGTH = 4_096;

/**
 * Whether a history item is an agent's unconfirmed reply.
 * @type {(item: API.HistoryItem, agent: string, reply: { text: string, after: number }) => boolean}
 */
export function confirms(item, agent, { text, after }) {
    if (!item.text || item.agent?.id !== agent || Number(item.ordinal) <= after) return false;
    return text === item.text || (text.length > UNSPLIT_LENGTH && text.startsWith(item.text));
}

/**
 * A reply has reached the history, perhaps before the response to its request.
 * @type {Change<[item: API.HistoryItem, agent: string]>}
 */
export function confirmReply(work, item, agent) {
    const alike = work.replies.filter((each) => confirms(item, agent, each));
    const found = work.replies.find((each) => each.outbox === item.outbox)
        ?? alike.find((each) => each.state === 'posting')
        ?? alike.find((each) => each.state === 'unknown' || each.state === 'lost');
    return found ? removeReply(work, found.key) : work;
}

// Notes that have left the composer.

/** @type {Change} */
export const clearNote = (work) => ({ ...work, note: '' });

/** @type {Change<[Omit<PendingNote, 'isSaving'>]>} */
export const beginNote = (work, note) => (
    { ...work, notes: [...without(work.notes, [note.key]), { ...note, isSaving: true }] });

/**
 * A retry extends the key of a cancelled request.
 * @type {Change<[string]>}
 */
export const removeNote = (work, key) => (
    { ...work, notes: work.notes.filter((each) => !key.startsWith(each.key)) });

/**
 * A note that was certainly not saved returns to the draft, unless that now has other readers.
 * Otherwise it waits for the agent, under the same key only if it may still arrive.
 * @type {Change<[key: string, mayArrive: boolean]>}
 */
export function failNote(work, key, mayArrive) {
    const failed = work.notes.find((each) => each.key === key);
    if (!mayArrive && failed?.isPrivate === work.isPrivate) {
        const note = [failed.text, work.note].filter(Boolean).join('\n');
        return { ...removeNote(work, key), note };
    }
    const to = { isSaving: false, key: mayArrive ? key : `${key}r` };
    return { ...work, notes: updated(work.notes, [key], to) };
}

/** @type {Change<[string]>} */
export const setHandover = (work, handover) => ({ ...work, handover });

/** @type {Change<[Revision | null]>} */
export const setRevision = (work, revision) => ({ ...work, revision });

/**
 * Sets the unsaved edit of a profile field, or ends it.
 * @type {Change<[string, object | null]>}
 */
export function editProfile(work, key, edit) {
    const profileEdits = new Map(work.profileEdits);
    if (edit) profileEdits.set(key, edit);
    else profileEdits.delete(key);
    return { ...work, profileEdits };
}
