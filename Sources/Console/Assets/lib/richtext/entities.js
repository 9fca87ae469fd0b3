// Operations on formatted text: { text, entities }, with Bot API entities. Offsets are UTF-16
// units, like string indexes and text field selections. No function changes its arguments.

/** The maximum number of entities in one message. */
export const ENTITY_LIMIT = 100;
export const EMPTY = { text: '', entities: [] };

const MONOSPACE = ['code', 'pre'];
const COMBINABLE = ['bold', 'italic', 'underline', 'strikethrough', 'spoiler', 'blockquote'];

const endOf = (entity) => entity.offset + entity.length;
const placed = (entity, start, end) => ({ ...entity, offset: start, length: end - start });
const isAlike = (a, b) => a.type === b.type && a.url === b.url && a.language === b.language;

/** Telegram allows no formatting in monospace text, except for a quote around it. */
const excludes = (a, b) => a === b || (![a, b].includes('blockquote')
    && (MONOSPACE.includes(a) || MONOSPACE.includes(b)));

/** Sorts entities, drops empty ones, and merges equal ones that touch. */
function merged(entities) {
    const result = [];
    const sorted = entities.filter((each) => each.length > 0).sort((a, b) => a.offset - b.offset);
    for (const each of sorted) {
        const last = result.findLast((other) => isAlike(other, each));
        if (last && endOf(last) >= each.offset) {
            last.length = Math.max(endOf(last), endOf(each)) - last.offset;
        } else result.push({ ...each });
    }
    return result;
}

/** Removes formatting from a range: all of it, or the types that `matches` accepts. */
export function cleared({ text, entities }, [start, end], matches = () => true) {
    const rest = entities.flatMap((each) => (matches(each.type) ? [
        placed(each, each.offset, Math.min(endOf(each), start)),
        placed(each, Math.max(each.offset, end), endOf(each)),
    ] : each));
    return { text, entities: merged(rest) };
}

/** Applies a style such as { type: 'bold' } to a range, replacing styles that conflict with it. */
export function styled(value, range, style) {
    const { text, entities } = cleared(value, range, (type) => excludes(type, style.type));
    return { text, entities: merged([...entities, placed(style, ...range)]) };
}

/** Formats another version of a text, such as its translation, where it has the same code. */
export function withCodeOf({ text: source, entities = [] }, text) {
    const splitsWord = (at) => at > 0 && /^[\p{LC}\p{Nd}]{2}$/u.test(text.slice(at - 1, at + 1));
    let value = { text, entities: [] };
    const spans = entities.filter(({ type }) => MONOSPACE.includes(type));
    // A block replaces the shorter code that it contains.
    for (const span of spans.sort((a, b) => a.length - b.length)) {
        const code = source.slice(span.offset, endOf(span)).trim();
        let start = code ? text.indexOf(code) : -1;
        while (start >= 0 && value.entities.length < ENTITY_LIMIT) {
            const range = [start, start + code.length];
            if (!range.some(splitsWord)) value = styled(value, range, span);
            start = text.indexOf(code, range[1]);
        }
    }
    return value;
}

/** The entities that text typed over a range inherits. A style continues at its end; a link not. */
export function inherited({ entities }, [start, end]) {
    return entities.filter((each) => {
        if (start < end) return each.offset <= start && end <= endOf(each);
        return each.offset < start && start < endOf(each) + (each.type === 'text_link' ? 0 : 1);
    });
}

/** Replaces a range with text, which inherits the formatting of its place. */
export function replaced(value, [start, end], inserted) {
    const shift = inserted.length - (end - start);
    const around = value.entities.flatMap((each) => [
        placed(each, each.offset, Math.min(endOf(each), start)),
        placed(each, Math.max(each.offset, end) + shift, endOf(each) + shift),
    ]);
    const inside = inherited(value, [start, end])
        .map((each) => placed(each, start, start + inserted.length));
    return {
        text: value.text.slice(0, start) + inserted + value.text.slice(end),
        entities: merged([...around, ...inside]),
    };
}

