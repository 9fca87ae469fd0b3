// The left column: the search box, the tabs with their counts, and the sessions.

import { countOf, refreshCounts } from '../state/counts.js';
import { deferred } from '../state/deferred.js';
import { h, icon, iconButton, reconcile } from '../lib/dom.js';
import { number } from '../lib/format.js';
import { locale, t } from '../lib/i18n.js';
import { queued } from '../lib/modules.js';
import { alertNotLoaded, inform, loadingNote, trouble } from '../lib/notice.js';
import { openRows } from './rows.js';
import { loadList, loadRestOfMine } from '../state/sessions.js';
import {
    BY_WAIT, hasBot, hasTargets, isEditedLate, listChanged, listed, LISTS, manages, newsOf, orderOf,
    seesAll, session, shownCount, state, unansweredCount, unsentIn, waitOf,
} from '../state/store.js';
import { countInput, openSession } from '../state/focus.js';

const ICONS = {
    mine: 'inbox', waiting: 'clock', completed: 'check', all: 'list', alerted: 'warn',
    snoozed: 'snooze', bot: 'bot', undelivered: 'warn',
};
/** The lists whose tab has a row of its own. */
const WIDE = ['alerted', 'snoozed', 'bot', 'undelivered'];
/** The lists whose sessions need nobody at the moment. */
const QUIET = ['snoozed', 'bot'];
/** From this number on, the counts of Completed and All are abbreviated. */
const LONG_COUNT = 10_000;
/** UTF-16 units, so that the text stays within the API's 200 bytes. */
const SEARCH_LENGTH = 66;

/** The lists that have a tab for this agent. */
export function offeredLists() {
    const { area } = state.route;
    const isOffered = {
        all: seesAll(), alerted: manages() && (area === 'alerted' || countOf('alerted') > 0),
        snoozed: area === 'snoozed' || countOf('snoozed') > 0,
        bot: area === 'bot' || hasBot(state.project),
        undelivered: area === 'undelivered' || countOf('undelivered') > 0,
    };
    return LISTS.filter((name) => isOffered[name] ?? true);
}

