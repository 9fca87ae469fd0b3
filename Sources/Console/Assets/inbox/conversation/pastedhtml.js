// Turns the HTML of a clipboard or a drop into formatted text. The HTML is parsed into an inert
// document, which runs and loads nothing. Only its text and known styles are read.

import { isAddress, isTooLong, misleads, webAddress } from './addresses.js';

/** Longer HTML is pasted as plain text. */
const HTML_LIMIT = 2_000_000;
const SKIPPED = /^(head|script|noframes|noscript|template|title|svg|iframe|object|select)$/;
const PARAGRAPH = /^(p|h[1-6])$/;
const BLOCK = new RegExp('^(p|h[1-6]|div|li|ul|ol|dl|dt|dd|tr|table|pre|blockquote|hr|section'
    + '|article|header|footer|aside|nav|main|figure|figcaption|address|details|summary)$');
const TAG_STYLES = {
    bold: /^(b|strong|h[1-6])$/, italic: /^(i|em)$/, underline: /^(u|ins)$/,
    strikethrough: /^(s|strike|del)$/, code: /^(code|kbd|samp|tt)$/, pre: /^pre$/,
    blockquote: /^blockquote$/, spoiler: /^tg-spoiler$/,
};

/** Renames what the Content Security Policy would report and drop even in an inert document. */
const defused = (html) => html
    .replace(/<(\/?)style\b/gi, '<$1noframes').replace(/<(base|link)\b/gi, '<wbr')
    .replace(/<[a-z](?:[^<>"]|"[^"]*")*>/gi, (tag) => tag
        .replace(/\sstyle\s*=/gi, ' data-css=').replace(/\son[a-z]+\s*=/gi, ' data-on='));

function cssOf(element) {
    const rules = (element.getAttribute('data-css') ?? '').toLowerCase().split(';');
    return Object.fromEntries(rules.map((rule) => rule.split(':').map((each) => each.trim())));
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
    styles.underline ||= decoration.includes('underline');
    styles.strikethrough ||= decoration.includes('line-through');
    return styles;
}

function markerOf(item) {
    const list = item.parentElement;
    if (list.localName !== 'ol') return '• ';
    const items = [...list.children].filter((each) => each.localName === 'li');
    return `${list.start + items.indexOf(item)}. `;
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

/** An anchor's `url` if it can be a link, or else the address to be `spelled` out after it. */
function targetOf(anchor) {
    const href = (anchor.getAttribute('href') ?? '').trim().replaceAll(' ', '%20');
    const label = anchor.textContent;
    if (!label.trim() || !/^(https?:\/\/|mailto:|tel:)/i.test(href)) return {};
    const url = /^http/i.test(href) && webAddress(href);
    if (url && !isTooLong(url) && !misleads(label, url)) return { url };
    // Telegram links a label that is an address by itself. Its target is often a click tracker.
    if (url && isAddress(label)) return {};
    const spelled = href.replace(/^(?:mailto|tel):([^?]*).*/i, '$1');
    const bare = (text) => text.replace(/^https?:|[\s()/-]/g, '');
    return bare(label).includes(bare(spelled)) ? {} : { spelled };
}

function readElement(element, outer, outerKeepsSpace, writer) {
    const tag = element.localName;
    const css = cssOf(element);
    if (SKIPPED.test(tag) || element.hidden || css.display === 'none') return;
    if (css['mso-list'] === 'ignore') {
        // Word draws a list's bullets with letters of a symbol font.
        const marker = element.textContent.trim();
        writer.marker(marker.length > 1 ? `${marker} ` : '• ');
        return;
    }
    const styles = stylesOf(element, css, outer);
    const { url, spelled } = tag === 'a' ? targetOf(element) : {};
    if (url) styles.text_link = url;
    const space = css['white-space-collapse'] ?? css['white-space'];
    const keepsSpace = tag === 'pre' || (space ? /^(pre|break)/.test(space) : outerKeepsSpace);
    const isBlock = BLOCK.test(tag) && !element.parentElement.closest('td:not(:only-child), th');
    // Word processors make a paragraph of every line.
    const isSpaced = PARAGRAPH.test(tag) && !/^Mso/.test(element.className)
        && !/^0[a-z]*$/.test(css['margin-bottom'] ?? '') && !element.closest('li, td');
    if (tag === 'tr') writer.row();
    else if (isBlock) writer.lines(isSpaced ? 2 : 1);
    else if (BLOCK.test(tag)) writer.space();
    if (tag === 'li') writer.marker(markerOf(element));
    if (/^t[dh]$/.test(tag) && element.previousElementSibling) writer.cell();
    if (tag === 'br') writer.write('\n', { ...styles, text_link: null });
    if (tag === 'img' && /^\p{Extended_Pictographic}\P{L}*$/u.test(element.alt)) {
        writer.write(element.alt, styles);
    }
    for (const child of element.childNodes) {
        if (child.nodeType === Node.TEXT_NODE) readText(child.data, styles, keepsSpace, writer);
        else if (child.nodeType === Node.ELEMENT_NODE) {
            readElement(child, styles, keepsSpace, writer);
        }
    }
    if (spelled) {
        writer.write(` (${spelled})`, outer);
        writer.value.hasAddresses = true;
    }
    if (tag === 'li') writer.marker('');
    if (isBlock) writer.lines(isSpaced ? 2 : 1);
}

/** The { text, entities } of some HTML; null if it has nothing that its plain text lacks. */
export function fromHTML(html, hasPlainText) {
    if (!html || html.length > HTML_LIMIT) return null;
    const { body } = new DOMParser().parseFromString(defused(html), 'text/html');
    for (const each of body.querySelectorAll('br.Apple-interchange-newline')) each.remove();
    const writer = openWriter();
    readElement(body, {}, false, writer);
    const { text, entities, hasAddresses } = writer.value;
    return entities.length || hasAddresses || !hasPlainText ? { text, entities } : null;
}
