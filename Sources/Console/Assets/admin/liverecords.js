// The table of assignment records, which adds new records and leader changes at its top.

import { get } from '../lib/api.js';
import { h, icon, reconcile } from '../lib/dom.js';
import { loadTexts, t } from '../lib/i18n.js';
import { nodeTime } from '../lib/node.js';
import { table } from './page.js';
import { pagedTable } from './paged.js';
import { refreshing } from './refresh.js';
import { fromOldestRecord, merged } from './timeline.js';
import { zoned } from './zone.js';

await loadTexts('assignments');

/** The most new records in one response. After a longer burst, the table starts over with those. */
const MAX_BURST = 500;
/** After this many new rows, the oldest ones go back behind "Load more". */
const MAX_NEW_ROWS = 1000;

/**
 * @typedef {import('./timeline.js').Assignment} Assignment
 * @typedef {import('./timeline.js').Entry} Entry
 * @typedef {{path: string, query: URLSearchParams}} Source
 * @typedef {Source & {entries: Entry[], capacity: number, checkedAt: number}} List
 */

/**
 * Runs a change of the rows without moving those that the reader has scrolled to.
 * @param {HTMLElement} rows
 * @param {() => void} change
 */
function keepingPlace(rows, change) {
    const scroller = rows.closest('.content');
    const edge = scroller?.getBoundingClientRect().top ?? 0;
    const anchor = rows.getBoundingClientRect().top >= edge ? null
        : [...rows.children].find((each) => each.getBoundingClientRect().bottom > edge);
    const before = anchor?.getBoundingClientRect().top ?? 0;
    change();
    if (!anchor?.isConnected) return;
    scroller?.scrollBy(0, anchor.getBoundingClientRect().top - before);
}

/**
 * Takes the options of `pagedTable`. `arrived` is called with each batch of new records.
 * @param {{
 *     label: string, columns: string[], whenEmpty: string[], source: () => Source,
 *     row: (record: Assignment) => unknown[], arrived: (records: Assignment[]) => void,
 * }} options
 */
export function liveRecords(options) {
    const { label, columns, whenEmpty, source, row, arrived } = options;
    const [nothing, box] = [table(label, columns, [], whenEmpty), table(label, columns, [[]])];
    const rows = box.querySelector('tbody');
    const paged = pagedTable({ ...options, draw: addOlder });
    /** @type {List} What is shown for the current filters. */
    let list;
    let isLoaded = false;

    /** @param {Entry} entry */
    function entryRow({ record, change }) {
        if (record) return h('tr', row(record).map((cell) => h('td', cell)));
        return h('tr.leaderchange', h('td', { colspan: columns.length }, h('p',
            h('time', { datetime: change?.at }, zoned(change?.at)), ' ',
            h('span', icon('cluster'), t('assignments.newLeader', { term: change?.term })))));
    }

    /** @returns {HTMLElement} */
    function draw() {
        const shown = fromOldestRecord(list.entries);
        keepingPlace(rows, () => reconcile(rows, shown, entryRow));
        if (shown.length) nothing.replaceWith(box);
        return shown.length ? box : nothing;
    }

    /** @param {API.Assignments} page */
    function addOlder(page) {
        isLoaded = true;
        list.entries = merged(list.entries, page);
        list.capacity += page.items.length;
        return draw();
    }

    /** Requests nothing for a period that had ended at the last check. */
    async function loadNewer() {
        const [mine, checkedAt] = [list, nodeTime()];
        if (!isLoaded || mine.checkedAt > Date.parse(mine.query.get('to') ?? '')) return null;
        const query = new URLSearchParams(mine.query);
        const newest = mine.entries.find(({ record }) => record)?.record;
        if (newest) query.set('from', newest.at);
        query.set('limit', String(MAX_BURST));
        const { data } = await get(`${mine.path}?${query}`);
        mine.checkedAt = checkedAt;
        return mine === list ? data : null;
    }

    /** @param {API.Assignments | null} page */
    function addNewer(page) {
        if (!page) return;
        const known = new Set(list.entries.map(({ key }) => key));
        const added = merged([], page).filter(({ key }) => !known.has(key));
        if (!added.length) return;
        list.entries = merged(page.next ? [] : list.entries, page);
        if (page.next) paged.continueWith(list.query, page.next);
        if (list.entries.length > list.capacity) {
            list.entries.length = list.capacity;
            const query = new URLSearchParams(list.query);
            query.set('to', new Date(list.entries[list.capacity - 1].time + 1).toISOString());
            paged.continueWith(query, null);
        }
        draw();
        arrived(added.flatMap(({ record }) => record ?? []));
    }

    function reload() {
        list = { ...source(), entries: [], capacity: MAX_NEW_ROWS, checkedAt: nodeTime() };
        isLoaded = false;
        reconcile(rows, [], entryRow);
        live.reset();
        return paged.reload();
    }

    paged.node.classList.add('assignmentlog');
    const live = refreshing(paged.node, loadNewer, addNewer);
    return { node: live.node, download: paged.download, reload, stop: live.stop };
}
