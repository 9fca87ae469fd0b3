// Each agent's new leads in a period, beside their fair share.

import { get } from '../lib/api.js';
import { h, icon } from '../lib/dom.js';
import { labelled, number } from '../lib/format.js';
import { loadTexts, t } from '../lib/i18n.js';
import { loadingNote, trouble } from '../lib/notice.js';
import { table } from './page.js';
import { updateChildren } from './refresh.js';
import { csvAddress } from './zone.js';

await loadTexts('assignments');

/** The totals scan the whole period, so they reload at most once in this many milliseconds. */
const REFRESH = 5_000;

/** @param {{agent: API.Named, leads: number, fairShare: number}} share */
const row = ({ agent, leads, fairShare }) => [
    h('bdi', labelled(agent)), number(leads), number(fairShare)];

/**
 * The table stays hidden and requests nothing until `show` is called for its project and period.
 * @param {() => {path: string, query: URLSearchParams}} source
 */
export function fairShareTable(source) {
    const title = t('assignments.shares.title');
    const columns = [t('common.agent'), { name: t('assignments.shares.leads'), isNumeric: true },
        { name: t('assignments.shares.share'), isNumeric: true }];
    const whenEmpty = [t('assignments.shares.none'), t('assignments.shares.noneHint')];
    const body = h('div');
    const download = h('a.button', { download: 'fair-shares.csv' }, icon('download'),
        t('common.downloadCSV'));
    const node = h('section.fairshares', { hidden: true }, h('header', h('h2', title), download),
        h('p.hint', t('assignments.shares.hint')), body);
    /** @type {string | null} The address of the table that is shown or loading. */
    let shown = null;
    let isRefreshDue = false;

    async function load() {
        const address = shown;
        body.replaceChildren(loadingNote());
        let content;
        try {
            content = table(title, columns, (await get(address)).data.items.map(row), whenEmpty);
        } catch (problem) {
            content = trouble(problem, load);
        }
        if (address === shown) body.replaceChildren(content);
    }

    /** @param {boolean} isNeeded Without it, a table of another project or period is hidden. */
    function show(isNeeded) {
        const { path, query } = source();
        const address = `${path}?${query}`;
        if (address === shown) return;
        shown = isNeeded ? address : null;
        node.hidden = !isNeeded;
        download.href = csvAddress(path, query);
        if (isNeeded) load();
    }

    async function update() {
        const address = shown;
        isRefreshDue = false;
        if (!address || !node.isConnected) return;
        // The table of records reports a lost connection.
        const answer = await get(address).catch(() => address === shown && refresh());
        if (!answer || address !== shown) return;
        const fresh = table(title, columns, answer.data.items.map(row), whenEmpty);
        const [rows, freshRows] = [body, fresh].map((each) => each.querySelector('tbody'));
        if (rows && freshRows) updateChildren(rows, ...freshRows.children);
        else body.replaceChildren(fresh);
    }

    /** Counts new leads soon, and keeps the table's focus and scroll position. */
    function refresh() {
        if (!isRefreshDue) setTimeout(update, REFRESH);
        isRefreshDue = true;
        show(true);
    }

    return { node, show, refresh };
}
