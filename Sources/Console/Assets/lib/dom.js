// Elements, keyed rows and icons. Text only ever enters the page as text nodes.

import { firstCharacters } from './text.js';
import { guarded, placeholder } from './placeholder.js';

const PROPERTIES = new Set(['value', 'checked', 'disabled', 'selected', 'htmlFor']);

/** An element: h('button.primary', { onclick }, 'Save'); objects are attributes. */
export function h(spec, ...parts) {
    const [tag, ...classes] = spec.split('.');
    const node = document.createElement(tag);
    if (classes.length) node.className = classes.join(' ');
    put(node, parts);
    return node;
}

function put(node, part) {
    if (part === null || part === undefined || part === false) return;
    if (Array.isArray(part)) part.forEach((each) => put(node, each));
    else if (part instanceof Node) node.append(part);
    else if (typeof part === 'object') set(node, part);
    else node.append(String(part));
}

/** Sets or removes attributes. A function, such as `onclick`, is added as an event listener. */
export function set(node, attributes) {
    for (const [name, value] of Object.entries(attributes)) {
        if (typeof value === 'function') node.addEventListener(name.slice(2), value);
        else if (PROPERTIES.has(name)) node[name] = value;
        else if (value === null || value === undefined || value === false) {
            node.removeAttribute(name);
        } else node.setAttribute(name, value === true ? '' : value);
    }
    return node;
}

/** Sets an element's text if it differs: in Chromium, replacing a node ends the undo step. */
export function setText(node, text) {
    if (node.textContent !== text) node.textContent = text;
}

/** Whether a text field has the focus. */
export const isInField = () => document.activeElement.matches('input, textarea, rich-text');

/** Takes the focus from a text field. Browsers also type at a selection that stays behind. */
export function leaveField() {
    if (!isInField()) return;
    document.activeElement.blur();
    getSelection().removeAllRanges();
}

/** Whether a key types a visible character. */
export function isPrintable(event) {
    const isShortcut = event.metaKey
        || ((event.ctrlKey || event.altKey) && !event.getModifierState('AltGraph'));
    return !isShortcut && (event.key === 'Dead' || /^\S$/u.test(event.key));
}

const kept = new WeakMap();

/** How long a pressed control is kept without a click, in milliseconds. */
const LONGEST_PRESS = 1_000;
/** The link or button under a pressed pointer. Replacing it would lose the click. */
let pressed = null;
let pressTimer = null;
/** The calls of `reconcile` to repeat after the press, by parent. */
const postponed = new Map();

function notePress(control, duration) {
    pressed = control;
    clearTimeout(pressTimer);
    pressTimer = setTimeout(() => {
        pressed = null;
        const calls = [...postponed];
        postponed.clear();
        for (const [parent, repeat] of calls) if (parent.isConnected) repeat();
    }, duration);
}

addEventListener('pointerdown',
    ({ target }) => notePress(target.closest?.('a, button') ?? null, LONGEST_PRESS), true);
addEventListener('click', () => notePress(null, 0), true);

/**
 * Makes the children of `parent` be `rows`, in order. A row is { key, stamp, ... }; its element is
 * made again only when the stamp changed, and keyboard focus stays on the row that had it. A row
 * for which `make` throws is drawn as a placeholder.
 */
