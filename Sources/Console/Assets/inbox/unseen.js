// What an agent had seen of a session when they chose an action, so that the action cannot bury a
// later message.

import { hasWrittenSince, itemsOf, session as latest, state } from '../state/store.js';

/** The callback data of a button that asks for a person. */
const ASKS_FOR_PERSON = 'roundhouse:agent';

/**
 * Whether a history item is the customer's message, edit or request for a person. A live location
 * reports its moves as edits.
 */
export const isFromCustomer = (item) => (item.kind === 'edited' && !item.location && !item.staff)
    || (item.kind === 'callback' && item.text === ASKS_FOR_PERSON)
    || (item.kind === 'message' && item.from === 'customer');

/**
 * Notes what the page has of a session. Returns { seen, hasNews() }: the log index for the
 * API's field `seen`, and whether the page has learnt of a later message or edit since.
 */
export function noteSeen(session) {
    const { id } = session;
    // Only the open conversation is kept current. Of other sessions, the agent sees the row.
    const one = id === state.route.id && state.talks.get(id);
    const known = one ? [...one.items.values()] : [];
    const newest = (numberOf) => known.reduce((most, each) => Math.max(most, numberOf(each)), 0);
    const index = newest((each) => each.index) || state.sessions.get(id)?.index;
    const last = newest(({ item }) => Number(item.ordinal));
    // The agent's own reply hides an earlier message from the session's fields.
    const hasNewItem = () => known.length > 0
        && itemsOf(one).some((item) => Number(item.ordinal) > last && isFromCustomer(item));
    return {
        seen: index ? String(index) : undefined,
        hasNews: () => hasWrittenSince(session, latest(id) ?? session) || hasNewItem(),
    };
}
