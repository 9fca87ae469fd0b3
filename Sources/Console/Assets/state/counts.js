// The length of each session list, including the sessions that are not loaded.

import { get } from '../lib/api.js';
import { inTurn } from './sessions.js';
import { listChanged, listed, state } from './store.js';

/** The shortest time between two requests for the counts, in milliseconds. */
const PAUSE = 2_000;

/** The number of sessions in a list, within the chosen project; null while it is unknown. */
export function countOf(name) {
    const list = state.lists[name];
    if (list.isLoaded && !list.next) return listed(name).length;
    return state.counts.items?.reduce((sum, each) => (
        !state.project || each.project === state.project ? sum + (each[name] ?? 0) : sum
    ), 0) ?? null;
}

/** Reads the counts. Returns their log index, or NaN after a failure. */
export async function loadCounts() {
    const { counts } = state;
    try {
        const { data } = await get('/session-counts');
        const index = Number(data.index);
        if (index >= counts.index) Object.assign(counts, { items: data.items, index });
        return index;
    } catch {
        // Outdated counts make `refreshCounts` try again.
        counts.outdatedAt = Math.max(counts.outdatedAt, counts.index + 1);
        return NaN;
    } finally {
        listChanged();
    }
}

const isDue = () => state.link === 'live' && state.counts.outdatedAt > state.counts.index;

const reload = inTurn(async () => {
    if (!isDue()) return;
    await loadCounts();
    await new Promise((done) => { setTimeout(done, PAUSE); });
});

/** Reads the counts again if a session has entered or left a list since the last time. */
export function refreshCounts() {
    if (isDue()) reload();
}
