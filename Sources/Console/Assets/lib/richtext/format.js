// Renders a text with its Bot API entities, whose offsets are UTF-16 units.

import { h } from '../dom.js';
import { t } from '../i18n.js';

const BLOCKS = ['pre', 'blockquote'];
const ADDRESS = /^https?:\/\//i;
const RIGHT_TO_LEFT =
    /[\u0590-\u08ff\u200f\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;

const plain = (part) => (typeof part === 'string' ? part : part.parts.map(plain).join(''));

/** The nodes that show a text as its entities say. */
export function formatted(text, entities = []) {
    return all(tree(text, entities));
}

/** A paragraph with a formatted text. Each of its lines has its own direction. */
export function paragraph(spec, { text, entities }, ...before) {
    return h(RIGHT_TO_LEFT.test(text) ? `${spec}.bidirectional` : spec, { dir: 'auto' }, before,
        formatted(text, entities));
}

/** The break after a block ends its line, which is at its end anyhow. */
function all(parts) {
    return parts.map((part, at) => {
        const isAfterBlock = BLOCKS.includes(parts[at - 1]?.entity?.type);
        return isAfterBlock && typeof part === 'string' ? part.replace(/^\n/, '') : shown(part);
    });
}

function shown(part) {
    if (typeof part === 'string') return part;
    const { entity, parts } = part;
    const inner = all(parts);
    switch (entity.type) {
    case 'bold': return h('strong', inner);
    case 'italic': return h('em', inner);
    case 'underline': return h('u', inner);
    case 'strikethrough': return h('s', inner);
    case 'spoiler': return spoiler(inner);
    case 'code': return h('code', inner);
    case 'pre': return h('pre', h('code', inner));
    case 'blockquote': return h('blockquote', inner);
    case 'text_link': return link(entity.url, inner);
    case 'url': return link(completed(plain(part)), inner);
    case 'placeholder': return h('var', inner);
    default: return h('span', inner);
    }
}

function spoiler(inner) {
    const node = h('button.spoiler', {
        type: 'button', 'aria-label': t('message.showSpoiler'),
        onclick: () => node.replaceWith(h('span', inner)),
    }, inner);
    return node;
}

const completed = (words) => (ADDRESS.test(words) ? words : `https://${words}`);

/** Other addresses than those of the web lead nowhere. */
export function link(address, inner) {
    if (!ADDRESS.test(address ?? '')) return h('span', inner);
    return h('a', {
        href: address, target: '_blank', rel: 'noopener noreferrer', title: address,
    }, inner);
}

/** Texts, and { entity, parts } in them; entities that overlap are cut where the first one ends. */
function tree(text, entities) {
    const known = entities
        .filter((each) => each.length > 0 && each.offset + each.length <= text.length)
        .sort((a, b) => a.offset - b.offset || b.length - a.length);
    return branch(text, known, 0, text.length);
}

function branch(text, entities, from, to) {
    const parts = [];
    let at = from;
    let rest = entities;
    while (rest.length) {
        const [entity, ...others] = rest;
        const end = entity.offset + entity.length;
        if (entity.offset > at) parts.push(text.slice(at, entity.offset));
        const inside = others.filter((each) => each.offset < end)
            .map((each) => ({ ...each, length: Math.min(each.length, end - each.offset) }));
        parts.push({ entity, parts: branch(text, inside, entity.offset, end) });
        rest = others.filter((each) => each.offset + each.length > end).map((each) => {
            const offset = Math.max(each.offset, end);
            return { ...each, offset, length: each.offset + each.length - offset };
        }).sort((a, b) => a.offset - b.offset || b.length - a.length);
        at = end;
    }
    if (at < to) parts.push(text.slice(at, to));
    return parts;
}
