// Keeps a conversation's scroll position steady when its content or its size changes. The browser's
// own scroll anchoring is turned off, because Safari has none.

/** Within this many pixels of the end, the view follows new content. */
const AT_END = 4;
/** The number of visible rows that are remembered, in case the first ones are removed. */
const ANCHORS = 3;

/**
 * Manages `scroll`, which contains the list `log`. A row that can hold the position has a
 * `data-row` key. `onMoved` is called after a scroll or a change of size.
 */
export function openScroller(scroll, log, onMoved) {
    let isAtEnd = true;
    let lastTop = 0;
    /** The fraction of a pixel that the last correction could not scroll. */
    let remainder = 0;
    /** Visible rows, with their distance from the start of the content: [{ key, node, top }]. */
    let anchors = [];

    const lastPosition = () => scroll.scrollHeight - scroll.clientHeight;
    const topOf = (node) => node.getBoundingClientRect().top
        - scroll.getBoundingClientRect().top + scroll.scrollTop;
    // A message loses its sender's name when an older one of the same group is loaded.
    const anchorTop = (node) => topOf(node.querySelector('.bubble') ?? node);

    /** The first rows that begin in view, or else the row that fills it. */
    function visibleRows() {
        const rows = log.children;
        let [low, high] = [0, rows.length];
        while (low < high) {
            const middle = (low + high) >> 1;
            if (topOf(rows[middle]) < scroll.scrollTop) low = middle + 1;
            else high = middle;
        }
        const bottom = scroll.scrollTop + scroll.clientHeight;
        if (low > 0 && !(rows[low] && topOf(rows[low]) < bottom)) low -= 1;
        const found = [];
        for (let node = rows[low]; node && found.length < ANCHORS; node = node.nextSibling) {
            if (node.dataset.row) found.push(node);
        }
        return found;
    }

    /** How far the remembered rows have moved within the content. */
    function drift() {
        for (const { key, node, top } of anchors) {
            const now = node.isConnected ? node
                : log.querySelector(`[data-row="${CSS.escape(key)}"]`);
            if (now) return anchorTop(now) - top;
        }
        return 0;
    }

    function moveTo(top) {
        // Setting the position would interrupt a smooth scroll.
        if (Math.abs(top - scroll.scrollTop) >= 1) scroll.scrollTop = top;
        [lastTop, remainder] = [scroll.scrollTop, 0];
        isAtEnd = lastPosition() - lastTop <= AT_END;
        anchors = visibleRows()
            .map((node) => ({ key: node.dataset.row, node, top: anchorTop(node) }));
    }

    /** Undoes the effect of layout changes, and keeps the `distance` that the agent scrolled. */
    function restore(distance) {
        if (isAtEnd && distance > -1) return moveTo(lastPosition());
        const wanted = lastTop + (distance || remainder) + drift();
        moveTo(wanted);
        if (Math.abs(wanted - lastTop) < 1) remainder = wanted - lastTop;
    }

    function settle() {
        const end = lastPosition();
        // The browser itself scrolls up when the content gets shorter or the view taller.
        const isClamped = lastTop > end && scroll.scrollTop >= end - 1;
        restore(isClamped ? 0 : scroll.scrollTop - lastTop);
    }

    function moved() {
        settle();
        onMoved();
    }

    scroll.addEventListener('scroll', moved, { passive: true });
    const sizes = new ResizeObserver(moved);
    for (const node of [scroll, ...scroll.children]) sizes.observe(node);

    return {
        isAtEnd: () => isAtEnd,
        distanceToEnd: () => lastPosition() - scroll.scrollTop,
        /** Whether the end of an element is in view or above it. */
        hasReached: (node) => node.getBoundingClientRect().bottom
            <= scroll.getBoundingClientRect().bottom + AT_END,
        toEnd: () => moveTo(lastPosition()),
        /** Runs a function that changes the page, without moving what the agent reads. */
        keep(change) {
            settle();
            change();
            restore(0);
        },
        /** Shows a row `margin` pixels below the top, or else in the middle if it fits. */
        show(node, margin = Math.max(8, (scroll.clientHeight - node.offsetHeight) / 2)) {
            moveTo(topOf(node) - margin);
        },
    };
}
