// Reordering of list rows by dragging a handle, or with the arrow keys on it.

/** Dragging this close to the window's edge scrolls the list, in pixels. */
const EDGE = 90;

/** Moves a row by one place. Its neighbour moves instead, so the row keeps focus and capture. */
export function step(row, direction) {
    const other = direction < 0 ? row.previousElementSibling : row.nextElementSibling;
    if (other) row[direction < 0 ? 'after' : 'before'](other);
    return Boolean(other);
}

function middle(row) {
    const box = row?.getBoundingClientRect();
    return box ? box.top + box.height / 2 : NaN;
}

/** Lets `handle` move `row`, and calls `moved` after each move. */
export function reorderable(row, handle, moved) {
    handle.addEventListener('keydown', (event) => {
        const direction = { ArrowUp: -1, ArrowDown: 1 }[event.key];
        if (!direction) return;
        event.preventDefault();
        if (step(row, direction)) moved();
        row.scrollIntoView({ block: 'nearest' });
    });
    handle.addEventListener('pointerdown', (event) => {
        if (event.button !== 0) return;
        handle.setPointerCapture(event.pointerId);
        row.classList.add('ps-dragged');
    });
    handle.addEventListener('pointermove', ({ pointerId, clientY }) => {
        if (!handle.hasPointerCapture(pointerId)) return;
        let isMoved = false;
        while (clientY < middle(row.previousElementSibling)) isMoved = step(row, -1);
        while (clientY > middle(row.nextElementSibling)) isMoved = step(row, 1);
        if (isMoved) moved();
        if (clientY < EDGE) row.previousElementSibling?.scrollIntoView({ block: 'nearest' });
        if (clientY > innerHeight - EDGE) {
            row.nextElementSibling?.scrollIntoView({ block: 'nearest' });
        }
    });
    handle.addEventListener('lostpointercapture', () => row.classList.remove('ps-dragged'));
}
