// Selecting several sessions in a list, and the bar with the actions for them.

import { completeAll, tagAll, transferAll } from './dialogs.js';
import { h, iconButton, loadStyles, setText } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';
import {
    isWritable, listChanged, listed, orderOf, session, shownCount, state,
} from '../../state/store.js';

await Promise.all([loadTexts('bulk'), loadStyles('/assets/inbox/bulk/bulk.css')]);

/** The most sessions that can be selected. */
const LIMIT = 100;

const viewNow = () => `${state.route.area} ${state.project}`;

/**
 * Builds the bar for the list's `rows` element and its `toggle` button. `state.selection` holds
 * each selected session as it was when it was selected, so that later changes are detected.
 * Returns { node, draw, toggle, pick }.
 */
export function openSelection(rows, toggle, shownOrder) {
    let view = null;
    /** The session at which a range starts. */
    let anchor = null;
    let isLimited = false;
    const count = h('p', { role: 'status' });
    const all = h('button.quiet', { type: 'button', onclick: pickAll });
    const actions = [
        [t('action.name.transfer'), transferAll], [t('bulk.tag'), tagAll],
        [t('action.name.complete'), completeAll],
    ].map(([name, open]) => h('button', {
        type: 'button', onclick: () => open([...state.selection.values()], finished),
    }, name));
    const node = h('div.bulk', { role: 'group', 'aria-label': t('bulk.label'), onkeydown: keyed },
        h('div', count, all, iconButton('close', t('bulk.stop'), leave)),
        h('div.bulk-actions', actions));

    rows.addEventListener('keydown', keyed);
    rows.addEventListener('click', (event) => {
        const id = event.target.closest('a.session')?.dataset.id;
        if (!state.selection || !id) return;
        event.preventDefault();
        event.stopPropagation();
        pick(id, event.shiftKey);
    });

    function keyed(event) {
        if (!state.selection) return;
        if (event.key === 'Escape') leave();
        else if (event.key === 'a' && (event.ctrlKey || event.metaKey)) pickAll();
        else return;
        event.preventDefault();
    }

    function start() {
        state.selection = new Map();
        [view, anchor, isLimited] = [viewNow(), null, false];
        listChanged();
    }

    function stop() {
        state.selection = null;
        listChanged();
    }

    function leave() {
        if (node.contains(document.activeElement)) toggle.focus();
        stop();
    }

    function add(sessions) {
        const { selection } = state;
        const added = sessions.filter((each) => each && !selection.has(each.id));
        isLimited = selection.size + added.length > LIMIT;
        for (const each of added.slice(0, LIMIT - selection.size)) selection.set(each.id, each);
        listChanged();
    }

    /** Selects or deselects a session, or selects those from the last one up to it. */
    function pick(id, isRange) {
        if (!state.selection) start();
        const order = shownOrder();
        const [from, to] = [anchor, id].map((each) => order.indexOf(session(each)));
        anchor = id;
        if (isRange && from >= 0 && to >= 0) {
            add(order.sessions.slice(Math.min(from, to), Math.max(from, to) + 1));
        } else add(state.selection.delete(id) ? [] : [session(id)]);
    }

    function pickAll() {
        const { area } = state.route;
        if (hasAll()) start();
        else add(listed(area).slice(0, shownCount(area)));
    }

    function hasAll() {
        const { area } = state.route;
        const { selection } = state;
        return selection.size >= LIMIT || (selection.size > 0
            && listed(area).slice(0, shownCount(area)).every(({ id }) => selection.has(id)));
    }

    /** Keeps the sessions selected for which an action failed, as they are now. */
    function finished(failed) {
        if (!state.selection) return;
        const order = orderOf(state.route.area);
        const left = failed.map(({ id }) => session(id)).filter((each) => order.indexOf(each) >= 0);
        if (!left.length) return stop();
        start();
        add(left);
    }

    function draw() {
        if (view !== viewNow()) state.selection = null;
        const { selection } = state;
        node.hidden = !selection;
        toggle.ariaPressed = String(Boolean(selection));
        if (!selection) return;
        setText(count, isLimited
            ? t('bulk.limit', { count: LIMIT }) : t('bulk.selected', { count: selection.size }));
        setText(all, t(hasAll() ? 'bulk.none' : 'bulk.all'));
        for (const button of actions) button.disabled = !selection.size || !isWritable();
    }

    return { node, draw, pick, toggle: () => (state.selection ? stop() : start()) };
}
