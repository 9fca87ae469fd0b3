// SVG elements.

import { set } from '../../lib/dom.js';

/** An SVG element with attributes and children. */
export function svg(tag, attributes, ...children) {
    const node = set(document.createElementNS('http://www.w3.org/2000/svg', tag), attributes);
    node.append(...children.flat());
    return node;
}
