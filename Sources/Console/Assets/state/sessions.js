// Brings the lists of sessions, page by page.

import { get } from '../lib/api.js';
import { LISTS, absorbSession, beginList, changed, manages, state } from './store.js';

/** Pages without a session that one sees, after which the agent is asked whether to go on. */
const EMPTY_PAGES = 20;

/** The lists that need attention: their numbers are shown beside every other. */
export const counted = () => (manages() ? ['mine', 'waiting', 'alerted'] : ['mine', 'waiting']);

/** Narrows the lists to a project; an empty id is all of them. */
export function chooseProject(id) {
    state.project = id;
    localStorage.setItem('project', id);
    for (const name of LISTS.filter((each) => each !== 'mine')) {
        // The others are read when they are shown.
        if (counted().includes(name)) loadList(name);
        else beginList(name);
    }
    changed();
}

/** Gives what does `work`, never twice at once: once more where it is asked for meanwhile. */
export function inTurn(work) {
    let isUnderWay = false;
    let isWanted = false;
    return async () => {
        isWanted = true;
        if (isUnderWay) return;
        isUnderWay = true;
        try {
            while (isWanted) {
                isWanted = false;
                await work();
            }
        } finally {
            isUnderWay = false;
        }
    };
}

/**
 * Loads a list's first page, or its next; gives the log index of the answer. A first page begins
 * the list anew, whatever is on its way: it may be of a project that is no more the chosen one.
 */
export async function loadList(name, { more = false } = {}) {
    const list = more ? state.lists[name] : beginList(name);
    if (list.isLoading) return NaN;
    list.isLoading = true;
    list.problem = null;
    changed();
    try {
        let cursor = more ? list.next : null;
        let first = Infinity;
        let [pages, found] = [0, 0];
        do {
            const query = new URLSearchParams({ list: name });
            if (name !== 'mine' && state.project) query.set('project', state.project);
            if (cursor) query.set('cursor', cursor);
            const { data, index } = await get(`/sessions?${query}`);
            if (state.lists[name] !== list) return NaN;
            first = Math.min(first, Number(data.index ?? index));
            for (const each of data.items) absorbSession(each, Number(data.index ?? index));
            cursor = data.next;
            pages += 1;
            found += data.items.length;
            // One's own sessions are counted, so all of them are wanted; there are few. Of the
            // others one may see none on a page, and some on the next.
        } while (cursor && (name === 'mine' || (!found && pages < EMPTY_PAGES)));
        list.next = cursor;
        list.isLoaded = true;
        return first;
    } catch (problem) {
        list.problem = problem;
        return NaN;
    } finally {
        list.isLoading = false;
        changed();
    }
}
