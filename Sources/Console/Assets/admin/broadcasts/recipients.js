// The customers behind one count of a broadcast's report.

import { dialog } from '../../lib/dialog.js';
import { h, setText } from '../../lib/dom.js';
import { number } from '../../lib/format.js';
import { t } from '../../lib/i18n.js';
import { manages } from '../../state/store.js';
import { pagedTable } from '../paged.js';
import { pathOf } from './words.js';

function row({ telegramId, name, username, session }, close) {
    const title = name || t('privacy.user', { id: telegramId });
    return [
        [session ? h('a', { href: `#/all/${session}`, dir: 'auto', onclick: close }, title) : title,
            username && h('p.hint', `@${username}`)],
        telegramId,
    ];
}

function openList(path, title, query) {
    const [count, note] = [h('p', { role: 'status' }), h('p.hint', { hidden: true })];
    const list = pagedTable({
        label: title, columns: [t('common.customer'), t('privacy.telegramID')],
        row: (customer) => row(customer, () => node.close()),
        whenEmpty: [t('broadcast.list.empty'), ''],
        source: () => ({ path, query: new URLSearchParams(query) }),
        loaded: ({ total, unlisted }) => {
            setText(count, t('broadcast.list.count', { count: total }));
            setText(note, t('broadcast.list.unlisted', { number: number(unlisted) }));
            note.hidden = !unlisted;
        },
    });
    const node = dialog(title, count, note, list.node);
    node.classList.add('bc-recipients');
    list.reload();
}

/** A count, as a button that opens its list if there is one that this member may see. */
export function countOf(project, broadcast, count, title, query) {
    const hasList = broadcast.hasLists || query.list === 'unsubscribed';
    if (!count || !hasList || !manages(project)) return number(count);
    return h('button.bc-count', {
        type: 'button', 'data-list': Object.values(query).join('-'),
        'aria-label': t('broadcast.list.open', { title, number: number(count) }),
        onclick: () => openList(`${pathOf(project, broadcast.id)}/customers`, title, query),
    }, number(count));
}

/** Says how to see the customers behind the counts, or why that is not possible. */
export function listsHint(project, { hasLists }) {
    if (!hasLists) return t('broadcast.list.gone');
    return manages(project) ? t('broadcast.list.hint') : t('broadcast.list.needsManage');
}
