// Keeps unsent text in localStorage, one entry per session, for the account that wrote it.

import { newKey } from '../lib/api.js';
import { joined } from '../lib/richtext/entities.js';
import { settle } from './load.js';
import {
    aboutOf, changed, confirms, isErasedSession, itemsOf, state, talk, watch,
} from './store.js';

const OWNER = 'drafts.owner';
const PREFIX = 'draft.';
/** Stored in place of a draft that a tab has taken to another node. */
const MOVED = 'moved';
const SAVE_DELAY = 300;
/** A stored draft expires after the longest possible sign-in. */
const LIFETIME = 7 * 86_400_000;

/** The account whose drafts this tab stores, or null. */
let owner = null;
/** Each session's draft as this tab last read or wrote it. A tab writes only its own changes. */
const known = new Map();
/** The conversations of an expired sign-in. Their attached files exist only in memory. */
let held = null;
let timer = null;

/** A conversation's unsent content as plain data, or null if it has none. */
function draftOf(one) {
    const { id, replyTo, caption } = one;
    const about = aboutOf(one);
    const pending = one.pending.filter((each) => each.state !== 'accepted').map((each) => {
        const { text, entities, original, confirm, at, after } = each;
        // The cluster remembers a refusal under its key, so a retry needs another.
        if (each.state === 'refused' && !each.isInDoubt) each.retryKey ??= newKey();
        const key = each.retryKey ?? each.key;
        return { key, text, entities, original, replyTo: each.replyTo, confirm, at, after };
    });
    // The caption of a running upload has left the composer, but is not sent yet.
    const typed = { text: one.draft, entities: one.draftEntities };
    const { text: draft, entities: draftEntities } = caption ? joined(caption, typed) : typed;
    if (!draft && !about && !replyTo && !pending.length) return null;
    if (isErasedSession(id)) return null;
    const preview = one.preview?.state === 'ready' ? one.preview : undefined;
    return { draft, draftEntities, about, replyTo, pending, preview };
}

/** This tab's drafts, as [session ID, draft]. */
export const drafts = () => [...state.talks.values()].map((one) => [one.id, draftOf(one)])
    .filter(([, draft]) => draft);

/** Puts a draft into its conversation, and checks whether its unconfirmed messages arrived. */
export function restoreDraft(id, { draft, draftEntities, about, replyTo, pending, preview }) {
    const one = Object.assign(talk(id), {
        draft: draft ?? '', draftEntities: draftEntities ?? [], about: about ?? '',
        replyTo: replyTo ?? null, preview: preview ?? null,
    });
    if (!pending?.length) return;
    one.pending = pending.map((each) => ({ ...each, state: 'unknown', isInDoubt: true }));
    settle(one);
}

const storedKeys = () => Object.keys(localStorage).filter((key) => key.startsWith(PREFIX));

function parse(text) {
    try {
        const { at, draft } = JSON.parse(text);
        return Date.now() - at < LIFETIME ? draft : null;
    } catch {
        return null;
    }
}

/** Restores the drafts of the agent who has signed in, and deletes those of anybody else. */
export function openDrafts() {
    const account = `${state.me.agent.id} ${state.me.agent.login}`;
    if (localStorage.getItem(OWNER) !== account) {
        deleteDrafts();
        // A reply that was refused after the last sign-in ended may have put its text back.
        state.talks.clear();
    }
    localStorage.setItem(OWNER, account);
    owner = account;
    known.clear();
    for (const key of storedKeys()) {
        const [id, draft] = [key.slice(PREFIX.length), parse(localStorage.getItem(key))];
        if (draft) {
            restoreDraft(id, draft);
            known.set(id, JSON.stringify(draftOf(talk(id))));
        } else localStorage.removeItem(key);
    }
    if (held?.owner === owner) {
        for (const { id, files } of held.talks) talk(id).files = files;
    }
    held = null;
}

/** Stores the drafts for the agent's next sign-in, and stops storing. */
export function closeDrafts() {
    save();
    held = { owner, talks: [...state.talks.values()].filter((one) => one.files.length) };
    owner = null;
}

/** Deletes all drafts from the browser, and stops storing. */
export function deleteDrafts() {
    for (const key of [...storedKeys(), OWNER]) localStorage.removeItem(key);
    owner = null;
    held = null;
}

/** Deletes drafts that have gone to another node. Left here, they would return once sent. */
export function releaseDrafts(ids) {
    save();
    for (const key of ids.map((id) => PREFIX + id)) {
        if (localStorage.getItem(key)) localStorage.setItem(key, MOVED);
    }
}

function save() {
    clearTimeout(timer);
    timer = null;
    // The agent may have signed out in another tab.
    if (!owner || localStorage.getItem(OWNER) !== owner) return;
    const current = new Map(drafts());
    for (const id of new Set([...known.keys(), ...current.keys()])) {
        const draft = current.get(id);
        if (known.get(id) === JSON.stringify(draft)) continue;
        try {
            write(id, draft);
            if (draft) known.set(id, JSON.stringify(draft));
            else known.delete(id);
        } catch {} // The storage is full. The draft stays in memory, and the next save retries.
    }
}

const knownDraft = (id) => JSON.parse(known.get(id) ?? 'null');
const pendingOf = (draft) => draft?.pending ?? [];

/** Replaces or removes a stored draft, but keeps the unconfirmed messages of other tabs. */
function write(id, draft) {
    const key = PREFIX + id;
    const own = new Set([knownDraft(id), draft].flatMap(pendingOf).map((each) => each.key));
    // A tab that was closed cannot remove the messages that have arrived since.
    const hasArrived = (each) => state.talks.has(id)
        && itemsOf(talk(id)).some((item) => item.outbox && confirms(item, each));
    const others = pendingOf(parse(localStorage.getItem(key)))
        .filter((each) => !own.has(each.key) && !hasArrived(each));
    const pending = [...others, ...pendingOf(draft)];
    if (draft || (others.length && !isErasedSession(id))) {
        localStorage.setItem(key, JSON.stringify({ at: Date.now(), draft: { ...draft, pending } }));
    } else localStorage.removeItem(key);
}

function saveSoon() {
    timer ??= setTimeout(save, SAVE_DELAY);
}

/** A draft as comparable text, without its unconfirmed messages, which change by themselves. */
function editable(content) {
    const { draft = '', draftEntities = [], about, replyTo, preview } = content ?? {};
    return JSON.stringify([draft, draftEntities, about || '', replyTo, preview]);
}

/** Follows another tab's edit, so that a draft that was sent there is not offered here again. */
function follow({ key, oldValue, newValue }) {
    if (!owner || !key?.startsWith(PREFIX)) return;
    const id = key.slice(PREFIX.length);
    const isEdited = editable(draftOf(talk(id))) !== editable(knownDraft(id));
    const isMoved = (newValue ?? oldValue) === MOVED;
    if (id === state.route.id && (isEdited || isMoved || talk(id).caption)) return;
    // The other tab is still sending its unconfirmed messages.
    restoreDraft(id, { ...parse(newValue), pending: [] });
    const draft = draftOf(talk(id));
    // A change to this tab's own unconfirmed messages may still have to be saved.
    const pending = pendingOf(knownDraft(id));
    if (draft || pending.length) known.set(id, JSON.stringify({ ...draft, pending }));
    else known.delete(id);
    changed();
}

watch(saveSoon);
for (const type of ['input', 'keyup', 'click']) addEventListener(type, saveSoon, true);
addEventListener('pagehide', save);
document.addEventListener('visibilitychange', save);
addEventListener('storage', follow);