export function reconcile(parent, rows, make) {
    const old = kept.get(parent) ?? new Map();
    const now = new Map();
    const active = parent.contains(document.activeElement) ? document.activeElement : null;
    let focusedKey = null;
    if (active) {
        for (const [key, entry] of old) if (entry.node.contains(active)) focusedKey = key;
    }
    let at = parent.firstChild;
    postponed.delete(parent);
    for (const row of rows) {
        let entry = old.get(row.key);
        if (entry && entry.stamp !== row.stamp && entry.node.contains(pressed)) {
            postponed.set(parent, () => reconcile(parent, rows, make));
        } else if (!entry || entry.stamp !== row.stamp) {
            const broken = () => placeholder(parent.tagName);
            const node = row.isBroken ? broken() : guarded(() => make(row), broken);
            if (entry) {
                if (entry.node === at) at = node;
                entry.node.replaceWith(node);
            }
            entry = { node, stamp: row.stamp };
        }
        now.set(row.key, entry);
        if (entry.node === at) at = at.nextSibling;
        else parent.insertBefore(entry.node, at);
    }
    while (at) {
        const next = at.nextSibling;
        at.remove();
        at = next;
    }
    kept.set(parent, now);
    if (focusedKey !== null && document.activeElement !== active) {
        const node = now.get(focusedKey)?.node;
        const next = active.isConnected ? active : focusable(node, active);
        next?.focus({ preventScroll: true });
        // The field in which somebody writes was made again: they go on where they were.
        if (next !== active && next?.matches('textarea')) {
            next.setSelectionRange(active.selectionStart, active.selectionEnd);
        }
    }
}

function focusable(node, before) {
    if (!node) return null;
    if (before.matches('textarea')) return node.querySelector('textarea');
    const isFocusable = node.matches('a, button, [data-row]');
    return isFocusable ? node : node.querySelector('a, button, input, select');
}

