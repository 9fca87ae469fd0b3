// The ways in which the focus gets into the composer. Each needs an action of the agent.

import { isInField, isPrintable, leaveField } from '../lib/dom.js';
import { t } from '../lib/i18n.js';
import { inform } from '../lib/notice.js';
import { state, unsentIn, workOn } from './store.js';
import { chooseMode } from './composer/changes.js';

/** A result within this many milliseconds is part of the agent's action. Any other is late. */
const PROMPT = 1_000;
const STORED = 'writingFor';
const FIELDS = 'input, textarea, select, label, .composer';

/** Counts what the agent has typed, and their moves to a field. */
let inputs = 0;

export function countInput() {
    inputs += 1;
}

for (const type of ['beforeinput', 'input', 'compositionstart']) {
    addEventListener(type, countInput, true);
}
addEventListener('keydown', (event) => {
    if (isPrintable(event) || event.key === 'Tab') countInput();
}, true);
// A disabled field reports no click, and a key that presses a button reports no pointer.
for (const type of ['pointerdown', 'click']) {
    addEventListener(type, ({ target }) => {
        if (!(target instanceof Element)) return;
        // A form that is being saved gets the presses on its fields.
        if (target.closest(FIELDS) || target.matches('.submitting')) countInput();
    }, true);
}

/** Whether the agent's last input was a finger or a pen. */
let isTouching = false;
addEventListener('pointerdown', (event) => { isTouching = event.pointerType !== 'mouse'; }, true);
addEventListener('keydown', () => { isTouching = false; }, true);

/** Whether a field may get the focus unasked. After a tap, a keyboard would cover the screen. */
export const mayOfferField = () => !isTouching && !matchMedia('(pointer: coarse)').matches;

/** Call this in the handler of an action, and ask the result when the response has arrived. */
export function beginAction() {
    const [before, id, startedAt] = [inputs, state.route.id, performance.now()];
    const isAwaited = () => inputs === before && id === state.route.id;
    return {
        /** Whether the agent has done nothing since, so that a session or a dialog may open. */
        isAwaited,
        /** Whether the result may also move the focus into the composer. */
        isPrompt: () => isAwaited() && performance.now() - startedAt <= PROMPT,
    };
}

/**
 * Focuses the open session's composer, after switching it to `mode` if one is given. If that field
 * is not there, no field gets the next keys.
 * @param {import('./composer/changes.js').Mode} [mode]
 */
export function compose(mode) {
    if (!state.route.id) return;
    countInput();
    if (mode) workOn(state.route.id).apply(chooseMode, mode);
    if (!document.activeElement?.closest('.composer')) leaveField();
    dispatchEvent(new CustomEvent('compose'));
}

/** Focuses the composer, unless another field is in use or a keyboard would cover the screen. */
export function offerComposer() {
    if (!isInField() && mayOfferField()) compose();
}

/**
 * Shows an address at once. Setting `location.hash` would leave the next key to the old view.
 * @param {string} address
 */
export function go(address) {
    if (location.hash === address) return;
    history.pushState(null, '', address);
    dispatchEvent(new HashChangeEvent('hashchange'));
}

/**
 * Opens a session that the agent has chosen.
 * @param {string} address
 */
export function openSession(address) {
    leaveField();
    go(address);
    offerComposer();
}

/**
 * The dialog that the agent is waiting for, with the session for which it was requested.
 * @type {{ id: string | null } | null}
 */
let awaited = null;

export const isDialogLoading = () => awaited?.id === state.route.id;

/**
 * Opens a dialog once its code or data has loaded. Meanwhile no field has the focus, so none gets
 * the keys that are meant for the dialog.
 * @template Loaded
 * @param {Promise<Loaded>} loading
 * @param {(loaded: Loaded) => unknown} open
 */
export async function openWhenLoaded(loading, open) {
    countInput();
    const [action, before] = [beginAction(), document.activeElement];
    leaveField();
    const request = { id: state.route.id };
    awaited = request;
    const loaded = await Promise.resolve(loading).finally(() => {
        if (awaited === request) awaited = null;
    });
    if (document.querySelector('dialog[open]')) return;
    if (!action.isAwaited()) {
        inform(t('action.lateDialog.title'), { detail: t('action.lateDialog.text') });
        return;
    }
    // The dialog returns the focus to this element when it closes.
    if (before instanceof HTMLElement) before.focus({ preventScroll: true });
    open(loaded);
    if (!document.querySelector('dialog[open]')) leaveField();
}

/** Who would get the text of the open session's composer. */
function recipient() {
    const { mode, isPrivate } = unsentIn(state.route.id);
    return `${state.route.id} ${mode} ${isPrivate}`;
}

/** For whom the agent is writing in the composer; empty if they are not. */
export const writingFor = () => (
    document.activeElement?.matches('.composer :is(textarea, rich-text:not(.blank))')
        ? recipient() : '');

/**
 * Returns the focus to the composer after a reload or a move, if it has the same recipient.
 * @param {string | null} [before]
 */
export function resumeWriting(before = sessionStorage.getItem(STORED)) {
    sessionStorage.removeItem(STORED);
    if (before === recipient() && inputs === 0) offerComposer();
}

addEventListener('pagehide', () => sessionStorage.setItem(STORED, writingFor()));
