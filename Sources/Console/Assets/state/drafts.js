// Keeps unsent text in localStorage, one entry per session, for the account that wrote it.

import { settle } from './load.js';
import { itemsOf, state, talk, unsentIn, watch, workOn } from './store.js';
import { addFile, BLANK, confirms, hasContent } from './composer/changes.js';
import { loadDrafts, loadUnconfirmed, toStored } from './composer/stored.js';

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
/** The unsent work of an expired sign-in. Its attached files exist only in memory. */
let held = null;
let timer = null;

/** This tab's drafts, as [session ID, draft]. */
export const drafts = () => [...state.work.keys()].map((id) => [id, draftOf(id)])
    .filter(([, draft]) => draft);

const draftOf = (id) => toStored(unsentIn(id));

/** Puts a draft into its conversation, and checks whether its unconfirmed messages arrived. */
export function restoreDraft(id, draft) {
    workOn(id).apply(loadDrafts, draft);
    workOn(id).apply(loadUnconfirmed, draft);
    // The node reports on the sessions in `state.talks`, and so tells of an erasure.
    if (hasContent(unsentIn(id))) talk(id);
    if (draft.pending?.length) settle(talk(id));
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
    if (localStorage.getItem(OWNER) !== account) deleteDrafts();
    localStorage.setItem(OWNER, account);
    owner = account;
    known.clear();
    for (const key of storedKeys()) {
        const [id, draft] = [key.slice(PREFIX.length), parse(localStorage.getItem(key))];
        if (draft) {
            restoreDraft(id, draft);
            known.set(id, JSON.stringify(draftOf(id)));
        } else localStorage.removeItem(key);
    }
    if (held?.owner === owner) {
        for (const { id, state: { files } } of held.work) {
            for (const file of files) workOn(id).apply(addFile, { ...file, isSending: false });
        }
    }
    held = null;
}

/** Stores the drafts for the agent's next sign-in, and stops storing. */
export function closeDrafts() {
    save();
    held = { owner, work: [...state.work.values()].filter((each) => each.state.files.length) };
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
const unconfirmedOf = (draft) => ({ pending: draft?.pending ?? [], notes: draft?.notes ?? [] });
const keysOf = (draft) => Object.values(unconfirmedOf(draft)).flat().map((each) => each.key);

/** Replaces or removes a stored draft, but keeps the unconfirmed messages of other tabs. */
function write(id, draft) {
    const key = PREFIX + id;
    const own = new Set([knownDraft(id), draft].flatMap(keysOf));
    // A tab that was closed cannot remove the messages that have arrived since.
    const hasArrived = (each) => state.talks.has(id)
        && itemsOf(talk(id)).some((item) => item.outbox && confirms(item, state.me.agent.id, each));
    const [stored, mine] = [parse(localStorage.getItem(key)), draft].map(unconfirmedOf);
    const merged = {
        ...draft,
        pending: stored.pending.filter((each) => !own.has(each.key) && !hasArrived(each))
            .concat(mine.pending),
        notes: stored.notes.filter((each) => !own.has(each.key)).concat(mine.notes),
    };
    if (draft || (keysOf(merged).length && !unsentIn(id).isErased)) {
        localStorage.setItem(key, JSON.stringify({ at: Date.now(), draft: merged }));
    } else localStorage.removeItem(key);
}

function saveSoon() {
    timer ??= setTimeout(save, SAVE_DELAY);
}

/** A draft as comparable text, without its unconfirmed messages, which change by themselves. */
const editable = (draft) => JSON.stringify(toStored(loadDrafts(BLANK, draft ?? {})));

/** Follows another tab's edit, so that a draft that was sent there is not offered here again. */
function follow({ key, oldValue, newValue }) {
    if (!owner || !key?.startsWith(PREFIX)) return;
    const id = key.slice(PREFIX.length);
    const isEdited = editable(draftOf(id)) !== editable(knownDraft(id));
    const isMoved = (newValue ?? oldValue) === MOVED;
    if (id === state.route.id && (isEdited || isMoved || unsentIn(id).caption)) return;
    // The other tab is still sending its unconfirmed messages.
    restoreDraft(id, { ...parse(newValue), pending: [], notes: [] });
    const draft = draftOf(id);
    // A change to this tab's own unconfirmed messages may still have to be saved.
    const next = { ...draft, ...unconfirmedOf(knownDraft(id)) };
    if (draft || keysOf(next).length) known.set(id, JSON.stringify(next));
    else known.delete(id);
}

watch(saveSoon);
for (const type of ['input', 'keyup', 'click']) addEventListener(type, saveSoon, true);
addEventListener('pagehide', save);
document.addEventListener('visibilitychange', save);
addEventListener('storage', follow);