/** Builds the column. */
export function openList() {
    const tabs = h('nav.tabs', { 'aria-label': t('list.tabs'), onclick: clearSearch });
    const input = h('input', {
        type: 'search', maxlength: SEARCH_LENGTH, autocomplete: 'off',
        placeholder: t('search.placeholder'), 'aria-label': t('search.label'),
        oninput: () => withSearch(() => search.update()), onkeydown: clearOnEscape,
    });
    const filters = iconButton('tools', t('search.filters'),
        () => withSearch(() => search.toggleFilters()), { 'aria-expanded': 'false' });
    const select = iconButton('select', t('list.select'),
        () => withSelection(() => selection.toggle()), { 'aria-pressed': 'false' });
    const heading = h('h1.unseen', t('list.sessions'));
    const foot = h('div.foot');
    const rows = openRows(foot, redraw);
    const node = h('section.list', { 'aria-label': t('list.sessions'), onclick: clicked }, heading,
        h('div.finding', { role: 'search' }, h('label.filter', icon('search'), input), filters,
            select),
        tabs, rows.node);
    let search = null;
    let selection = null;
    state.selection = null;
    rows.node.addEventListener('keydown', (event) => {
        const { id } = event.target.dataset;
        if (event.key !== ' ' || !id || !manages()) return;
        event.preventDefault();
        withSelection(() => selection.pick(id, event.shiftKey));
    });
    let frame = null;
    let tabNames = [];
    /** The open session as it was last seen in the list, to go on from there when it has left. */
    let lastOpen = null;
    /** The start of the open session's first wait since it was opened: { id, since }, or null. */
    let firstWait = null;
    /** The open session's ID, and the time of its last message when it was opened. */
    let atOpening = null;

    async function withSearch(use) {
        const loaded = await queued(() => import('./search.js')).catch(() => null);
        if (!loaded) return inform(t('search.unavailable'), { detail: t('list.reloadHint') });
        if (!search) {
            search = loaded.openSearch({ input, toggle: filters, onChanged: draw });
            node.append(search.node);
        }
        use();
    }

    function clearSearch() {
        // The text may have been typed while the search was still loading.
        input.value = '';
        search?.clear();
    }

    /** Handled here, so that it also works while the search is loading. */
    function clearOnEscape(event) {
        if (event.key !== 'Escape' || !input.value) return;
        event.preventDefault();
        clearSearch();
    }

    async function withSelection(use) {
        const loaded = await queued(() => import('./bulk/selection.js')).catch(alertNotLoaded);
        if (!loaded) return;
        if (!selection) {
            selection = loaded.openSelection(rows.node, select, rows.order);
            tabs.after(selection.node);
        }
        clearSearch();
        use();
        draw();
    }

    function clicked(event) {
        const link = event.target.closest('a.session, a.result');
        if (!link || event.ctrlKey || event.metaKey || event.shiftKey) return;
        event.preventDefault();
        openSession(link.hash);
    }

    /** Draws once in the next frame, however many changes arrive until then. */
    function redraw() {
        frame ??= requestAnimationFrame(draw);
    }

    function draw() {
        cancelAnimationFrame(frame);
        frame = null;
        const { area, id } = state.route;
        if (!state.me || !node.isConnected || !LISTS.includes(area)) return;
        const list = state.lists[area];
        refreshCounts();
        // A tab with a row of its own would move the sessions under the pointer.
        if (!rows.isHeld()) tabNames = [...offeredLists(), ...mentionCount() ? ['mentions'] : []];
        reconcile(tabs, tabNames.map(tabModel), tab);
        if (select.hidden === manages()) select.hidden = !manages();
        const isSearching = Boolean(search?.draw());
        if (rows.node.hidden !== isSearching) rows.node.hidden = isSearching;
        if (isSearching) state.selection = null;
        if (state.isSearching !== isSearching) listChanged();
        state.isSearching = isSearching;
        selection?.draw();
        const total = countOf(area) ?? 0;
        const isNearEnd = rows.draw(total) && !isSearching;
        if (orderOf(area).indexOf(session(id)) >= 0) lastOpen = session(id);
        if (atOpening?.id !== id) atOpening = session(id) && { id, at: lastMessageAt(id) };
        if (firstWait?.id !== id) firstWait = null;
        if (lastOpen?.id === id && waitOf(lastOpen)) firstWait ??= { id, since: waitOf(lastOpen) };
        const isWanted = !list.isLoaded || (list.next && (isNearEnd || area === 'alerted'));
        if (isWanted && !list.isLoading && !list.problem) loadMore(area);
        reconcile(foot, [footModel(area, total)], footer);
    }

    return {
        node, redraw, clearSearch, moveFocus: rows.moveFocus,
        routed() {
            // An open session has the page's heading.
            heading.hidden = Boolean(state.route.id);
            draw();
            rows.revealOpen();
        },
        focusSearch() {
            countInput();
            input.focus();
            input.select();
        },
        /**
         * The ID of the session after (1) or before (-1) the open one. After an answer, and at the
         * end of the list, the next session is the one with the longest wait.
         */
        neighbour(distance) {
            const { area, id } = state.route;
            const order = orderOf(area);
            let at = order.indexOf(session(id));
            const isFollowedUp = at >= 0 && atOpening?.id === id && !waitOf(session(id))
                && atOpening.at !== lastMessageAt(id);
            // The customer may have written again since the answer, which starts another wait.
            const isAnswered = at < 0 || isFollowedUp || unsentIn(id).replies.length > 0
                || (firstWait?.id === id && firstWait.since !== waitOf(session(id)));
            const isLast = at === shownCount(area) - 1 && !waitOf(session(id) ?? {});
            const longest = distance > 0 && (isAnswered || isLast) && longestWait(area, id);
            if (longest) return longest;
            if (at >= 0) at += distance;
            else at = id && lastOpen?.id === id
                ? order.placeOf(lastOpen) + Math.min(0, distance) : 0;
            return order.sessions[Math.max(0, Math.min(shownCount(area) - 1, at))]?.id;
        },
    };
}

