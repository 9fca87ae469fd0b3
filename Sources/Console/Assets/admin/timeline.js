// Merges pages of assignment records and their leader changes into one list, newest first.

/**
 * @typedef {API.Assignments['items'][number]} Assignment
 * @typedef {NonNullable<API.Assignments['leaderChanges']>[number]} LeaderChange
 * @typedef {{key: string, time: number, record?: Assignment, change?: LeaderChange}} Entry
 */

/**
 * In the same millisecond, records come after the election, and in the order of the API.
 * @param {Entry} entry
 */
const position = ({ time, record, change }) => [
    time, Number(record?.session ?? -1), Number(record?.ordinal ?? change?.term)];

/** @param {Entry} one @param {Entry} other */
function newestFirst(one, other) {
    const [first, second] = [position(one), position(other)];
    return second.map((value, at) => value - first[at]).find(Boolean) ?? 0;
}

/**
 * Pages may overlap and arrive in any order.
 * @param {Entry[]} entries
 * @param {API.Assignments} page
 * @returns {Entry[]}
 */
export function merged(entries, { items, leaderChanges = [] }) {
    const all = [
        ...entries,
        ...items.map((record) => (
            { key: `${record.session}.${record.ordinal}`, time: Date.parse(record.at), record })),
        ...leaderChanges.map((change) => (
            { key: `term ${change.term}`, time: Date.parse(change.at), change })),
    ];
    return [...new Map(all.map((each) => [each.key, each])).values()].sort(newestFirst);
}

/**
 * Leaves out the elections before the oldest record, which separate no assignments.
 * @param {Entry[]} entries
 */
export function fromOldestRecord(entries) {
    return entries.slice(0, entries.map(({ record }) => Boolean(record)).lastIndexOf(true) + 1);
}
