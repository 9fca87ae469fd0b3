// Cut, copy, paste, drag and drop of formatted text in an editor.

import { h } from '../dom.js';
import { readHTML } from '../pasted/html.js';
import '../pasted/textareas.js';
import { webAddress } from './addresses.js';
import { pastedFiles } from './clipboard.js';
import { conforming, editable, EMPTY, sliced } from './entities.js';
import { linesOf } from './lines.js';
import { targetOf } from './pastedlinks.js';
import { shortcutOf } from './toolbar.js';

/** The entities of the plain text beside it, as JSON. HTML cannot express all of them exactly. */
const ENTITIES = 'application/x-roundhouse-entities';

function write(data, value) {
    const page = h('div', linesOf(value));
    page.style.whiteSpace = 'pre-wrap';
    for (const link of page.querySelectorAll('.link')) {
        link.replaceWith(h('a', { href: link.title }, [...link.childNodes]));
    }
    data.clearData();
    data.setData('text/plain', value.text);
    data.setData('text/html', new XMLSerializer().serializeToString(page));
    data.setData(ENTITIES, JSON.stringify(value.entities));
}

/** Any page can write this format, so its content is checked. */
function ownEntities(data, text) {
    try {
        return JSON.parse(data.getData(ENTITIES))
            .filter(({ type, offset, length, url }) => [offset, length].every(Number.isInteger)
                && offset >= 0 && offset + length <= text.length
                && (type !== 'text_link' || webAddress(url) === url));
    } catch {
        return null;
    }
}

function read(data, isPlain) {
    const { text } = editable({ text: data.getData('text/plain') });
    const own = ownEntities(data, text);
    if (own) return editable(conforming({ text, entities: isPlain ? [] : own }));
    const html = readHTML(data, isPlain ? undefined : targetOf);
    const isRicher = html && (html.entities.length || html.hasLists || html.hasAddresses || !text);
    const value = html?.hasOmissions || (isRicher && !isPlain) ? html : { text, entities: [] };
    return editable(conforming(isPlain ? { text: value.text, entities: [] } : value));
}

function pointUnder({ clientX, clientY }) {
    const position = document.caretPositionFromPoint?.(clientX, clientY);
    if (position) return [position.offsetNode, position.offset];
    const range = document.caretRangeFromPoint?.(clientX, clientY);
    return [range?.startContainer, range?.startOffset];
}

/**
 * Handles the events in a <rich-text>. `value` returns its formatted text. `put(range, piece,
 * inputType)` replaces a range, and `move(range, to)` moves one.
 */
export function handleExchange(field, { value, put, move }) {
    let isPlain = false;
    /** The range that is being dragged, and the text that it is a range of. */
    let dragged = null;

    function copy(event) {
        const range = field.selection();
        if (range[0] === range[1]) return;
        event.preventDefault();
        write(event.clipboardData, sliced(value(), range));
        if (event.type === 'cut') put(range, EMPTY, 'deleteByCut');
    }

    field.addEventListener('copy', copy);
    field.addEventListener('cut', copy);
    // Some browsers offer the HTML even for "Paste as plain text".
    field.addEventListener('keydown', (event) => { isPlain = shortcutOf(event) === 'Shift+V'; });
    for (const type of ['keyup', 'blur']) field.addEventListener(type, () => { isPlain = false; });
    field.addEventListener('paste', (event) => {
        if (event.defaultPrevented || pastedFiles(event.clipboardData).length) return;
        event.preventDefault();
        const piece = read(event.clipboardData, isPlain);
        if (piece.text) put(field.selection(), piece, 'insertFromPaste');
    });
    field.addEventListener('dragstart', (event) => {
        dragged = { range: field.selection(), of: value() };
        write(event.dataTransfer, sliced(value(), dragged.range));
    });
    field.addEventListener('dragend', () => { dragged = null; });
    field.addEventListener('drop', (event) => {
        if (event.dataTransfer.types.includes('Files')) return;
        event.preventDefault();
        const [at] = field.offsetsOf(pointUnder(event)) ?? field.selection();
        const piece = read(event.dataTransfer, false);
        field.focus();
        if (dragged?.of === value() && !event.ctrlKey && !event.altKey) move(dragged.range, at);
        else if (piece.text) put([at, at], piece, 'insertFromDrop');
    });
}