/** The part of a formatted text in a range. */
export function sliced(value, [start, end]) {
    return replaced(replaced(value, [end, value.text.length], ''), [0, start], '');
}

/** Replaces a range with a formatted text, which keeps exactly its own formatting. */
export function spliced(value, [start, end], piece) {
    const { text, entities } = cleared(
        replaced(value, [start, end], piece.text), [start, start + piece.text.length]);
    const moved = piece.entities.map((each) => ({ ...each, offset: each.offset + start }));
    return { text, entities: merged([...entities, ...moved]) };
}

/** Reduces entities from elsewhere to the types, fields and combinations that the API accepts. */
export function conforming({ text, entities }) {
    // A whole web page can have thousands, which would be slow and could not be sent anyway.
    const first = entities.slice(0, 3 * ENTITY_LIMIT);
    const all = (types) => merged(first.filter((each) => types.includes(each.type))
        .map(({ type, offset, length, url, language }) => ({
            type, offset, length, ...type === 'text_link' && { url },
            ...type === 'pre' && typeof language === 'string' && { language },
        })));
    // A later style replaces those that conflict with it, so a link in code keeps its address.
    return [...all(['code']), ...all(['pre']), ...all(['text_link'])].reduce(
        (value, each) => styled(value, [each.offset, endOf(each)], each),
        { text, entities: all(COMBINABLE) });
}

/**
 * Finds the edit that turned `before` into `after`: { range, inserted }. Repeated characters make
 * a comparison ambiguous, so the selection before the edit and the caret after it are tried first.
 */
export function difference(before, after, selection, caret) {
    const growth = after.length - before.length;
    const edit = ([start, end]) => ({
        range: [start, end], inserted: after.slice(start, end + growth),
    });
    const explains = ([start, end]) => start >= 0 && end <= before.length && end + growth >= start
        && after.startsWith(before.slice(0, start)) && after.endsWith(before.slice(end));
    const atCaret = [caret - Math.max(growth, 0), caret - growth];
    const known = (selection[0] < selection[1] ? [selection, atCaret] : [atCaret]).find(explains);
    if (known) return edit(known);
    let start = 0;
    let end = before.length;
    while (start < end && before[start] === after[start]) start += 1;
    while (end > start && end + growth > start && before[end - 1] === after[end + growth - 1]) {
        end -= 1;
    }
    // Two emoji can share half of a surrogate pair.
    if (before.codePointAt(start - 1) > 0xffff) start -= 1;
    if (before.codePointAt(end - 1) > 0xffff) end += 1;
    return edit([start, end]);
}

/** Joins the values that have text, with a line break between them. */
export function joined(...values) {
    return values.filter((each) => each.text).reduce((first, { text, entities }) => {
        const head = first.text ? `${first.text}\n` : '';
        const moved = entities.map((each) => ({ ...each, offset: each.offset + head.length }));
        return { text: head + text, entities: [...first.entities, ...moved] };
    }, EMPTY);
}

/** Adapts a stored message to a text field, which has only LF line breaks. */
export function editable({ text = '', entities = [] }) {
    // Telegram detects `url` entities by itself, and the API does not accept them.
    let value = { text, entities: merged(entities.filter((each) => each.type !== 'url')) };
    for (const { 0: found, index } of [...text.matchAll(/\r\n?/g)].reverse()) {
        value = replaced(value, [index, index + found.length], '\n');
    }
    return value;
}

/** Drops leading blank lines and trailing white space, as Telegram does. Indentation stays. */
export function trimmed(value) {
    if (!value.text.trim()) return EMPTY;
    let end = value.text.length;
    while (' \t\n'.includes(value.text[end - 1])) end -= 1;
    const start = value.text.lastIndexOf('\n', value.text.search(/[^ \t\n]/)) + 1;
    return sliced(value, [start, end]);
}

/** Extends a range to whole lines. */
export function wholeLines(text, [start, end]) {
    const next = text.indexOf('\n', end > start ? end - 1 : end);
    return [text.slice(0, start).lastIndexOf('\n') + 1, next < 0 ? text.length : next];
}
