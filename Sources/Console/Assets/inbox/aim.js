// Recognises a press of the pointer that was aimed at a control, but cannot reach it. The composer
// then loses the focus, so that it does not get the text that follows.

import { leaveField } from '../lib/dom.js';
import { countInput, isDialogLoading } from '../state/focus.js';

/** An agent may still aim at a place for this many milliseconds after its fields have gone. */
const REACTION = 3_000;
/** A resting pointer can drift by this many pixels. */
const DRIFT = 4;
const FIELDS = 'input, textarea, rich-text, select';
const CONTROLS = `a, button, summary, label, ${FIELDS}`;
/** A panel with a part that is loading is about to change its layout. */
const NOT_READY = ':disabled, [aria-disabled="true"], .panel[aria-busy="true"], '
    + '.panel:has([aria-busy="true"])';

/**
 * Where the page has lately shown fields: the panel's cards by position, and the last dialog.
 * @type {Map<string, { box: DOMRect, at: number }>}
 */
const places = new Map();
/**
 * Where the pointer last came to rest, and whether it found a control there.
 * @type {{ x: number, y: number, wasOnControl: boolean } | null}
 */
let rest = null;
/**
 * The button that the agent's last input has pressed.
 * @type {Element | null}
 */
let lastButton = null;
let isElsewhere = false;

/** Whether the agent's next keys are meant for something other than the composer. */
export const isAimedElsewhere = () => isElsewhere || isDialogLoading();

/** Call this before the panel is drawn, which can move, replace or remove its fields. */
export function noteFieldPlaces() {
    const at = performance.now();
    // Only the agent closes a panel that has a session.
    const isClosed = document.querySelector('.panel:not([hidden])')?.clientWidth === 0;
    for (const [key, place] of places) {
        if (at - place.at > REACTION || (isClosed && key !== 'dialog')) places.delete(key);
    }
    for (const card of document.querySelectorAll(`.panel .card:has(${FIELDS})`)) {
        const box = card.getBoundingClientRect();
        places.set(`${box.x} ${box.y} ${box.height}`, { box, at });
    }
}

/** @type {(event: Event, selector: string) => Element | null} */
const within = ({ target }, selector) => (
    target instanceof Element ? target.closest(selector) : null);

/** @param {PointerEvent} event */
const isAtRest = ({ x, y }) => rest !== null && Math.hypot(x - rest.x, y - rest.y) <= DRIFT;

/** @param {PointerEvent} press */
function misses(press) {
    if (within(press, '.composer, dialog')) return false;
    const hasMovedAway = isAtRest(press) && rest?.wasOnControl && !within(press, CONTROLS);
    if (hasMovedAway || within(press, NOT_READY)) return true;
    noteFieldPlaces();
    return [...places.values()].some(({ box }) => press.x >= box.left && press.x < box.right
        && press.y >= box.top && press.y < box.bottom);
}

addEventListener('pointermove', (event) => {
    if (isAtRest(event)) return;
    rest = { x: event.x, y: event.y, wasOnControl: Boolean(within(event, CONTROLS)) };
}, true);

addEventListener('pointerdown', (press) => {
    const button = within(press, 'button');
    // A repeated click means what the first one meant, although that may have disabled the button.
    if (!button || button !== lastButton) isElsewhere = misses(press);
    [lastButton, rest] = [button, null];
    if (!isElsewhere) return;
    countInput();
    if (document.activeElement?.closest('.composer')) leaveField();
}, true);

addEventListener('keydown', () => {
    [isElsewhere, lastButton] = [false, null];
    places.delete('dialog');
}, true);

// A dialog that is being saved closes at a moment that the agent cannot foresee.
addEventListener('submit', (event) => {
    const dialog = within(event, `dialog:has(${FIELDS})`);
    const box = dialog?.getBoundingClientRect();
    const note = () => box && places.set('dialog', { box, at: performance.now() });
    dialog?.addEventListener('close', note);
}, true);
