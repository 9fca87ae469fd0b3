// Brings the lists of sessions, page by page.

import { get } from '../lib/api.js';
import {
    LISTS, absorbSession, beginList, changed, keyAfterPage, listChanged, manages, state,
} from './store.js';

/** The first page is small so that rows appear early; the others have the API's largest size. */
const FIRST_PAGE = 50;
const NEXT_PAGE = 200;

/** The lists that are loaded even while hidden, to tell new sessions and alerts from known ones. */
export const watched = () => [
    'mine', manages() && 'alerted', state.counts.items?.some((each) => each.snoozed) && 'snoozed',
].filter(Boolean);

/** Narrows the lists to a project; an empty id is all of them. */
export function chooseProject(id) {
    state.project = id;
    localStorage.setItem('project', id);
    for (const name of LISTS.filter((each) => each !== 'mine')) {
        // The others are read when they are shown.
        if (watched().includes(name)) loadList(name);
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
    listChanged();
    try {
        const query = new URLSearchParams({
            [name === 'bot' ? 'state' : 'list']: name, limit: more ? NEXT_PAGE : FIRST_PAGE,
        });
        if (name !== 'mine' && state.project) query.set('project', state.project);
        if (more && list.next) query.set('cursor', list.next);
        const { data } = await get(`/sessions?${query}`);
        if (state.lists[name] !== list) return NaN;
        for (const each of data.items) absorbSession(each, Number(data.index));
        list.next = data.next;
        if (!data.next) list.end = null;
        else if (data.items.length) list.end = keyAfterPage(name, data.items.at(-1));
        list.isLoaded = true;
        return Number(data.index);
    } catch (problem) {
        list.problem = problem;
        return NaN;
    } finally {
        list.isLoading = false;
        listChanged();
    }
}

/** Loads the remaining pages of the agent's own sessions, which the console sorts differently. */
export async function loadRestOfMine() {
    const list = state.lists.mine;
    while (state.lists.mine === list && list.next) {
        if (Number.isNaN(await loadList('mine', { more: true }))) return;
    }
}
