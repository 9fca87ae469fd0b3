// Turns the HTML of a clipboard or a drop into formatted text. The HTML is parsed into an inert
// document, which runs and loads nothing. Only its text and known styles are read.

import { cssOf, defused } from './css.js';
import { suggestedDeletions } from './googledocs.js';
import { takeMarkers } from './lists.js';
import { removeWithLine, unseenIn } from './unseen.js';

/** Longer HTML, not counting embedded pictures, is pasted as plain text. */
const HTML_LIMIT = 2_000_000;
const PARAGRAPH = /^(p|h[1-6])$/;
const BLOCK = new RegExp('^(p|h[1-6]|div|li|ul|ol|dl|dt|dd|tr|table|pre|blockquote|hr|section'
    + '|article|header|footer|aside|nav|main|figure|figcaption|address|details|summary)$');
const TAG_STYLES = {
    bold: /^(b|strong|h[1-6])$/, italic: /^(i|em)$/, underline: /^u$/,
    strikethrough: /^(s|strike|del)$/, code: /^(code|kbd|samp|tt)$/, pre: /^pre$/,
    blockquote: /^blockquote$/, spoiler: /^tg-spoiler$/,
};

const DIGITS = '0123456789+-−=()';
const SHIFTED = { super: '⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻⁼⁽⁾', sub: '₀₁₂₃₄₅₆₇₈₉₊₋₋₌₍₎' };

/** Keeps raised and lowered numbers apart, so that 10³ is not 103. Returns whether it found any. */
function shiftNumbers(page) {
    let hasFound = false;
    for (const element of page.querySelectorAll('sup, sub, span[data-css]')) {
        const shifted = SHIFTED[cssOf(element)['vertical-align']]
            ?? { sup: SHIFTED.super, sub: SHIFTED.sub }[element.localName];
        if (!shifted || !/^\s*[-+−=(),.]*\d[-+−=(),.\d\s]*$/.test(element.textContent)) continue;
        element.textContent = element.textContent
            .replace(/./g, (each) => shifted[DIGITS.indexOf(each)] ?? each);
        hasFound = true;
    }
    return hasFound;
}

/** The styles in an element, by entity type. CSS wins: Google Docs wraps everything in a <b>. */
function stylesOf(element, css, outer) {
    const styles = { ...outer };
    for (const [type, tags] of Object.entries(TAG_STYLES)) {
        if (tags.test(element.localName)) styles[type] = true;
    }
    if (css['font-weight'] && css['font-weight'] !== 'inherit') {
        styles.bold = /^(bold|[6-9]\d\d)/.test(css['font-weight']);
    }
    if (css['font-style'] && css['font-style'] !== 'inherit') {
        styles.italic = /^(italic|oblique)/.test(css['font-style']);
    }
    const decoration = `${css['text-decoration']} ${css['text-decoration-line']}`;
    styles.underline ||= decoration.includes('underline')
        || (element.localName === 'ins' && !decoration.includes('none'));
    styles.strikethrough ||= decoration.includes('line-through');
    return styles;
}

/** Collects text and entities. White space between words and blocks waits for the next word. */
function openWriter() {
    const value = { text: '', entities: [] };
    const open = new Map();
    let gap = '';
    let prefix = '';
    let last = '\n';
    return {
        value,
        space() { if (!gap && !prefix && !/[ \n\t]/.test(last)) gap = ' '; },
        cell() { gap = `${gap.replace(' ', '')}\t`; },
        lines(count) {
            const missing = count - (last === '\n' ? 1 : 0);
            if (!value.text || prefix || gap.includes('\t') || gap.startsWith('\n\n')) return;
            if (missing > 0) gap = '\n'.repeat(missing);
        },
        row() { gap = last === '\n' ? '' : '\n'; },
        marker(text) { prefix = text; },
        write(words, styles) {
            if (!words) return;
            value.text += (gap === ' ' && words === '\n' ? '' : gap) + prefix;
            const offset = value.text.length;
            value.text += words;
            [gap, prefix, last] = ['', '', words.at(-1)];
            for (const type of open.keys()) if (!styles[type]) open.delete(type);
            for (const [type, style] of Object.entries(styles)) {
                // Pages underline their links; that is not the author's formatting.
                if (!style || (type === 'underline' && styles.text_link)) continue;
                const url = type === 'text_link' ? { url: style } : {};
                if (!open.has(type) || open.get(type).url !== url.url) {
                    open.set(type, { type, offset, ...url });
                    value.entities.push(open.get(type));
                }
                open.get(type).length = value.text.length - open.get(type).offset;
            }
        },
    };
}

