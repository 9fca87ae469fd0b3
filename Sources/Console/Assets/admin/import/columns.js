// Where each column of a file goes, and how its dates and numbers are written.

import { field, select } from '../../lib/dialog.js';
import { h } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { table } from '../page.js';

await loadTexts('importing');

/** @param {{header: string, number: number}} column */
export const columnName = ({ header, number }) =>
    header || t('importing.columnNumber', { number });

/**
 * @param {string} name
 * @param {string[]} values
 * @param {() => void} onchange
 */
function formatChoice(name, values, onchange) {
    const options = values.map((value) => [value, t(`importing.format.${value}`)]);
    const control = select([['', t('importing.fromFile')], ...options], '', { name, onchange });
    return { control, node: field(t(`importing.format.${name}`), control) };
}

/**
 * @param {(column: API.ImportColumn, all: API.ImportColumn[]) => unknown} optionsOf The options
 * for a column's target.
 * @param {string[]} repeatable The targets that several columns can have.
 * @param {(column?: number) => void} changed Gets the number of a column whose target was chosen.
 */
export function columnChooser(optionsOf, repeatable, changed) {
    /** @type {Map<string, string>} The person's choices. The server maps the other columns. */
    const mapping = new Map();
    /** @type {Map<number, HTMLSelectElement>} */
    const controls = new Map();
    const date = formatChoice('dateOrder', ['dmy', 'mdy', 'ymd'], () => changed());
    const decimal = formatChoice('decimalMark', ['point', 'comma'], () => changed());
    const node = h('div.import-columns');

    /**
     * @param {number} number
     * @param {string} target
     */
    function choose(number, target) {
        for (const [other, taken] of mapping) {
            if (taken === target && !repeatable.includes(target)) mapping.set(other, 'ignore');
        }
        mapping.set(`#${number}`, target);
        changed(number);
    }

    /** @param {API.ImportColumn[]} columns */
    function build(columns) {
        const rows = columns.map((column) => {
            const name = columnName(column);
            /** @type {HTMLSelectElement} */
            const control = h('select', {
                'aria-label': t('importing.targetOf', { name }),
                onchange: () => choose(column.number, control.value),
            }, h('option', { value: 'ignore' }, t('importing.ignore')), optionsOf(column, columns));
            controls.set(column.number, control);
            return [h('bdi', name), h('span.import-samples', { dir: 'auto' }), control];
        });
        node.replaceChildren(table(t('importing.columns'),
            [t('importing.column'), t('importing.samples'), t('importing.target')], rows, []));
    }

    /** @param {{columns?: API.ImportColumn[], warnings?: API.ImportWarning[]}} preview */
    function show({ columns = [], warnings = [] }) {
        if (!controls.size) build(columns);
        for (const { number, target, samples } of columns) {
            const control = controls.get(number);
            if (!control) continue;
            // A sheet's cells are read by the column's target, so their texts can change.
            control.closest('tr')?.querySelector('.import-samples')
                ?.replaceChildren(samples.join(' · '));
            // Another manager may have added a field since the options were built.
            if (![...control.options].some(({ value }) => value === target)) {
                control.append(h('option', { value: target }, target));
            }
            control.value = target;
        }
        date.control.required = warnings.some(({ code }) => code === 'assumed_date_order');
    }

    const query = () => ({
        mapping: JSON.stringify(Object.fromEntries(mapping)),
        dateOrder: date.control.value, decimalMark: decimal.control.value,
    });

    return { node, dateOrder: date.node, decimalMark: decimal.node, show, query };
}