const PATHS = {
    inbox: 'M2 9.5h3.2l1 2h3.6l1-2H14M2 9.5 4 3h8l2 6.5V13H2z',
    mic: 'M8 2a2 2 0 0 0-2 2v4a2 2 0 0 0 4 0V4a2 2 0 0 0-2-2ZM3.5 7.5a4.5 4.5 0 0 0 9 0M8 12v2.5',
    clock: 'M8 14A6 6 0 1 0 8 2a6 6 0 0 0 0 12ZM8 4.8V8l2.2 1.6',
    star: 'm8 2 1.8 3.9 4.2.5-3.1 2.9.8 4.2L8 11.4l-3.7 2.1.8-4.2L2 6.4l4.2-.5z',
    check: 'm3 8.6 3.2 3.2L13 4.6',
    list: 'M2.5 4h11M2.5 8h11M2.5 12h11',
    tools: 'M2 5h6M12 5h2M2 11h2M8 11h6M10 3v4M6 9v4',
    transfer: 'M2 5.5h10.5m-3-3 3 3-3 3M14 10.5H3.5m3-3-3 3 3 3',
    back: 'M6 3 2.5 6.5 6 10M2.5 6.5h7a4 4 0 0 1 0 8H8',
    claim: 'M8 2.5v7m-3-3 3 3 3-3M2.5 11v2.5h11V11',
    reopen: 'M13 8a5 5 0 1 1-1.6-3.7M13.2 2v3h-3',
    left: 'M10 3 5 8l5 5',
    down: 'm3.5 6 4.5 4.5L12.5 6',
    close: 'm4 4 8 8M12 4l-8 8',
    search: 'M7 11.5a4.5 4.5 0 1 0 0-9 4.5 4.5 0 0 0 0 9ZM10.3 10.3 14 14',
    link: 'M6.8 9.2a3 3 0 0 0 4.2 0l2-2a3 3 0 0 0-4.2-4.2l-.8.8'
        + 'M9.2 6.8a3 3 0 0 0-4.2 0l-2 2A3 3 0 0 0 7.2 13l.8-.8',
    people: 'M6 7.5a2.5 2.5 0 1 0 0-5 2.5 2.5 0 0 0 0 5Z'
        + 'M1.5 13.5c0-2.5 2-4 4.5-4s4.5 1.5 4.5 4'
        + 'M10.5 2.8a2.4 2.4 0 0 1 0 4.5M12 9.9c1.5.5 2.5 1.8 2.5 3.6',
    cluster: 'M2.5 2.5h11v4h-11zM2.5 9.5h11v4h-11zM5 4.5h.1M5 11.5h.1',
    bot: 'M3 6h10v7H3zM8 6V3M6 9.3h.1M10 9.3h.1M1.5 8.5v2M14.5 8.5v2',
    copy: 'M5.5 5.5h8v8h-8zM10.5 5.5v-3h-8v8h3',
    info: 'M8 14A6 6 0 1 0 8 2a6 6 0 0 0 0 12ZM8 7.5V11M8 5.1v.1',
    help: 'M8 14A6 6 0 1 0 8 2a6 6 0 0 0 0 12ZM6.3 6.5A1.7 1.7 0 1 1 8.8 8c-.5.3-.8.5-.8 1M8 11v.1',
    warn: 'M8 2.5 14.5 13.5h-13zM8 6.5v3.2M8 11.5v.1',
    up: 'M8 13V3.5M4 7l4-4 4 4',
    lower: 'M8 3v9.5M4 9l4 4 4-4',
    plus: 'M8 3v10M3 8h10',
    minus: 'M3 8h10',
    play: 'M5 3v10l8-5z',
    send: 'M2.5 13.5 14 8 2.5 2.5 4.5 8zM4.5 8H9',
    panel: 'M2 3h12v10H2zM10 3v10',
    clip: 'M13 7.5 7.8 12.7a3 3 0 0 1-4.3-4.3L8.9 3a2 2 0 0 1 2.9 2.9l-5.3 5.3a1 1 0 0 1-1.4-1.4'
        + 'L9.7 5.2',
    bold: 'M4.5 2.8h4a2.5 2.5 0 0 1 0 5h-4zM4.5 7.8h4.8a2.7 2.7 0 0 1 0 5.4H4.5z',
    italic: 'M7 2.8h5.5M3.5 13.2H9M9.8 2.8 6.2 13.2',
    underline: 'M4.5 2.5v5a3.5 3.5 0 0 0 7 0v-5M3.5 13.8h9',
    strikethrough: 'M2.5 8h11M11.3 4.3C10.8 3.2 9.6 2.6 8 2.6 6 2.6 4.8 3.6 4.8 5.2'
        + 'M4.5 11.4c.5 1.3 1.8 2 3.5 2 2.1 0 3.4-1 3.4-2.7',
    spoiler: 'M1.5 8S4 3.8 8 3.8 14.5 8 14.5 8 12 12.2 8 12.2 1.5 8 1.5 8ZM3 13.5l10-11',
    code: 'M5.5 4.5 2 8l3.5 3.5M10.5 4.5 14 8l-3.5 3.5',
    pre: 'M2 2.5h12v11H2zM6.5 6l-2 2 2 2M9.5 6l2 2-2 2',
    blockquote: 'M3 3v10M6.5 4.5h7M6.5 8h7M6.5 11.5H11',
    chart: 'M2.5 2.5v11h11M5.5 11V8M8.5 11V5M11.5 11V7',
    pulse: 'M1.5 8.5h3l2-5 3 9 2-4h3',
    bolt: 'M9 1.5 3.5 9H8l-1 5.5L12.5 7H8z',
    note: 'M3 2.5h10v7l-4 4H3zM9 13.5v-4h4',
    person: 'M8 7.5A2.7 2.7 0 1 0 8 2a2.7 2.7 0 0 0 0 5.5ZM2.8 14c0-2.7 2.3-4.2 5.2-4.2'
        + 's5.2 1.5 5.2 4.2',
    bell: 'M4 11V7a4 4 0 0 1 8 0v4l1.2 1.5H2.8zM6.8 14.3h2.4',
    snooze: 'M13.5 9.6A5.7 5.7 0 0 1 6.4 2.5a5.7 5.7 0 1 0 7.1 7.1Z',
    at: 'M10.5 8a2.5 2.5 0 1 0-5 0 2.5 2.5 0 0 0 5 0V5.5v3.3a1.75 1.75 0 0 0 3.5 0V8'
        + 'a6 6 0 1 0-2.4 4.8',
    select: 'M2.5 2.5h11v11h-11zM5.2 8.2l2 2 3.6-4.2',
    key: 'M5 13.5a3 3 0 1 0 0-6 3 3 0 0 0 0 6ZM7.2 8.3 13 2.5M11 4.5l2 2',
    download: 'M8 2.5V10M5 7l3 3 3-3M3 13.5h10',
    trash: 'M2.5 4.5h11M6 4.5v-2h4v2M4 4.5l.7 9h6.6l.7-9',
    block: 'M8 14A6 6 0 1 0 8 2a6 6 0 0 0 0 12ZM3.8 3.8l8.4 8.4',
    emoji: 'M8 14A6 6 0 1 0 8 2a6 6 0 0 0 0 12ZM6 6.3v.4M10 6.3v.4M5.5 9.6a3 3 0 0 0 5 0',
    tree: 'M2.5 2.5h5v3h-5zM9 7h4.5v2.5H9zM9 11.5h4.5V14H9zM5 5.5v7.3h4M5 8.3h4',
    question: 'M8 14A6 6 0 1 0 8 2a6 6 0 0 0 0 12ZM6.2 6.5A1.8 1.8 0 1 1 8 8.3V9M8 11.2v.1',
    picture: 'M2 3h12v10H2zM2 11l3.5-3.5L9 11l2-2 3 3M10.5 6v.1',
    globe: 'M8 14A6 6 0 1 0 8 2a6 6 0 0 0 0 12ZM2 8h12M8 2c-3 3.3-3 8.7 0 12 3-3.3 3-8.7 0-12',
    banknote: 'M1.5 4h13v8h-13zM8 9.8a1.8 1.8 0 1 0 0-3.6 1.8 1.8 0 0 0 0 3.6ZM4 8h.1M12 8h.1',
    unread: 'M9.5 4h-8v9h12V8M1.5 4.5l6 4.5 3-2.3M13 5.5a1.6 1.6 0 1 0 0-3.2 1.6 1.6 0 0 0 0 3.2Z',
    right: 'm6 3 5 5-5 5',
    clear: 'M3 3h9M7.8 3 5.5 13M10 9.5l4 4M14 9.5l-4 4',
};

