// Keyboard shortcuts. A key without a modifier never changes a session.

import { offeredLists } from './list.js';
import { queued } from '../lib/modules.js';
import { LISTS, session, state, talk } from '../state/store.js';
import { choice } from '../lib/theme.js';

/** On Apple keyboards Option alone types letters and accents, so shortcuts also need Control. */
const IS_APPLE = /Mac|iPhone|iPad/.test(navigator.platform);
const ACTIONS = {
    c: 'claim', t: 'transfer', b: 'give-back', e: 'complete', o: 'reopen', z: 'snooze', w: 'wake',
    m: 'record-outcome',
};
const PUNCTUATION = { Slash: '/', ArrowDown: 'j', ArrowUp: 'k' };
const FIELDS = 'input, textarea, rich-text, select';

/** The label of a shortcut, such as "Alt+E". */
const shortcutLabel = (key) => `${IS_APPLE ? 'Ctrl+Option' : 'Alt'}+${key.toUpperCase()}`;

/** The key that is pressed with Alt. Keys that type no Latin letter go by their position. */
function altKeyOf(event) {
    if (!event.altKey || event.ctrlKey !== IS_APPLE || event.metaKey) return null;
    if (event.shiftKey) return event.key === '/' ? '/' : null;
    if (/^[a-z/]$/i.test(event.key)) return event.key.toLowerCase();
    return PUNCTUATION[event.code] ?? /^(?:Key|Digit)(.)$/.exec(event.code)?.[1].toLowerCase();
}

/** Handles a keydown on the desk, whose commands are listed in `desk.js`. */
export function pressed(event, desk) {
    if (event.defaultPrevented || event.target.closest('dialog, :popover-open')) return;
    const isTyping = event.target.matches(FIELDS) && event.target.checkVisibility();
    const key = altKeyOf(event);
    let run = null;
    if (key) run = altCommand(key, desk, event.repeat);
    else if (isTyping) run = fieldCommand(event, desk);
    else if (desk.isAwaitingNote()) run = earlyNoteCommand(event);
    else if (isPrintable(event)) run = bareCommand(event, desk);
    if (!run) return;
    event.preventDefault();
    run();
}

function isPrintable(event) {
    const isShortcut = event.metaKey || (event.ctrlKey && !event.getModifierState('AltGraph'));
    return !isShortcut && (event.key === 'Dead' || /^\S$/u.test(event.key));
}

function altCommand(key, desk, isRepeat) {
    const open = session(state.route.id);
    if (ACTIONS[key] && open) return () => isRepeat || desk.act(open, ACTIONS[key]);
    const step = (distance) => () => {
        const id = desk.list.neighbour(distance);
        if (!id) return;
        go(`#/${state.route.area}/${id}`);
        desk.write();
    };
    return {
        j: step(1), k: step(-1), r: desk.write, i: desk.togglePanel, s: desk.list.focusSearch,
        u: () => go(`#/${state.route.area}`),
        n: state.route.id && desk.writeNote, '/': showKeys,
    }[key] ?? tabCommand(key, desk);
}

function fieldCommand({ key, target }, { list }) {
    const isLeaving = key === 'Escape' || (key === 'ArrowDown' && target.matches('.finding input'));
    return isLeaving && !target.matches('select') && (() => {
        target.blur();
        list.moveFocus(0);
    });
}

/** Keeps what is typed while the note field is still loading. */
function earlyNoteCommand(event) {
    const one = talk(state.route.id);
    if (event.key === 'Backspace') return () => { one.about = one.about.replace(/.$/su, ''); };
    const typed = { Enter: '\n', ' ': ' ', Dead: '' }[event.key]
        ?? (isPrintable(event) && event.key);
    return typed && (() => { one.about += typed; });
}

function bareCommand({ key, target }, desk) {
    const isEnabled = choice('shortcuts') === 'yes';
    const distance = isEnabled && { j: 1, k: -1 }[key];
    if (distance && (!state.route.id || target.closest('.rows'))) {
        return () => desk.list.moveFocus(distance);
    }
    if (state.route.id) {
        // The browser types the character into the field that has the focus after this handler.
        desk.write();
        return null;
    }
    return isEnabled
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

/** Shows an address at once. Setting `location.hash` would leave the next key to the old view. */
function go(address) {
    if (location.hash === address) return;
    history.pushState(null, '', address);
    dispatchEvent(new HashChangeEvent('hashchange'));
}

/** Opens the list of shortcuts. */
export async function showKeys() {
    (await queued(() => import('./shortcuts.js'))).showShortcuts(shortcutLabel);
}
