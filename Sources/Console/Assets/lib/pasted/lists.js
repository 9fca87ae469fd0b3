// The numbers and bullets of pasted lists. Telegram has no lists, so they become text.

import { cssOf } from './css.js';

const BULLET = '•';
const INDENT = '   ';
/** As in Word. Deeper items are not indented further. */
const MAX_LEVEL = 9;
const TYPE_ATTRIBUTES = {
    1: 'decimal', a: 'lower-alpha', A: 'upper-alpha', i: 'lower-roman', I: 'upper-roman',
};
const STYLE_NAME = /disc|circle|square|decimal[a-z-]*|(lower|upper)-[a-z]+/;
const ROMAN = Object.entries({
    m: 1000, cm: 900, d: 500, cd: 400, c: 100, xc: 90, l: 50, xl: 40, x: 10, ix: 9, v: 5, iv: 4,
    i: 1,
});

const integer = (element, name) => {
    const value = Number.parseInt(element.getAttribute(name), 10);
    return Number.isNaN(value) ? undefined : value;
};

const letters = (number) => (number
    ? letters(Math.floor((number - 1) / 26)) + String.fromCharCode(97 + (number - 1) % 26) : '');

function roman(number) {
    const [digits, value] = ROMAN.find(([, each]) => each <= number) ?? [];
    return digits ? digits + roman(number - value) : '';
}

function numeral(number, style) {
    if (style === 'decimal-leading-zero') return String(number).padStart(2, '0');
    const spell = /alpha|latin/.test(style) ? letters : /roman/.test(style) && roman;
    if (!spell || number < 1 || number > 3999) return String(number);
    return style.startsWith('upper') ? spell(number).toUpperCase() : spell(number);
}

/** The list style that an item or a list declares, if any. */
function styleOf(element) {
    const css = cssOf(element);
    const declared = css['list-style-type'] ?? css['list-style'] ?? '';
    return STYLE_NAME.exec(declared)?.[0] ?? /none/.exec(declared)?.[0]
        ?? TYPE_ATTRIBUTES[element.getAttribute('type')];
}

/** The level that an editor gives a paragraph or an item, whatever its nesting. */
function declaredLevel(element) {
    const level = /level(\d)/.exec(cssOf(element)['mso-list'])?.[1];
    return Number(level) || integer(element, 'data-aria-level') || integer(element, 'aria-level')
        || integer(element, 'data-stringify-indent') + 1;
}

/** Whether a page draws the markers that it hides, as Slack does, with something not copied. */
function drawsMarker(item, list) {
    const counts = (each) => Object.keys(cssOf(each)).some((name) => name.startsWith('counter-'));
    const isDrawn = list.matches('[data-stringify-type]')
        || (list.localName === 'ol' && [item, list].some(counts));
    return isDrawn && !/^\s*\d+[.)](?!\d)/.test(item.textContent);
}

function depthOf(item) {
    let depth = 0;
    for (let at = item; at; at = at.parentElement) if (at.matches('ol, ul')) depth += 1;
    return depth;
}

/** Returns the function that gives each <li>, in document order, its { label, level }. */
function openNumbering() {
    const nextNumbers = new Map();
    /** The last numeral of each level, for labels such as "2.1". */
    const path = [];

    function count(item, list) {
        const first = () => integer(list, 'start') ?? integer(item, 'data-aria-posinset')
            ?? (list.reversed ? list.querySelectorAll(':scope > li').length : 1);
        const number = integer(item, 'value') ?? nextNumbers.get(list) ?? first();
        nextNumbers.set(list, number + (list.reversed ? -1 : 1));
        return number;
    }

    return (item) => {
        const list = item.closest('ol, ul') ?? item.parentElement;
        const level = Math.max(1, Math.min(declaredLevel(item) || depthOf(item), MAX_LEVEL));
        const isOrdered = list.localName === 'ol';
        // The console's own conversation is a list, and Firefox copies it without its styles.
        const declared = list.matches('.log') ? 'none' : styleOf(item) ?? styleOf(list);
        const usual = isOrdered ? 'decimal' : 'disc';
        const style = declared === 'none' && drawsMarker(item, list) ? usual : declared ?? usual;
        path[level] = numeral(count(item, list), style);
        // Outlook on the web spells out a label such as "a)".
        const spelled = /list-style-type:\s*["']([^"']+)/i.exec(item.getAttribute('data-css'));
        if (spelled) return { label: spelled[1].trim(), level };
        if (/disc|circle|square/.test(style) || item.matches('[role="checkbox"]')) {
            return { label: BULLET, level };
        }
        if (style === 'none') return null;
        // Word on the web gives a pattern such as "%1.%2)".
        const pattern = item.getAttribute('data-leveltext') ?? '';
        const label = pattern.includes('%')
            ? pattern.replace(/%(\d)/g, (_, at) => path[at] ?? 1) : `${path[level]}.`;
        return { label, level };
    };
}

/** The nodes in which Word has written a paragraph's number or bullet. */
function writtenMarkers(page) {
    const walker = page.createTreeWalker(page.body,
        NodeFilter.SHOW_ELEMENT | NodeFilter.SHOW_COMMENT);
    const found = [];
    while (walker.nextNode()) {
        const node = walker.currentNode;
        if (node instanceof Element) {
            if (cssOf(node)['mso-list'] === 'ignore') found.push(node);
        } else if (node.data === '[if !supportLists]' && node.nextElementSibling) {
            // Browsers that clean the HTML keep this comment, but not Word's own styles.
            const end = node.nextElementSibling.nextSibling;
            if (end?.data === '[endif]') found.push(node.nextElementSibling);
        }
    }
    return found;
}

/** Word draws bullets with the letters of a symbol font, and with an "o". */
function writtenLabel(marker) {
    const label = marker.textContent.trim();
    const isSymbol = [marker.parentElement, marker, marker.firstElementChild].some(
        (each) => each && /symbol|dings/.test(cssOf(each)['font-family']));
    return label.length > 1 || (!isSymbol && /^(?![oØü])[\p{L}\p{N}]$/u.test(label))
        ? label : BULLET;
}

/** Returns the start of each list item's line, by element, and removes Word's own markers. */
export function takeMarkers(page) {
    const numberItem = openNumbering();
    const items = new Map();
    for (const item of page.querySelectorAll('li')) {
        const marker = numberItem(item);
        if (marker) items.set(item, marker);
    }
    for (const marker of writtenMarkers(page)) {
        if (!marker.isConnected) continue;
        const line = marker.parentElement.closest('p, h1, h2, h3, h4, h5, h6, li, div, td, body');
        items.set(line, { label: writtenLabel(marker), level: declaredLevel(line) || 1 });
        marker.remove();
    }
    const top = [...items.values()].reduce((least, { level }) => Math.min(least, level), MAX_LEVEL);
    return new Map([...items].map(([element, { label, level }]) => (
        [element, `${INDENT.repeat(Math.min(level, MAX_LEVEL) - top)}${label} `])));
}
