// The formatting commands: their buttons, and the shortcuts of Telegram Desktop.

import { h, icon, set } from '../dom.js';
import { t } from '../i18n.js';

const IS_APPLE = /Mac|iPhone|iPad/.test(navigator.platform);

/** A command is an entity type, `clear` or `emoji`. Its keys go with Ctrl, or Cmd on a Mac. */
const COMMANDS = [
    { type: 'bold', keys: ['B'] },
    { type: 'italic', keys: ['I'] },
    { type: 'underline', keys: ['U'] },
    { type: 'strikethrough', keys: ['Shift+X'] },
    { type: 'spoiler', keys: ['Shift+P'] },
    { type: 'text_link', keys: ['K'], icon: 'link' },
    { type: 'code', keys: ['Shift+M'] },
    { type: 'pre', keys: [] },
    { type: 'blockquote', keys: ['Shift+.'] },
    // Most browsers reserve Telegram's Ctrl+Shift+N for a private window.
    { type: 'clear', keys: ['\\', 'Shift+N'] },
    { type: 'emoji', keys: ['E'] },
];
const PUNCTUATION = { Period: '.', Backslash: '\\' };

const nameOf = (type) => t(`editor.style.${type}`);
export const keyLabel = (key) => `${IS_APPLE ? 'Cmd' : 'Ctrl'}+${key}`;

/** [shortcut, name] pairs for the keyboard help. */
export const SHORTCUTS = COMMANDS.filter(({ keys }) => keys.length)
    .map(({ keys, type }) => [keyLabel(keys[0]), nameOf(type)]);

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
    const buttons = COMMANDS.map(({ type, keys, icon: picture }, at) => h('button.bare', {
        type: 'button', 'aria-label': nameOf(type), tabindex: at ? '-1' : '0',
        title: keys.length ? `${nameOf(type)} (${keyLabel(keys[0])})` : nameOf(type),
        'aria-keyshortcuts': keys.length ? `${IS_APPLE ? 'Meta' : 'Control'}+${keys[0]}` : null,
        'aria-haspopup': type === 'emoji' && 'dialog',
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
            role: 'toolbar', 'aria-label': t('editor.toolbar'), onkeydown: moveFocus,
        }, buttons),
        draw(pressed) {
            for (const [at, { type }] of COMMANDS.entries()) {
                if (type === 'clear' || type === 'emoji') continue;
                set(buttons[at], { 'aria-pressed': String(pressed.includes(type)) });
            }
        },
    };
}