function readText(data, styles, keepsSpace, writer) {
    // Editors write non-breaking spaces to keep ordinary ones.
    const spaced = (text) => text.replaceAll('\u00a0', ' ');
    if (keepsSpace) {
        writer.write(spaced(data), styles);
        return;
    }
    for (const [at, word] of data.split(/[ \t\r\n]+/).entries()) {
        if (at) writer.space();
        writer.write(spaced(word), styles);
    }
}

function readElement(element, outer, outerKeepsSpace, context) {
    const { writer, markers, targetOf } = context;
    const tag = element.localName;
    const css = cssOf(element);
    const styles = stylesOf(element, css, outer);
    const { url, spelled } = tag === 'a' ? targetOf(element) : {};
    if (url) styles.text_link = url;
    const space = css['white-space-collapse'] ?? css['white-space'];
    const keepsSpace = tag === 'pre' || (space ? /^(pre|break)/.test(space) : outerKeepsSpace);
    const isBlock = BLOCK.test(tag) && !element.parentElement.closest('td:not(:only-child), th');
    // Word processors make a paragraph of every line.
    const isSpaced = PARAGRAPH.test(tag) && !/^(x_)?Mso|^Paragraph /.test(element.className)
        && !/^0[a-z]*$/.test(css['margin-bottom'] ?? '') && !element.closest('li, td');
    if (tag === 'tr') writer.row();
    else if (isBlock) writer.lines(isSpaced ? 2 : 1);
    else if (BLOCK.test(tag)) writer.space();
    const marker = markers.get(element);
    if (marker) writer.marker(isBlock ? marker : marker.trimStart());
    if (/^t[dh]$/.test(tag) && element.previousElementSibling) writer.cell();
    if (tag === 'br') writer.write('\n', { ...styles, text_link: null });
    if (tag === 'img' && /^\p{Extended_Pictographic}\P{L}*$/u.test(element.alt)) {
        writer.write(element.alt, styles);
    }
    for (const child of element.childNodes) {
        if (child.nodeType === Node.TEXT_NODE) readText(child.data, styles, keepsSpace, writer);
        else if (child.nodeType === Node.ELEMENT_NODE) {
            readElement(child, styles, keepsSpace, context);
        }
    }
    if (spelled) {
        writer.write(` (${spelled})`, outer);
        writer.value.hasAddresses = true;
    }
    if (marker) writer.marker('');
    if (isBlock) writer.lines(isSpaced ? 2 : 1);
}

/** Browsers copy a whole line of a list as a list of one item, whatever its real number is. */
function isLoneItem(markers, body) {
    const [[item, marker]] = markers;
    return markers.size === 1 && item.localName === 'li' && /^(•|1\.) $/.test(marker)
        && item.textContent.trim() === body.textContent.trim();
}

/**
 * Reads the HTML of a DataTransfer, or returns null. The result has `text` and `entities`, and
 * says how they differ from the plain text: `hasOmissions`, `hasLists` and `hasAddresses`.
 * `targetOf` gives an anchor's `url`, or an address to be `spelled` out after it.
 */
export function readHTML(data, targetOf = () => ({})) {
    const html = data.getData('text/html').replace(/(src=["'])data:[^"']*/gi, '$1');
    if (!html || html.length > HTML_LIMIT) return null;
    const page = new DOMParser().parseFromString(defused(html), 'text/html');
    const omitted = [...unseenIn(page), ...suggestedDeletions(page, data)];
    let hasOmissions = omitted.some((node) => node.textContent.trim());
    for (const node of omitted) removeWithLine(node);
    if (!page.body) return { text: '', entities: [], hasOmissions };
    // Word on the web ends every paragraph with a space.
    for (const end of page.querySelectorAll('.TextRun ~ .EOP')) {
        if (end.parentElement.textContent.trim()) end.remove();
    }
    const markers = takeMarkers(page);
    // The plain text omits that a number was raised.
    hasOmissions = shiftNumbers(page) || hasOmissions;
    const writer = openWriter();
    readElement(page.body, {}, false, { writer, markers, targetOf });
    const hasLists = markers.size > 0 && !isLoneItem(markers, page.body);
    return { ...writer.value, hasOmissions, hasLists };
}
