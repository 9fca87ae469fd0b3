// Keyboard shortcuts. A key without a modifier never changes a session.

import { t } from '../lib/i18n.js';
import { offeredLists } from './list.js';
import { queued } from '../lib/modules.js';
import { inform } from '../lib/notice.js';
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
    else run = moveCommand(event, desk) || bareCommand(event, desk);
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
    const showList = () => go(`#/${state.route.area}`);
    const search = () => {
        // In a narrow window, the open session hides the list.
        if (!desk.list.node.checkVisibility()) showList();
        desk.list.focusSearch();
    };
    return {
        j: step(1), k: step(-1), r: desk.write, i: desk.togglePanel, s: search, u: showList,
        n: state.route.id && desk.writeNote, '/': showKeys,
    }[key] ?? tabCommand(key, desk);
}

function fieldCommand({ key, target }, { list }) {
    const isEmptySearch = target.matches('.finding input') && !target.value;
    const isLeaving = key === 'Escape' || (key === 'ArrowDown' && isEmptySearch);
    return isLeaving && !target.matches('select') && (() => {
        target.blur();
        list.moveFocus(0);
    });
}

/** Space and Enter keep their meaning on a button or link. */
const isNoteKey = (event) => isPrintable(event) || event.key === 'Backspace'
    || ([' ', 'Enter'].includes(event.key) && !event.target.matches('a, button, summary'));

/** Returns the focus to the note field. While there is none, the key goes into the note's draft. */
function noteCommand(event, desk) {
    desk.writeNote();
    const field = document.activeElement.closest('textarea');
    const { key, ctrlKey, metaKey, shiftKey } = event;
    if (key === 'Enter' && (ctrlKey || metaKey)) {
        const save = new KeyboardEvent('keydown', { key, ctrlKey, metaKey, shiftKey });
        return () => (field ? field.dispatchEvent(save) : inform(t('notes.notSaved')));
    }
    if (field) return null;
    const one = talk(state.route.id);
    if (key === 'Backspace') return () => { one.about = one.about.replace(/.$/su, ''); };
    return () => { one.about += { Enter: '\n', Dead: '' }[key] ?? key; };
}

/** J and K move in the list. */
function moveCommand(event, { list }) {
    const distance = choice('shortcuts') === 'yes' && { j: 1, k: -1 }[event.key];
    const isInList = !state.route.id || event.target.closest('.rows');
    return distance && isInList && isPrintable(event) && (() => list.moveFocus(distance));
}

/** A key outside the fields. The browser types it into one that gets the focus here. */
function bareCommand(event, desk) {
    const { key, target } = event;
    if (desk.isWritingNote() && isNoteKey(event)) return noteCommand(event, desk);
    if (!isPrintable(event)) return null;
    if (state.route.id) {
        if (state.isSearching && target.closest('.list')) desk.list.focusSearch(true);
        else desk.write();
        return null;
    }
    return choice('shortcuts') === 'yes'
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
