// Whether the agent has had the chance to read the customer's newest message in the open
// conversation. A message that the page has received may be out of view, or only just drawn.

import { newsOf, session, talk } from '../state/store.js';
import { isFromCustomer } from './unseen.js';

/** A message that appears by itself counts as seen after this many milliseconds. */
const TIME_TO_NOTICE = 1_000;

let view = null;

/** Starts over for a conversation that is being opened. */
export function noteOpening(id) {
    view = {
        id,
        /** The time of the newest message that the session's row has shown. */
        announcedAt: session(id) && newsOf(session(id)),
        /** When the history was first drawn, by `performance.now()`. */
        drawnAt: null,
        /** The customer's newest item: { ordinal, seenAt, isBelow, isChecked }. */
        newest: null,
        /** Whether the agent was warned of something that is not in the page. */
        isWarned: false,
    };
}

function newestFromCustomer(one) {
    let newest = null;
    for (const { item } of one.items.values()) {
        const isNewer = Number(item.ordinal) > Number(newest?.ordinal ?? -1);
        if (isNewer && isFromCustomer(item)) newest = item;
    }
    return newest;
}

/**
 * Notes what is on screen after a draw or a scroll. `isSideEffect` means that the conversation has
 * moved although the agent did not scroll, as it does after a reply.
 */
export function noteScreen(position, { isSideEffect = false } = {}) {
    const one = talk(view.id);
    if (!one.hasHistory || position.isOpening || document.hidden) return;
    const item = newestFromCustomer(one);
    const isNew = item && item.ordinal !== view.newest?.ordinal;
    if (isNew) view.newest = { ordinal: item.ordinal, seenAt: Infinity };
    const { newest } = view;
    if (item && newest.seenAt === Infinity) {
        const isExpected = newest.isBelow ? !isSideEffect : view.drawnAt === null || view.isWarned
            || Date.parse(item.at) <= Date.parse(view.announcedAt);
        if (!position.hasReached(item.ordinal)) newest.isBelow = true;
        else newest.seenAt = isExpected ? -Infinity : performance.now() + TIME_TO_NOTICE;
    }
    view.drawnAt ??= performance.now();
    if (!one.isLoading) view.isWarned = false;
}

/** When the history of the open conversation was first drawn, or null. */
export const drawnAt = (id) => (view?.id === id ? view.drawnAt : null);

/**
 * Why the open session must not be ended now: 'notLoaded', 'unseen' or null. The caller warns the
 * agent. A history that has failed to load objects only once, because it may never load.
 */
export function objectionTo(id) {
    if (view?.id !== id) return null;
    if (view.drawnAt === null) {
        const hasFailed = Boolean(talk(id).problem);
        if (hasFailed && view.isWarned) return null;
        view.isWarned = hasFailed;
        return 'notLoaded';
    }
    if (view.newest?.seenAt > performance.now()) return 'unseen';
    if (view.newest) view.newest.isChecked = true;
    return null;
}

/**
 * Shows the message of which the agent has just been warned, and counts it as seen. If the page
 * does not have that message yet, the history must be loading.
 */
export function showNewest(id) {
    if (view?.id !== id) return;
    dispatchEvent(new CustomEvent('shownewest'));
    if (view.newest && !view.newest.isChecked) view.newest.seenAt = -Infinity;
    else view.isWarned = true;
}
