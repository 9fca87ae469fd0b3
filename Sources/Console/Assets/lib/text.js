// Compares text, and shortens it without splitting what a reader sees as one character.

const GRAPHEMES = new Intl.Segmenter('en', { granularity: 'grapheme' });

/** The text in lower case and without accents. */
export const folded = (text) => text.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase();

/** The first `count` grapheme clusters of a text. */
export function firstCharacters(text, count) {
    let taken = 0;
    for (const { index } of GRAPHEMES.segment(text)) {
        if (taken === count) return text.slice(0, index);
        taken += 1;
    }
    return text;
}

/** The text, or its first `count` grapheme clusters and an ellipsis. */
export function shortened(text, count) {
    const start = firstCharacters(text, count);
    return start === text ? text : `${start}…`;
}

/** A file name of at most `limit` UTF-8 bytes that keeps its extension, such as `.tar.gz`. */
export function shortenedFileName(name, limit) {
    const size = (text) => new TextEncoder().encode(text).length;
    if (size(name) <= limit) return name;
    const ending = `…${/(\.[^.\s]{1,11}){1,2}$/u.exec(name)?.[0] ?? ''}`;
    let start = '';
    for (const { segment } of GRAPHEMES.segment(name)) {
        if (size(start + segment + ending) > limit) break;
        start += segment;
    }
    return start + ending;
}
