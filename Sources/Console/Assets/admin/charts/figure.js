// The frame of a chart: its title, a switch to the same data as a table, and a CSV download.

import { h, icon, loadStyles, set, saveFile } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { csvCell } from '../../lib/rules.js';
import { table } from '../page.js';
import { shown } from './units.js';

await loadStyles('/assets/admin/charts/charts.css');

/** The figures that show their tables, by name. The choice outlasts a change of filters. */
const tabular = new Set();

/**
 * `name` identifies the figure and names its file. `rows` hold raw values, and each of `columns` is
 * { name, unit } for numbers or { name, text, isNumeric } for texts. `control` is an optional
 * filter. `href` is the address of a CSV file that replaces the one made from `rows`.
 */
export function figure({ name, title, hint, control, chart, columns, rows, href }) {
    const body = h('div.chart-body');
    const toggle = h('button.quiet', {
        type: 'button', 'aria-label': t('chart.tableOf', { title }),
        onclick: () => {
            if (!tabular.delete(name)) tabular.add(name);
            show();
        },
    }, icon('list'), t('chart.table'));
    const download = h('button.quiet', {
        type: 'button', 'aria-label': t('chart.csvOf', { title }),
        onclick: () => (href
            ? h('a', { href, download: `${name}.csv` }).click()
            : save(`${name}.csv`, csv(columns, rows))),
    }, icon('download'), t('chart.csv'));

    function show() {
        set(toggle, { 'aria-pressed': String(tabular.has(name)) });
        body.replaceChildren(tabular.has(name) && rows.length ? asTable() : chart);
    }

    function asTable() {
        const cell = (value, { unit, text = String }) => (unit ? shown(unit, value) : text(value));
        return table(title,
            columns.map((each) => ({ name: each.name, isNumeric: each.unit ?? each.isNumeric })),
            rows.map((row) => row.map((value, at) => cell(value, columns[at]))));
    }

    show();
    return h('section.card.chart', { 'data-chart': name },
        h('header', h('h2', title), control, toggle, download), h('p.hint', hint), body);
}

function csv(columns, rows) {
    const cell = (value) => (typeof value === 'string' ? csvCell(value) : value ?? '');
    const head = columns.map(({ name, unit }) => unit?.column(name) ?? name);
    return [head, ...rows].map((row) => `${row.map(cell).join(',')}\r\n`).join('');
}

function save(filename, text) {
    // The byte order mark makes Excel read the file as UTF-8.
    saveFile(filename, 'text/csv', `\ufeff${text}`);
}
