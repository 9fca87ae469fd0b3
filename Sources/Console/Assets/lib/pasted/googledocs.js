// Google Docs copies a suggested deletion as ordinary text. Only a second, undocumented clipboard
// format marks it, by positions in the plain text. Safari withholds that format.

const FORMAT = 'application/x-vnd.google-docs-document-slice-clip+wrapped';
/** White space, and the characters that stand for tables, pictures and smart chips. */
const FILLER = /[\s*\p{Cc}\p{Co}]/u;
/** A text of this length is unlikely to occur again by chance. */
const DISTINCTIVE_LENGTH = 12;

const spaced = (text) => text.replaceAll('\u00a0', ' ');

/** The copied text and whether each of its UTF-16 units is deleted; null if none is. */
function readSlice(clipboard) {
    try {
        const { data } = JSON.parse(clipboard.getData(FORMAT));
        const { resolved } = typeof data === 'string' ? JSON.parse(data) : data;
        // An entry lists the suggestions that apply from its position on.
        const changes = resolved.dsl_suggesteddeletions.sgsl_sugg;
        const text = spaced(resolved.dsl_spacers);
        let current = [];
        const isDeleted = text.split('').map((_, at) => {
            current = changes[at] ?? current;
            return current.length > 0;
        });
        return isDeleted.includes(true) ? { text, isDeleted } : null;
    } catch {
        // The clipboard is not from Google Docs.
        return null;
    }
}

/** The position of the next words in the text; -1 for a smart chip's, which it does not have. */
function locate(words, text, from) {
    let at = from;
    while (!text.startsWith(words, at) && FILLER.test(text[at] ?? '')) at += 1;
    if (text.startsWith(words, at)) return at;
    return words.length < DISTINCTIVE_LENGTH ? -1 : text.indexOf(words, at);
}

/** Splits the document's text nodes, and returns those that are suggested deletions. */
export function suggestedDeletions(page, clipboard) {
    const slice = readSlice(clipboard);
    if (!slice) return [];
    const walker = page.createTreeWalker(page.body, NodeFilter.SHOW_TEXT);
    const nodes = [];
    while (walker.nextNode()) nodes.push(walker.currentNode);
    const found = [];
    let next = 0;
    for (const node of nodes) {
        const data = spaced(node.data);
        const words = data.trim();
        const at = locate(words, slice.text, next);
        if (at < 0) continue;
        next = at + words.length;
        const start = at - data.indexOf(words);
        const isDeleted = (offset) => slice.text[start + offset] === data[offset]
            && slice.isDeleted[start + offset];
        for (let offset = data.length - 1; offset >= 0; offset -= 1) {
            if (offset && isDeleted(offset) === isDeleted(offset - 1)) continue;
            const run = offset ? node.splitText(offset) : node;
            if (isDeleted(offset)) found.push(run);
        }
    }
    return found;
}
