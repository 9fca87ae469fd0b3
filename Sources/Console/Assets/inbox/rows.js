// The scrolling part of the session list. Only the rows near the viewport have elements.

import { h, set } from '../lib/dom.js';
import { t } from '../lib/i18n.js';
import { HeldOrder } from './heldorder.js';
import { fillRow, rowModel } from './row.js';
import { LISTS, orderOf, session, shownCount, state, unansweredCount } from '../state/store.js';

/** Heights in pixels, as in desk.css. */
const ROW = 72;
const HEADING = 28;
/** Rows drawn above and below the viewport. */
const OVERSCAN = 8;
/** A pointer that has rested for this many milliseconds no longer holds the order. */
const LONGEST_REST = 30_000;
const MODIFIERS = ['Shift', 'Control', 'Meta', 'Alt'];

const currentView = () => `${state.route.area} ${state.project}`;

/** The positions of a list's rows and headings. */
function layoutOf(area) {
    const count = shownCount(area);
    const split = area === 'mine' ? unansweredCount() : 0;
    const headings = area !== 'mine' ? [] : [
        split > 0 && { key: 'list.group.unanswered', at: 0 },
        split < count && { key: 'list.group.answered', at: split },
    ].filter(Boolean);
    return arranged(area, count, headings, orderOf(area));
}

/** The same while the pointer holds the order. */
function heldLayoutOf({ area, count, headings, order }) {
    order.update(orderOf(area).sessions.slice(0, shownCount(area)));
    const { length } = order.sessions;
    const later = area === 'mine' && length > count ? [{ key: 'list.group.new', at: count }] : [];
    return arranged(area, length, [...headings, ...later], order);
}

function arranged(area, count, headings, order) {
    return {
        area, count, headings, order,
        height: count * ROW + headings.length * HEADING,
        topOf: (at) => at * ROW + headings.filter((each) => each.at <= at).length * HEADING,
    };
}

