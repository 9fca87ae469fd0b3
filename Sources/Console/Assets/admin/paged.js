// A table of records that loads page by page and has a CSV export.

import { get } from '../lib/api.js';
import { h, icon } from '../lib/dom.js';
import { t } from '../lib/i18n.js';
import { alertOf, loadingNote, trouble } from '../lib/notice.js';
import { drawEach } from '../lib/placeholder.js';
import { table } from './page.js';
import { csvAddress } from './zone.js';

/**
 * `source` returns the current { path, query }, and `row` the cells of a record. Returns
 * { node, download, reload() }; `download` is the link to all records that match the query.
 * `loaded` is called with each page.
 */
export function pagedTable({ label, columns, row, whenEmpty, source, filename, loaded }) {
    const body = h('div');
    const more = h('button', { type: 'button', hidden: true, onclick: loadMore },
        t('common.loadMore'));
    const download = h('a.button', { download: filename }, icon('download'),
        t('common.downloadCSV'));
    let list = null;

    async function load(mine) {
        const query = new URLSearchParams(mine.query);
        if (mine.next) query.set('cursor', mine.next);
        const { data } = await get(`${mine.path}?${query}`);
        if (mine !== list) return;
        mine.next = data.next;
        loaded?.(data);
        const added = table(label, columns, drawEach(data.items, row), whenEmpty);
        const shown = body.querySelector('tbody');
        if (shown) shown.append(...added.querySelectorAll('tbody > tr'));
        else body.replaceChildren(added);
        if (!data.next && document.activeElement === more) {
            body.firstChild.focus({ preventScroll: true });
        }
        more.hidden = !data.next;
    }

    async function loadMore() {
        const mine = list;
        if (mine.isLoading) return;
        mine.isLoading = true;
        await load(mine).catch((problem) => alertOf(problem, t('paged.notLoaded')));
        mine.isLoading = false;
    }

    async function reload() {
        const mine = source();
        list = mine;
        download.href = csvAddress(mine.path, mine.query);
        more.hidden = true;
        body.replaceChildren(loadingNote());
        try {
            await load(mine);
        } catch (problem) {
            if (mine === list) body.replaceChildren(trouble(problem, reload));
        }
    }

    return { node: h('div', body, h('div.actions', more)), download, reload };
}
