// The signed-in agent's private notes, newest first.

import { get } from '../lib/api.js';
import { h, loadStyles } from '../lib/dom.js';
import { full } from '../lib/format.js';
import { t } from '../lib/i18n.js';
import { drawEach } from '../lib/placeholder.js';
import { empty, loadMoreButton, pageHead } from './page.js';

await loadStyles('/assets/admin/notes.css');

const PAGE = 200;

/** Fills the page. */
export async function openNotes(page) {
    const notes = [];
    let next = null;
    const list = h('div');
    const filter = h('input.mynotes-filter', {
        type: 'search', 'aria-label': t('notes.filter'), placeholder: t('notes.filter'),
        oninput: draw,
    });
    const more = loadMoreButton('button.mynotes-more', load);

    async function load() {
        const { data } = await get(`/notes?limit=${PAGE}${next ? `&cursor=${next}` : ''}`);
        notes.push(...data.items);
        next = data.next;
        draw();
    }

    function draw() {
        const wanted = filter.value.trim().toLowerCase();
        const found = notes.filter(({ text, customer = '' }) => (
            `${customer}\n${text}`.toLowerCase().includes(wanted)));
        filter.hidden = !notes.length;
        more.hidden = !next;
        if (found.length) list.replaceChildren(h('ul.card.mynotes', drawEach(found, row, 'UL')));
        else if (!notes.length) list.replaceChildren(empty(t('notes.none'), t('notes.noneHint')));
        else list.replaceChildren(empty(t('notes.noMatch'), next && t('notes.noMatchHint')));
    }

    await load();
    page.replaceChildren(pageHead(t('nav.page.notes'), t('notes.intro')), filter, list, more);
}

function row({ session, customer, at, text }) {
    return h('li',
        customer === undefined ? h('span.hint', t('notes.noAccess', { id: session }))
            : h('a.title', { href: `#/all/${session}`, dir: 'auto' },
                customer || t('notes.session', { id: session })),
        h('time.hint', { datetime: at }, full(at)), h('p', { dir: 'auto' }, text));
}