/** Builds the rows above `foot`. `redraw` requests a call of `draw` after scrolling or resizing. */
export function openRows(foot, redraw) {
    const list = h('ul.rows', { 'aria-label': t('list.sessions'), onkeydown: keyed });
    const node = h('div.scroll', { tabindex: '-1' }, list, foot);
    /** The drawn rows by session ID, and the headings by key. */
    let drawn = new Map();
    let layout = null;
    let total = 0;
    /** The first visible session, which keeps its place while sessions above it come and go. */
    let anchor = null;
    // Measured in events, so that drawing never forces a layout.
    let scrollTop = 0;
    let viewport = innerHeight;
    /** While the pointer is on the list: the layout that it found, with a `HeldOrder`. */
    let held = null;
    let restTimer = null;

    node.addEventListener('pointermove', hold);
    node.addEventListener('pointerdown', hold);
    node.addEventListener('pointerleave', release);
    node.addEventListener('scroll', () => {
        scrollTop = node.scrollTop;
        redraw();
    }, { passive: true });
    new ResizeObserver(() => {
        if (!node.clientHeight) return;
        [viewport, scrollTop] = [node.clientHeight, node.scrollTop];
        redraw();
    }).observe(node);

    /** Keeps each row in its place, so that a click opens the session at which the agent aimed. */
    function hold() {
        clearTimeout(restTimer);
        restTimer = setTimeout(release, LONGEST_REST);
        if (held || !state.me || !LISTS.includes(state.route.area)) return;
        draw();
        if (!layout.count) return;
        held = { ...layout, order: new HeldOrder(), view: currentView() };
        layout = heldLayoutOf(held);
        addEventListener('keydown', releaseOnKey, true);
    }

    function releaseOnKey({ key }) {
        if (!MODIFIERS.includes(key)) release();
    }

    function release() {
        if (!held) return;
        held = null;
        removeEventListener('keydown', releaseOnKey, true);
        redraw();
    }

    const focusedID = () => (
        list.contains(document.activeElement) ? document.activeElement.dataset.id : undefined);

    function positionOf(id) {
        const at = layout.order.indexOf(session(id));
        return at < layout.count ? at : -1;
    }

    function scrollTo(top) {
        node.scrollTop = top;
        scrollTop = node.scrollTop;
    }

    function measure() {
        const before = layout;
        const view = currentView();
        if (held?.view !== view) release();
        layout = held ? heldLayoutOf(held) : layoutOf(state.route.area);
        if (layout.height !== before?.height) list.style.height = `${layout.height}px`;
        if (before && view !== anchor?.view) scrollTo(0);
        else if (anchor?.session && scrollTop > 0) {
            const shift = layout.topOf(layout.order.placeOf(anchor.session)) - anchor.top;
            if (shift) scrollTo(node.scrollTop + shift);
        }
        const at = Math.max(0, Math.min(Math.floor(scrollTop / ROW), layout.count - 1));
        anchor = { view, at, session: layout.order.sessions[at], top: layout.topOf(at) };
    }

    /** Draws the current list, of `count` sessions in all. Returns whether its end is near. */
    function draw(count = total) {
        total = count;
        measure();
        const first = Math.max(0, anchor.at - OVERSCAN);
        const end = Math.min(layout.count, anchor.at + Math.ceil(viewport / ROW) + OVERSCAN);
        const positions = new Set(Array.from({ length: end - first }, (_, at) => first + at));
        // The focused row stays however far it is from the viewport. If its session has left the
        // list, the row that took its place gets the focus.
        const id = focusedID();
        let focused = id ? positionOf(id) : -1;
        if (id && focused < 0) focused = Math.min(drawn.get(id).at, layout.count - 1);
        if (focused >= 0) positions.add(focused);
        const stop = [focused, positionOf(state.route.id), anchor.at]
            .find((at) => positions.has(at));
        const next = new Map();
        for (const at of [...positions].sort((a, b) => a - b)) {
            const heading = layout.headings.find((each) => each.at === at);
            if (heading) next.set(heading.key, drawHeading(heading));
            const each = layout.order.sessions[at];
            if (each) next.set(each.id, drawRow(at, at === stop));
        }
        arrange(next);
        if (id) (linkAt(focused) ?? node).focus({ preventScroll: true });
        return end === layout.count;
    }

    const linkAt = (at) => drawn.get(layout.order.sessions[at]?.id)?.link;

    function place(entry, top) {
        if (entry.top !== top) entry.item.style.top = `${top}px`;
        entry.top = top;
        return entry;
    }

    function drawHeading({ key, at }) {
        const entry = drawn.get(key) ?? { item: h('li.group', h('h2', t(key))) };
        return place(entry, layout.topOf(at) - HEADING);
    }

    function drawRow(at, isTabStop) {
        const each = layout.order.sessions[at];
        let entry = drawn.get(each.id);
        if (!entry) {
            const link = h('a', { 'data-id': each.id });
            entry = { item: h('li', link), link, model: {} };
        }
        const model = rowModel(each, layout.area);
        if (Object.keys(model).some((name) => model[name] !== entry.model[name])) {
            fillRow(entry.link, model);
        }
        const size = Math.max(total, shownCount(layout.area));
        if (entry.at !== at || entry.size !== size) {
            set(entry.item, { 'aria-posinset': at + 1, 'aria-setsize': size });
        }
        if (entry.isTabStop !== isTabStop) entry.link.tabIndex = isTabStop ? 0 : -1;
        return place(Object.assign(entry, { model, at, size, isTabStop }), layout.topOf(at));
    }

    /** Puts the elements in reading order and moves as few as it can. */
    function arrange(next) {
        for (const [key, { item }] of drawn) if (!next.has(key)) item.remove();
        let cursor = list.firstChild;
        for (const { item } of next.values()) {
            // The row at the cursor has moved down, and is put in its place later.
            if (item === cursor?.nextSibling) cursor = item;
            if (item === cursor) cursor = cursor.nextSibling;
            else list.insertBefore(item, cursor);
        }
        drawn = next;
    }

    function reveal(at) {
        const top = layout.topOf(at);
        if (top - HEADING < scrollTop) scrollTo(top - HEADING);
        else if (top + ROW > scrollTop + viewport) scrollTo(top + ROW - viewport);
        draw();
    }

    function focusAt(wanted) {
        if (!layout.count) return;
        const at = Math.max(0, Math.min(layout.count - 1, wanted));
        reveal(at);
        linkAt(at)?.focus({ preventScroll: true });
        redraw();
    }

    /** Moves the focus by some rows, or into the list if it is elsewhere. */
    function moveFocus(distance) {
        draw();
        const from = positionOf(focusedID());
        const open = positionOf(state.route.id);
        if (from >= 0) focusAt(from + distance);
        else focusAt(open >= 0 ? open : anchor.at);
    }

    function keyed(event) {
        if (event.altKey || event.ctrlKey || event.metaKey) return;
        const page = Math.max(1, Math.floor(viewport / ROW) - 1);
        const distance = {
            ArrowDown: 1, ArrowUp: -1, PageDown: page, PageUp: -page,
            End: Infinity, Home: -Infinity,
        }[event.key];
        if (!distance) return;
        event.preventDefault();
        moveFocus(distance);
    }

    return {
        node, draw, moveFocus,
        isHeld: () => held?.view === currentView(),
        /** The order in which the rows are shown. It can have gaps. */
        order: () => layout.order,
        /** Scrolls to the open session, if the list has it. */
        revealOpen() {
            const at = positionOf(state.route.id);
            if (at >= 0) reveal(at);
        },
    };
}
