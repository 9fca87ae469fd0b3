// Shows a text of several lines on one line, as previews and quotations do.

import { h } from './dom.js';

/**
 * The children for an element with `dir="auto"`, from a string or a list of strings and nodes. The
 * first line gives the element its direction, and each further line keeps its own.
 */
export function inlineLines(content) {
    const lines = [[]];
    for (const part of [content].flat()) {
        const [first, ...rest] = typeof part === 'string' ? part.split(/\s*\n\s*/) : [part];
        lines.at(-1).push(first);
        lines.push(...rest.map((text) => [text]));
    }
    return lines.flatMap((line, at) => (at ? [' ', h('bdi', line)] : line));
}
