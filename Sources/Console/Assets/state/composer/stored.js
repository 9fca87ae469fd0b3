// Unsent work as it is kept in localStorage and taken to another node. All functions are pure.
// An earlier release may have stored it, so the fields keep their names and meanings.

import { joined } from '../../lib/richtext/entities.js';

/**
 * @typedef {import('./changes.js').Work} Work
 * @typedef {object} Stored
 * @property {string} [draft] The reply's text.
 * @property {API.Entity[]} [draftEntities]
 * @property {Work['quote']} [replyTo]
 * @property {Work['preview']} [preview]
 * @property {string} [about] The note's text.
 * @property {string} [handover]
 * @property {Work['mode']} [mode]
 * @property {Work['revision']} [revision]
 * @property {boolean} [isPrivate]
 * @property {boolean} [stepsIn]
 * @property {string} [settledSuggestion]
 * @property {Omit<Work['replies'][0], 'state' | 'isInDoubt'>[]} [pending] Unconfirmed replies.
 * @property {Omit<Work['notes'][0], 'isSaving'>[]} [notes] Unconfirmed notes.
 */

/**
 * What must outlast the page, or null if there is nothing. Files are not stored.
 * @type {(work: Work) => Stored | null}
 */
export function toStored(work) {
    const { mode, isPrivate, stepsIn, note: about, quote: replyTo, caption, reply } = work;
    const pending = work.replies.filter((each) => each.state !== 'accepted').map((each) => {
        const { text, entities, original, confirm, at, after } = each;
        // The cluster remembers a refusal under its key, so a retry needs another.
        const key = each.state === 'refused' && !each.isInDoubt ? `${each.key}r` : each.key;
        return { key, text, entities, original, replyTo: each.replyTo, confirm, at, after };
    });
    const notes = work.notes.map(({ isSaving: _, ...note }) => note);
    const { text: draft, entities: draftEntities } = caption ? joined(caption, reply) : reply;
    const hasText = draft || about || replyTo || pending.length || notes.length || work.handover;
    const { settledSuggestion, revision, handover } = work;
    if (!hasText && mode !== 'note' && !isPrivate && !settledSuggestion && !revision) return null;
    const preview = work.preview?.state === 'ready' ? work.preview : undefined;
    return {
        draft, draftEntities, about, replyTo, preview, mode, isPrivate, stepsIn, pending, notes,
        ...(settledSuggestion ? { settledSuggestion } : {}), ...(revision ? { revision } : {}),
        ...(handover ? { handover } : {}),
    };
}

/**
 * Takes over the stored drafts. Release 0.4.0 stored no mode, so its unfinished note opens as one.
 * @type {import('./changes.js').Change<[Stored]>}
 */
export const loadDrafts = (work, stored) => ({
    ...work,
    reply: { text: stored.draft ?? '', entities: stored.draftEntities ?? [] },
    quote: stored.replyTo ?? null,
    preview: stored.preview ?? null,
    note: stored.about ?? '',
    mode: stored.mode ?? (stored.about ? 'note' : null),
    isPrivate: Boolean(stored.isPrivate),
    stepsIn: work.stepsIn || Boolean(stored.stepsIn),
    settledSuggestion: stored.settledSuggestion ?? null,
    revision: stored.revision ?? null,
    handover: stored.handover ?? '',
});

/**
 * Adds the replies and notes that an earlier page was sending. None is sent again by itself.
 * @type {import('./changes.js').Change<[Stored]>}
 */
export function loadUnconfirmed(work, { pending = [], notes = [] }) {
    const known = new Set([...work.replies, ...work.notes].map((each) => each.key));
    /** @param {{ key: string }} each */
    const isNew = ({ key }) => !known.has(key);
    const inDoubt = /** @type {const} */ ({ state: 'unknown', isInDoubt: true });
    return {
        ...work,
        replies: work.replies.concat(pending.filter(isNew).map((one) => ({ ...one, ...inDoubt }))),
        notes: work.notes.concat(notes.filter(isNew).map((one) => ({ ...one, isSaving: false }))),
    };
}
