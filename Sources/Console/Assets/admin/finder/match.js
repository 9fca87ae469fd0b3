// Ranks the entries of the index for a query.

/** How much a word counts in each part of an entry. */
const WEIGHTS = { title: 8, words: 4, place: 2, text: 1 };

const fold = (text = '') => text.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase();

/** Chinese has no spaces, and most of its words have two characters. English plurals are cut. */
const wordsOf = (query) => (fold(query).match(/\p{sc=Han}{1,2}|(?:(?!\p{sc=Han})[\p{L}\p{N}])+/gu)
    ?? []).map((word) => word.replace(/^(.{3,})s$/, '$1'));

/** The entries that contain every word of the query, best first. Ties keep their order. */
export function matching(entries, query) {
    const words = wordsOf(query);
    if (!words.length) return [];
    const score = (entry) => {
        const weights = words.map((word) => Object.entries(WEIGHTS)
            .find(([part]) => fold(entry[part]).includes(word))?.[1] ?? 0);
        if (weights.includes(0)) return 0;
        const isExact = String(wordsOf(entry.title)) === String(words);
        return weights.reduce((sum, each) => sum + each, isExact ? WEIGHTS.title : 0);
    };
    return entries.map((entry) => [entry, score(entry)]).filter(([, points]) => points)
        .sort((a, b) => b[1] - a[1]).map(([entry]) => entry);
}
