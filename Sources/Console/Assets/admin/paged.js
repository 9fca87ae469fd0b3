// A table of records that loads page by page and has a CSV export.

import { get } from '../lib/api.js';
import { h, icon } from '../lib/dom.js';
import { saveResponse } from '../lib/download.js';
import { t } from '../lib/i18n.js';
import { alertOf, loadingNote, trouble } from '../lib/notice.js';
import { drawEach } from '../lib/placeholder.js';
import { withPrivateQuery } from '../lib/privatequery.js';
import { table } from './page.js';
import { csvAddress } from './zone.js';

/**
 * `source` returns the current { path, query }, and `row` the cells of a record. Returns
 * { node, download, reload(), continueWith(query, cursor) }; `download` is the link to all records
 * that match the query. `loaded` is called with each page. A caller that keeps the rows itself
 * passes `draw`, which takes each page and returns the whole table.
 */
export function pagedTable({
    label, columns, row, whenEmpty, source, filename, loaded, draw,
}) {
    const body = h('div');
    const more = h('button', { type: 'button', hidden: true, onclick: loadMore },
        t('common.loadMore'));
    const download = h('a.button', { download: filename }, icon('download'),
        t('common.downloadCSV'));
    let list = null;

    function append({ items }) {
        const added = table(label, columns, drawEach(items, row), whenEmpty);
        const shown = body.querySelector('tbody');
        shown?.append(...added.querySelectorAll('tbody > tr'));
        return shown ? body.firstChild : added;
    }

    async function load(mine) {
        const query = new URLSearchParams(mine.query);
        if (mine.next) query.set('cursor', mine.next);
        const { data } = await get(`${mine.path}?${query}`);
        if (mine !== list) return;
        mine.next = data.next;
        loaded?.(data);
        const drawn = (draw ?? append)(data);
        if (drawn !== body.firstChild) body.replaceChildren(drawn);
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

    /** A plain link streams to the disk, but it would put a search into the URL. */
    function offerDownload(address) {
        const isPlain = withPrivateQuery(address).url === address;
        download.href = isPlain ? address : location.hash;
        download.onclick = isPlain ? null : async (event) => {
            event.preventDefault();
            if (download.ariaBusy) return;
            download.ariaBusy = 'true';
            await saveResponse(address, filename);
            download.ariaBusy = null;
        };
    }

    async function reload() {
        const mine = source();
        list = mine;
        offerDownload(csvAddress(mine.path, mine.query));
        more.hidden = true;
        body.replaceChildren(loadingNote());
        try {
            await load(mine);
        } catch (problem) {
            if (mine === list) body.replaceChildren(trouble(problem, reload));
        }
    }

    /** Sets the page that "Load more" requests, after the caller has removed the last rows. */
    function continueWith(query, next) {
        list = { path: list.path, query, next };
        more.hidden = false;
    }

    return { node: h('div', body, h('div.actions', more)), download, reload, continueWith };
}
