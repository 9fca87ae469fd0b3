// The data that a Mini App sends, which is usually JSON, as lines that an agent can read.

const INDENT = '\u2003';
/** Anything nested more deeply stays JSON. */
const MAX_DEPTH = 6;

const isNested = (value) => typeof value === 'object' && value !== null;

/** Keeps numbers as they were written, because a long order number does not fit a double. */
const exactly = (_, value, context) => (
    typeof value === 'number' ? context?.source ?? String(value) : value);

function linesOf(value, depth) {
    return Object.entries(value).flatMap(([key, each]) => {
        const name = Array.isArray(value) ? `${Number(key) + 1}.` : `${key}:`;
        const label = INDENT.repeat(depth) + name;
        if (!isNested(each)) return `${label} ${each ?? '–'}`;
        if (depth === MAX_DEPTH) return `${label} ${JSON.stringify(each)}`;
        const lines = linesOf(each, depth + 1);
        return lines.length ? [label, ...lines] : `${label} –`;
    });
}

/** The text of a `web_app_data` message, which is a title line and the data. */
export function readableData(text) {
    const start = text.indexOf('\n') + 1;
    let data;
    try {
        data = JSON.parse(text.slice(start), exactly);
    } catch {
        return text; // A Mini App may send any text.
    }
    return isNested(data) ? text.slice(0, start) + linesOf(data, 0).join('\n') : text;
}
