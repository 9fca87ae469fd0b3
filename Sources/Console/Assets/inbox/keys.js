// Keyboard shortcuts. A key without a modifier never changes a session.

import { offeredLists } from './list.js';
import { queued } from '../lib/modules.js';
import { LISTS, session, state } from '../state/store.js';
import { choice } from '../lib/theme.js';
import { isPrintable, leaveField } from '../lib/dom.js';
import { compose, go } from '../state/focus.js';

/** On Apple keyboards Option alone types letters and accents, so shortcuts also need Control. */
const IS_APPLE = /Mac|iPhone|iPad/.test(navigator.platform);
const ACTIONS = {
    c: 'claim', t: 'transfer', b: 'give-back', e: 'complete', o: 'reopen', z: 'snooze', w: 'wake',
    m: 'record-outcome', x: 'mark-unread',
};
const PUNCTUATION = { Slash: '/', ArrowDown: 'j', ArrowUp: 'k' };
const FIELDS = 'input, textarea, rich-text, select';

/** The label of a shortcut, such as "Alt+E". */
export const shortcutLabel = (key) => `${IS_APPLE ? 'Ctrl+Option' : 'Alt'}+${key.toUpperCase()}`;

/** The key that is pressed with Alt. Keys that type no Latin letter go by their position. */
function altKeyOf(event) {
    if (!event.altKey || event.ctrlKey !== IS_APPLE || event.metaKey) return null;
    if (event.shiftKey) return event.key === '/' ? '/' : null;
    if (/^[a-z/]$/i.test(event.key)) return event.key.toLowerCase();
    return PUNCTUATION[event.code] ?? /^(?:Key|Digit)(.)$/.exec(event.code)?.[1].toLowerCase();
}

/** Handles a keydown on the desk, whose commands are listed in `desk.js`. */
export function pressed(event, desk) {
    const key = altKeyOf(event);
    const popover = event.target.closest(':popover-open');
    const hasDialog = document.querySelector('dialog[open]');
    if (event.defaultPrevented || (!key && (popover || hasDialog))) return;
    const isTyping = event.target.matches(FIELDS) && event.target.checkVisibility();
    let run = null;
    if (key) run = altCommand(key, desk, event.repeat);
    else if (isTyping) run = fieldCommand(event, desk);
    else run = bareCommand(event, desk);
    if (!run) return;
    event.preventDefault();
    popover?.hidePopover();
    if (!hasDialog) return run();
    // The keys that follow a shortcut are not for the dialog, and after Alt+N not for Reply.
    leaveField();
    document.activeElement.blur();
    if (key === 'n') run();
}

function altCommand(key, desk, isRepeat) {
    const open = session(state.route.id);
    if (ACTIONS[key] && open) return () => isRepeat || desk.act(open, ACTIONS[key]);
    // The session is still loading, so no dialog opens for the keys that follow.
    if (ACTIONS[key] && state.route.id) return leaveField;
    const step = (distance) => () => {
        const id = desk.list.neighbour(distance);
        if (!id) return;
        go(`#/${state.route.area}/${id}`);
        compose();
    };
    const showList = () => go(`#/${state.route.area}`);
    const search = () => {
        // In a narrow window, the open session hides the list.
        if (!desk.list.node.checkVisibility()) showList();
        desk.list.focusSearch();
    };
    return {
        j: step(1), k: step(-1), i: desk.togglePanel, s: search, u: showList,
        r: () => compose('reply'), n: () => compose('note'), '/': showKeys,
        g: () => document.querySelector('.suggestion .use')?.click(),
    }[key] ?? tabCommand(key, desk);
}

/** Escape only leaves a field. In the list, the rest of a text could open another session. */
function fieldCommand({ key, target }, { list }) {
    if (key === 'Escape') return !target.matches('select') && leaveField;
    const isEmptySearch = target.matches('.finding input') && !target.value;
    return key === 'ArrowDown' && isEmptySearch && (() => list.moveFocus(0));
}

/** Single keys work only while no session is open, so stray text cannot run them. */
function bareCommand(event, desk) {
    const { key } = event;
    if (!state.route.id && key === 'ArrowDown') return () => desk.list.moveFocus(0);
    return !state.route.id && isPrintable(event) && choice('shortcuts') === 'yes'
        && ({ '/': desk.list.focusSearch, '?': showKeys }[key] ?? tabCommand(key, desk));
}

function tabCommand(key, { list }) {
    const name = LISTS[Number(key) - 1];
    return offeredLists().includes(name) && (() => {
        list.clearSearch();
        go(`#/${name}`);
        // In the search box, the next key would start another search.
        const focused = document.activeElement;
        if (!focused.matches('.finding input')) return;
        focused.blur();
        list.moveFocus(0);
    });
}

/** Opens the list of shortcuts. */
export async function showKeys() {
    (await queued(() => import('./shortcuts.js'))).showShortcuts(shortcutLabel);
}