const lastMessageAt = (id) => session(id).lastMessage?.at;

/** The ID of the session that has waited longest for a reply, except one; for lists by wait. */
export function longestWait(area, except) {
    if (!BY_WAIT.includes(area)) return undefined;
    const first = orderOf(area).sessions.find(({ id }) => id !== except && !deferred(id));
    return first && waitOf(first) ? first.id : undefined;
}

/** The list of alerts also has missed reply targets. */
function textOf(name) {
    return name === 'alerted' && hasTargets() ? 'overdue' : name;
}

async function loadMore(area) {
    await loadList(area, { more: state.lists[area].isLoaded });
    if (area === 'mine' && !state.lists.mine.problem) loadRestOfMine();
}

const hasUnreadLateEdit = (each) => isEditedLate(each) && state.seen.get(each.id) !== newsOf(each);

const mentionCount = () => state.me.agent.mentions?.length ?? 0;

function tabModel(name) {
    if (name === 'mentions') return { key: name, stamp: mentionCount(), count: mentionCount() };
    // Before feature level 8, an edit did not reopen a completed session. Only this count shows it.
    const edits = name === 'completed' ? listed(name).filter(hasUnreadLateEdit).length : 0;
    const isHere = name === state.route.area;
    // The bot's sessions are kept current only while their list is shown.
    const count = name === 'bot' && !isHere ? 0 : edits || countOf(name);
    const isArchive = !edits && (name === 'completed' || name === 'all');
    // The tab of undelivered replies is a warning as a whole.
    const isCalling = name === 'mine' ? unansweredCount() > 0
        : !isArchive && !QUIET.includes(name) && name !== 'undelivered';
    const stamp = `${count} ${isCalling} ${isHere} ${textOf(name)}`;
    return { key: name, stamp, count, isArchive, isCalling, isHere };
}

function mentionsButton(count) {
    return h('button.wide', {
        type: 'button', 'aria-haspopup': 'dialog',
        onclick: () => queued(() => import('./mentions.js'))
            .then(({ showMentions }) => showMentions(), alertNotLoaded),
    }, icon('at'), h('span', t('list.mentions')), h('span.count.calling', number(count)));
}

function tab({ key, count, isArchive, isCalling, isHere }) {
    if (key === 'mentions') return mentionsButton(count);
    const isWide = WIDE.includes(key);
    const isLong = isArchive && count >= LONG_COUNT;
    const text = isLong ? count.toLocaleString(locale, { notation: 'compact' }) : number(count);
    return h(isWide ? `a.wide.${key}` : 'a',
        { href: `#/${key}`, 'aria-current': isHere ? 'page' : null },
        isWide && icon(ICONS[key]), h('span', t(`list.tab.${textOf(key)}`)),
        count > 0 && h(isCalling ? 'span.count.calling' : 'span.count',
            { title: isLong && number(count) }, text));
}

function footModel(area, total) {
    const { isLoaded, next, problem } = state.lists[area];
    const shown = shownCount(area);
    const stamp = [area, isLoaded, problem?.title, next ? [shown, total] : shown > 0].join();
    return { key: 'foot', stamp, area, isLoaded, next, problem, shown, total };
}

function footer({ area, isLoaded, next, problem, shown, total }) {
    if (problem) return trouble(problem, () => loadMore(area));
    if (!isLoaded) return loadingNote();
    if (next) {
        return h('p.quiet', total > shown
            ? t('list.loadingMore', { shown, total }) : t('common.loading'));
    }
    if (shown) return h('div');
    return h('div.empty', icon(ICONS[area]),
        h('p.title', t(`list.empty.${textOf(area)}`)), h('p', t(`list.emptyHint.${textOf(area)}`)));
}
