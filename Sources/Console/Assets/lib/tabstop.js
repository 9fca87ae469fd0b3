// Makes a long list one Tab stop. The arrow keys move between its rows, and Tab visits only the
// controls of the row that has the focus.

const CONTROLS = 'a[href], button, summary, select, audio, video, pre';
/** These use the arrow keys themselves. */
const OWN_ARROWS = 'select, audio, video';

/**
 * @param {HTMLElement} region The Tab stop.
 * @param {string} rows The selector of its rows, which have `tabindex="-1"`.
 */
export function makeOneTabStop(region, rows) {
    /** @param {EventTarget | null} target */
    const rowOf = (target) => (target instanceof Element ? target.closest(rows) : null);

    /** @param {Node | null} part @param {EventTarget | null} focused */
    function update(part, focused) {
        if (!(part instanceof Element)) return;
        for (const each of [part, ...part.querySelectorAll(CONTROLS)]) {
            if (!each.matches(CONTROLS) || !rowOf(each) || each === rowOf(each)) continue;
            each.setAttribute('tabindex', rowOf(each) === rowOf(focused) ? '0' : '-1');
        }
    }

    new MutationObserver((changes) => {
        for (const { addedNodes } of changes) {
            for (const node of addedNodes) update(node, document.activeElement);
        }
    }).observe(region, { childList: true, subtree: true });
    region.addEventListener('focusin', ({ target }) => update(rowOf(target), target));
    region.addEventListener('focusout', (left) => update(rowOf(left.target), left.relatedTarget));
    region.addEventListener('keydown', (event) => {
        const step = { ArrowUp: -1, ArrowDown: 1 }[event.key];
        const isModified = event.altKey || event.ctrlKey || event.metaKey || event.shiftKey;
        if (!step || isModified || document.activeElement?.matches(OWN_ARROWS)) return;
        event.preventDefault();
        const [all, from] = [[...region.querySelectorAll(rows)], rowOf(event.target)];
        const { bottom } = region.getBoundingClientRect();
        const next = from ? all[all.indexOf(from) + step]
            : all.reverse().find((row) => row.getBoundingClientRect().top < bottom);
        if (next instanceof HTMLElement) next.focus();
    });
}
