// The formatting commands: their buttons, and the shortcuts of Telegram Desktop.

import { h, icon, set } from '../../lib/dom.js';

const IS_APPLE = /Mac|iPhone|iPad/.test(navigator.platform);

/** A command is an entity type or `clear`. Its keys are pressed with Ctrl, or Cmd on a Mac. */
const COMMANDS = [
    { type: 'bold', name: 'Bold', keys: ['B'] },
    { type: 'italic', name: 'Italic', keys: ['I'] },
    { type: 'underline', name: 'Underline', keys: ['U'] },
    { type: 'strikethrough', name: 'Strikethrough', keys: ['Shift+X'] },
    { type: 'spoiler', name: 'Spoiler', keys: ['Shift+P'] },
    { type: 'text_link', name: 'Link', keys: ['K'], icon: 'link' },
    { type: 'code', name: 'Monospace', keys: ['Shift+M'] },
    { type: 'pre', name: 'Code block', keys: [] },
    { type: 'blockquote', name: 'Quote', keys: ['Shift+.'] },
    // Most browsers reserve Telegram's Ctrl+Shift+N for a private window.
    { type: 'clear', name: 'Clear formatting', keys: ['\\', 'Shift+N'] },
];
const PUNCTUATION = { Period: '.', Backslash: '\\' };

const label = (key) => `${IS_APPLE ? 'Cmd' : 'Ctrl'}+${key}`;

/** [shortcut, name] pairs for the keyboard help. */
export const SHORTCUTS = COMMANDS.filter(({ keys }) => keys.length)
    .map(({ keys, name }) => [label(keys[0]), name]);

/** The keys pressed with Ctrl or Cmd, such as "Shift+X". Non-Latin layouts go by key position. */
export function shortcutOf(event) {
    if (event.altKey || !(IS_APPLE ? event.metaKey : event.ctrlKey)) return null;
    const key = /^[a-z\\]$/i.test(event.key) ? event.key.toUpperCase()
        : PUNCTUATION[event.code] ?? event.code.replace(/^Key/, '');
    return event.shiftKey ? `Shift+${key}` : key;
}

/** The command of a shortcut, if there is one. */
export const commandOf = (shortcut) => COMMANDS.find(({ keys }) => keys.includes(shortcut))?.type;

/** Builds the toolbar, which is one tab stop. `draw` takes the types to show as pressed. */
export function openToolbar(run) {
    const buttons = COMMANDS.map(({ type, name, keys, icon: picture }, at) => h('button.bare', {
        type: 'button', 'aria-label': name, tabindex: at ? '-1' : '0',
        title: keys.length ? `${name} (${label(keys[0])})` : name,
        'aria-keyshortcuts': keys.length ? `${IS_APPLE ? 'Meta' : 'Control'}+${keys[0]}` : null,
        // The text field keeps the focus, so its selection and a phone's keyboard stay visible.
        onmousedown: (event) => event.preventDefault(),
        onclick: () => run(type),
    }, icon(picture ?? type)));

    function moveFocus(event) {
        const at = buttons.indexOf(event.target);
        const to = { ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: -1 }[event.key];
        if (to === undefined) return;
        event.preventDefault();
        const next = buttons.at(to % buttons.length);
        for (const each of buttons) each.tabIndex = each === next ? 0 : -1;
        next.focus();
    }

    return {
        node: h('div.formats', {
            role: 'toolbar', 'aria-label': 'Formatting', onkeydown: moveFocus,
        }, buttons),
        draw(pressed) {
            for (const [at, { type }] of COMMANDS.entries()) {
                if (type === 'clear') continue;
                set(buttons[at], { 'aria-pressed': String(pressed.includes(type)) });
            }
        },
    };
}