/** An SVG element with attributes and children. */
export function svg(tag, attributes, ...children) {
    const node = set(document.createElementNS('http://www.w3.org/2000/svg', tag), attributes);
    node.append(...children.flat());
    return node;
}

/** A 16-pixel line icon; decoration, so hidden from assistive technology. */
export function icon(name) {
    return svg('svg', { viewBox: '0 0 16 16', class: 'icon', 'aria-hidden': 'true' },
        svg('path', { d: PATHS[name] }));
}

/** A button that shows only an icon. */
export const iconButton = (name, label, onclick, attributes) => h('button.bare',
    { type: 'button', 'aria-label': label, title: label, onclick }, attributes, icon(name));

/** A round mark with initials; its colour follows the name, so a person keeps it. */
export function face(name, key = name) {
    const words = name.trim().split(/\s+/).filter(Boolean);
    const letters = words.length > 1 ? [words[0], words.at(-1)] : words;
    let hash = 0;
    for (const character of key) hash = (hash * 31 + character.codePointAt(0)) % 9973;
    const text = letters.map((word) => firstCharacters(word, 1)).join('').toUpperCase();
    return h(`span.face.hue${hash % 6}`, { 'aria-hidden': 'true' }, text || '?');
}

/** Loads a style sheet for a page that is not part of the first load. */
export function loadStyles(href) {
    return new Promise((resolve) => {
        document.head.append(
            h('link', { rel: 'stylesheet', href, onload: resolve, onerror: resolve }));
    });
}

/** How long the browser gets to start a download, in milliseconds. */
const DOWNLOAD = 60_000;

/** Lets the browser save a text or a Blob as a file. */
export function saveFile(name, type, content) {
    const href = URL.createObjectURL(new Blob([content], { type }));
    h('a', { href, download: name }).click();
    setTimeout(() => URL.revokeObjectURL(href), DOWNLOAD);
}
