// Recognises a press of the pointer that was aimed at a field or a dialog, but cannot reach it. The
// composer then loses the focus, so that it does not get the text that follows.

import { leaveField } from '../lib/dom.js';
import { countInput } from '../state/focus.js';

/** An agent may still aim at a place for this many milliseconds after a redraw has changed it. */
const REACTION = 3_000;
const CARDS_WITH_FIELDS = '.panel .card:has(input, textarea, select)';
const LOADING = '[aria-busy="true"]';
const OFF = ':disabled, [aria-disabled="true"]';

/**
 * Where the panel has lately shown fields, by position.
 * @type {Map<string, { box: DOMRect, at: number }>}
 */
const places = new Map();
/**
 * The button that the agent's last input has pressed.
 * @type {Element | null}
 */
let lastButton = null;
let isElsewhere = false;

/** Whether the agent's last input was such a press. */
export const isAimedElsewhere = () => isElsewhere;

/** Call this before the panel is drawn, which can move, replace or remove its fields. */
export function noteFieldPlaces() {
    const at = performance.now();
    for (const [key, place] of places) if (at - place.at > REACTION) places.delete(key);
    for (const card of document.querySelectorAll(CARDS_WITH_FIELDS)) {
        const box = card.getBoundingClientRect();
        places.set(`${box.x} ${box.y} ${box.height}`, { box, at });
    }
}

/** @param {PointerEvent} press */
function isAtFields({ clientX: x, clientY: y }) {
    noteFieldPlaces();
    return [...places.values()].some(
        ({ box }) => x >= box.left && x < box.right && y >= box.top && y < box.bottom);
}

addEventListener('pointerdown', (press) => {
    const { target } = press;
    if (!(target instanceof Element)) return;
    const button = target.closest('button');
    // A repeated click means what the first one meant, although that may have disabled the button.
    if (!button || button !== lastButton) {
        isElsewhere = !target.closest('.composer, dialog')
            && (Boolean(target.closest(`${OFF}, ${LOADING}`)) || isAtFields(press));
    }
    lastButton = button;
    if (!isElsewhere) return;
    countInput();
    if (document.activeElement?.closest('.composer')) leaveField();
}, true);

addEventListener('keydown', () => { [isElsewhere, lastButton] = [false, null]; }, true);
