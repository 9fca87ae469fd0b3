// Helpers shared by the admin pages: page header, table and reload.

import { h } from '../lib/dom.js';
import { alertOf } from '../lib/notice.js';

/** Shows anew what was changed. Where it can't be read, it is said that what is shown is old. */
export const again = (open) => open()
    .catch((problem) => alertOf(problem, 'Not read again: what you see is old'));

/** The head of a page: its title, a sentence, and what can be started from it. */
export function pageHead(title, text, ...actions) {
    return h('header.pagehead', h('div', h('h1', title), text && h('p', text)),
        h('div.actions', actions));
}

/** A table with named columns; cells are texts or elements. */
export function table(label, columns, rows, empty) {
    if (!rows.length) return h('div.empty', h('p.title', empty[0]), h('p', empty[1]));
    return h('div.tablebox', { role: 'region', 'aria-label': label, tabindex: '0' },
        h('table', h('thead', h('tr', columns.map((name) => h('th', { scope: 'col' }, name)))),
            h('tbody', rows.map((cells) => h('tr', cells.map((cell) => h('td', cell)))))));
}
