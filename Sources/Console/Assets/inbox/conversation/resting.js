// Where the focus rests after the pointer was used on a conversation: in its composer, and never on
// a button, which the next space would press. `aim.js` decides when the composer must not have it.

import { isInField } from '../../lib/dom.js';
import { mayOfferField } from '../../state/focus.js';
import { isAimedElsewhere } from '../aim.js';

const CONTROLS = 'a, button, summary, audio, video';
/** The buttons of the top bar and the banners, such as the switch Available. */
const AROUND_DESK = 'body:has(.desk) button:not(.desk *, dialog *)';
/** These need the focus themselves. */
const KEEPING = 'input, textarea, rich-text, select, label, [popover], [popovertarget]';
/** A browser reports no click on these, or not on all of their parts. */
const WITHOUT_CLICK = ':disabled, audio, video';

let focusComposer = () => {};
/**
 * The place of the last click in the text, from which a click with Shift selects.
 * @type {[Node, number] | null}
 */
let anchor = null;

/** @param {() => void} focus Focuses the open session's composer, if it has a field to offer. */
export function restFocusWith(focus) {
    focusComposer = focus;
}

/** Moves the focus off a control that the pointer has just used. */
export function restFocus() {
    if (isInField()) return;
    const panel = document.activeElement?.closest('.panel');
    const isCovered = panel && getComputedStyle(panel).position === 'fixed';
    if (mayOfferField() && !isCovered && !isAimedElsewhere()) focusComposer();
    const left = document.activeElement;
    if (!(left instanceof HTMLElement) || !left.matches(CONTROLS)) return;
    // A row must keep the focus, because that shows its buttons on a touch screen.
    const holder = left.parentElement?.closest('[data-row], .panel');
    if (holder instanceof HTMLElement) holder.focus({ preventScroll: true });
    else left.blur();
}

function restUnlessSelected() {
    const selection = getSelection();
    if (selection && !selection.isCollapsed) return;
    anchor = selection?.anchorNode ? [selection.anchorNode, selection.anchorOffset] : null;
    restFocus();
}

/** @type {(event: Event, selector: string) => boolean} */
const isOn = ({ target }, selector) => target instanceof Element
    && Boolean(target.closest(selector));

// This runs before the control's handler, so a dialog that it opens returns the focus to the
// composer. A click by keyboard has no `detail`.
addEventListener('click', (event) => {
    if (!event.detail || isOn(event, KEEPING)) return;
    if (isOn(event, `:is(.talk, .panel) :is(${CONTROLS}), ${AROUND_DESK}`)) restFocus();
    else if (isOn(event, '.talk, .panel')) {
        restUnlessSelected();
        // A click into a selection clears it only afterwards.
        if (!getSelection()?.isCollapsed) setTimeout(restUnlessSelected);
    }
}, true);

addEventListener('pointerup', (event) => {
    if (isOn(event, `:is(.talk, .panel) :is(${WITHOUT_CLICK})`)) restFocus();
}, true);

addEventListener('mousedown', (event) => {
    const isExtending = event.shiftKey && isInField() && isOn(event, '.talk .log');
    if (isExtending && anchor?.[0].isConnected) getSelection()?.collapse(...anchor);
}, true);

/** Whether the list of a `select` was opened with the pointer. */
let isPicking = false;
addEventListener('pointerdown', (event) => { isPicking ||= isOn(event, '.talk select'); }, true);
addEventListener('keydown', () => { isPicking = false; }, true);
addEventListener('change', (event) => {
    if (isPicking && isOn(event, '.talk select')) restFocus();
}, true);
