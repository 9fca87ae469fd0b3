// Converts between formatted text and the content of an editable element, one block per line.

import { h } from '../dom.js';

/** The element of each entity type, from the outside in. */
const TAGS = {
    blockquote: 'span.quoted', pre: 'code', text_link: 'span.link', spoiler: 'span.covered',
    bold: 'strong', italic: 'em', underline: 'u', strikethrough: 's', code: 'code',
};
const ORDER = Object.keys(TAGS);
const LINE_CLASSES = { blockquote: 'quoted', pre: 'listing' };
const BLOCK = /^(DIV|P|LI|PRE|BLOCKQUOTE)$/;

const endOf = (entity) => entity.offset + entity.length;

/** One element for each line of a formatted text. */
export function linesOf({ text, entities }) {
    const known = entities.filter((each) => ORDER.includes(each.type))
        .sort((a, b) => ORDER.indexOf(a.type) - ORDER.indexOf(b.type));
    let next = 0;
    return text.split('\n').map((words) => {
        const [start, end] = [next, next + words.length];
        next = end + 1;
        const line = h('div', { dir: 'auto' });
        const inline = [];
        for (const each of known) {
            if (LINE_CLASSES[each.type] && each.offset <= start && end <= endOf(each)) {
                line.classList.add(LINE_CLASSES[each.type]);
            } else if (each.offset < end && start < endOf(each)) inline.push(each);
        }
        line.append(...words ? runs(text, inline, start, end) : [h('br')]);
        return line;
    });
}

function runs(text, entities, start, end) {
    const cuts = entities.flatMap((each) => [each.offset, endOf(each)])
        .filter((at) => start < at && at < end);
    const starts = [...new Set([start, ...cuts])].sort((a, b) => a - b);
    return starts.map((from, at) => entities
        .filter((each) => each.offset <= from && from < endOf(each))
        .reduceRight(
            (inner, { type, url }) => h(TAGS[type], url && { role: 'link', title: url }, inner),
            text.slice(from, starts[at + 1] ?? end)));
}

/**
 * Reads an editable element, however the browser has rearranged it. Returns its `text`, the
 * `offsets` of some [node, offset] points, and `leaves`: each text node or <br> with its `start`.
 */
export function readLines(root, points = []) {
    let text = '';
    let count = 0;
    let isLineOpen = false;
    const offsets = points.map(() => 0);
    const marked = new Set(points.map(([node]) => node));
    const leaves = [];

    function openLine() {
        if (isLineOpen) return;
        if (count) text += '\n';
        count += 1;
        isLineOpen = true;
    }

    function mark(node, offsetOf) {
        if (!marked.has(node)) return;
        for (const [at, point] of points.entries()) {
            if (point[0] === node) offsets[at] = offsetOf(point[1]) ?? offsets[at];
        }
    }

    function readLeaf(node) {
        const data = node.data ?? '\n';
        if (data) openLine();
        const start = text.length;
        mark(node, (offset) => start + offset);
        if (!data) return;
        leaves.push({ node, start });
        // A final line break ends its line, but shows no further one.
        isLineOpen = !data.endsWith('\n');
        text += isLineOpen ? data : data.slice(0, -1);
    }

    function readElement(node) {
        const isBlock = BLOCK.test(node.nodeName);
        const before = count;
        if (isBlock) isLineOpen = false;
        for (let child = node.firstChild, index = 0; child; child = child.nextSibling, index += 1) {
            const start = text.length + (isLineOpen || !count ? 0 : 1);
            mark(node, (offset) => (offset === index ? start : null));
            if (child instanceof Text || child.nodeName === 'BR') readLeaf(child);
            else readElement(child);
        }
        if (isBlock && count === before) openLine();
        mark(node, (offset) => (offset === node.childNodes.length ? text.length : null));
        if (isBlock) isLineOpen = false;
    }

    readElement(root);
    return { text, leaves, offsets: offsets.map((each) => Math.min(each, text.length)) };
}

/** The [node, offset] point at an offset of the text, given the `leaves` of `readLines`. */
export function pointAt(leaves, offset) {
    const { node, start } = leaves.find((each) => offset <= each.start + (each.node.length ?? 0))
        ?? leaves.at(-1);
    return node instanceof Text ? [node, Math.max(0, Math.min(offset - start, node.length))]
        : [node.parentNode, [...node.parentNode.childNodes].indexOf(node)];
}
