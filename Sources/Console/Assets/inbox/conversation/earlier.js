// What the customer and the desk said in sessions before this one: shown above it, to read alone.

import { t } from '../../lib/i18n.js';
import { historyPage } from '../../state/load.js';
import { changed, session, talk } from '../../state/store.js';
import { timelineRows } from './timeline.js';
import { alertsAbout } from '../../state/alerts.js';

const PAGE = 50;

/** The session whose history comes next, going back, and from where; null: there is none. */
function nextOf(one, each) {
    if (one.hasNoEarlier) return null;
    const oldest = one.earlier?.[0];
    if (!oldest) return each?.previous ? { id: each.previous, before: null } : null;
    if (oldest.next) return { id: oldest.id, before: oldest.next };
    return oldest.previous ? { id: oldest.previous, before: null } : null;
}

/** Whether there is more to be loaded. */
export const hasEarlier = (one, each) => Boolean(nextOf(one, each));

/** Brings the end of the session before, once, when the whole of this one is shown. */
export function showEarlier(one, each) {
    if (one.earlier || !one.isLoaded || one.next || one.isGone || !each?.previous) return;
    one.earlier = [];
    loadEarlier(one.id);
}

/** Loads one page further back. */
export async function loadEarlier(id) {
    const one = talk(id);
    const wanted = nextOf(one, session(id));
    if (!wanted || one.isReadingBack) return;
    const alert = alertsAbout(id);
    one.isReadingBack = true;
    changed();
    try {
        const query = new URLSearchParams({ limit: PAGE, from: id });
        if (wanted.before) query.set('before', wanted.before);
        const page = await historyPage(wanted.id, query);
        if (!one.hasNoEarlier) absorb(one, wanted.id, page);
    } catch (problem) {
        // The earlier session was deleted after this one was loaded.
        if (problem.code === 'not_found') one.hasNoEarlier = true;
        else alert(problem, t('talk.earlierFailed'));
    } finally {
        one.isReadingBack = false;
        changed();
    }
}

function absorb(one, id, { items, next, previous }) {
    one.earlier ??= [];
    let part = one.earlier.find((each) => each.id === id);
    if (!part) {
        part = { id, items: new Map() };
        one.earlier.unshift(part);
    }
    Object.assign(part, { next, previous });
    for (const item of items) part.items.set(String(item.ordinal), { item, index: 0 });
}

/** The rows of earlier sessions, oldest first, each with a line where the next one begins. */
export function earlierRows(one, names) {
    // A session that only held a profile has no history.
    return (one.earlier ?? []).filter((part) => part.items.size).flatMap((part) => [
        ...timelineRows(part, names).map((row) => (
            { ...row, key: `${part.id} ${row.key}`, from: one.id })),
        { key: `end ${part.id}`, stamp: part.id, divider: t('talk.sessionEnd', { id: part.id }) },
    ]);
}
