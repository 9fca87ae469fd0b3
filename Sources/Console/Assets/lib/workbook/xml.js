// Reads a workbook's XML as it is unpacked. DOMParser would keep a node for every cell in memory,
// and block the page meanwhile. Names lose their namespace prefixes, and a DTD is refused.

import { MIB, Unreadable } from './limits.js';

/** Of a tag with the text before it. A cell has at most 32,767 characters. */
const MAX_TOKEN_CHARACTERS = MIB;
const MAX_DEPTH = 100;
/** After this much work, the page gets a turn to draw and to handle input. */
const SLICE_MILLISECONDS = 50;

const TAG = String.raw`(/?)(?:[\w.-]+:)?([\w.-]+)((?:\s+[^\s=<>]+\s*=\s*(?:"[^"]*"|'[^']*'))*)`;
const TOKEN = String.raw`([^<]*)<(?:${TAG}\s*(/?)|!\[CDATA\[(.*?)\]\]|!--.*?--|\?.*?\?)>`;
const ATTRIBUTE = /\s+(?:([^\s=:]+):)?([^\s=]+)\s*=\s*(?:"([^"]*)"|'([^']*)')/y;
/** @type {Record<string, string>} */
const ENTITIES = { amp: '&', apos: "'", gt: '>', lt: '<', quot: '"' };

/**
 * @typedef {Record<string, string | undefined>} Attributes
 * @typedef {object} Visitor
 * @property {(name: string, attributes: Attributes, parent?: string) => void} [open]
 * @property {(name: string, text: string, ancestors: string[]) => void} [close]
 *     `text` is the content of an element without children.
 */

/** @param {string} text */
function decoded(text) {
    if (!text.includes('&')) return text;
    return text.replace(/&(?:(amp|apos|gt|lt|quot)|#(\d+|x[\da-fA-F]+));/g,
        (_, name, code) => (name ? ENTITIES[name] : String.fromCodePoint(Number(`0${code}`))));
}

/** @param {string} source */
function attributesIn(source) {
    /** @type {Attributes} */
    const attributes = {};
    ATTRIBUTE.lastIndex = 0;
    for (let match = ATTRIBUTE.exec(source); match; match = ATTRIBUTE.exec(source)) {
        if (match[1] !== 'xmlns') attributes[match[2]] = decoded(match[3] ?? match[4]);
    }
    return attributes;
}

/** Waits for a new task. A timer would take a second or more in a background tab. */
const nextTask = () => new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => resolve(port1.close());
    port2.postMessage(null);
});

/**
 * Tells the visitor about the start and end of every element.
 * @param {AsyncIterable<string>} pieces
 * @param {Visitor} visitor
 */
export async function readXML(pieces, { open, close }) {
    const token = new RegExp(TOKEN, 'sy');
    /** @type {string[]} */
    const path = [];
    let [unread, text, isComplete, sliceStart] = ['', '', false, performance.now()];
    for await (const piece of pieces) {
        unread += piece;
        let end = 0;
        for (let match = token.exec(unread); match; match = token.exec(unread)) {
            const [, before, closes, name, attributes, isEmpty, literal = ''] = match;
            end = token.lastIndex;
            text += decoded(before) + literal;
            if (!name) continue;
            if (!closes) {
                open?.(name, attributesIn(attributes), path.at(-1));
                if (path.push(name) > MAX_DEPTH) throw new Unreadable('damaged');
            }
            if (closes || isEmpty) {
                if (path.pop() !== name) throw new Unreadable('damaged');
                close?.(name, closes ? text : '', path);
            }
            text = '';
            isComplete = path.length === 0;
        }
        unread = unread.slice(end);
        if (unread.length > MAX_TOKEN_CHARACTERS) throw new Unreadable('damaged');
        if (performance.now() - sliceStart > SLICE_MILLISECONDS) {
            await nextTask();
            sliceStart = performance.now();
        }
    }
    if (!isComplete) throw new Unreadable('damaged');
}
