// Where each column of a file goes, and how its dates and numbers are written.

import { field, select } from '../../../lib/dialog.js';
import { h } from '../../../lib/dom.js';
import { loadTexts, t } from '../../../lib/i18n.js';
import { table } from '../../page.js';
import { keyFor } from '../../projects/keys.js';

await Promise.all([loadTexts('importing'), loadTexts('schema')]);

const PARTS = ['telegramId', 'name', 'firstName', 'lastName', 'username', 'language', 'tags',
    'unsubscribed', 'subscribed'];
const TYPES = ['text', 'number', 'date', 'choice', 'boolean', 'link'];
/** The target of a field that the import adds. */
const NEW_FIELD = /^fields\.(\w+):(\w+)$/;

const group = (label, options) => options.length > 0 && h('optgroup', { label },
    options.map(([value, name]) => h('option', { value }, name)));

function formatChoice(name, values, onchange) {
    const options = values.map((value) => [value, t(`importing.format.${value}`)]);
    const control = select([['', t('importing.fromFile')], ...options], '', { onchange });
    return { name, control, node: field(t(`importing.format.${name}`), control) };
}

/**
 * Returns { node, show(columns), query(), fields() }. `show` takes the columns of a preview, and
 * `fields` returns the fields that they fill.
 */
export function columnEditor(schema, changed) {
    /** The person's choices. The server maps the other columns. */
    const mapping = new Map();
    const formats = {
        date: formatChoice('dateOrder', ['dmy', 'mdy', 'ymd'], changed),
        number: formatChoice('decimalMark', ['point', 'comma'], changed),
    };
    const list = h('div.import-columns');
    const node = h('div.import-steps', h('p.hint', t('importing.columnsHint')), list,
        h('div.import-controls', formats.date.node, formats.number.node));
    let rows = [];

    function choose(number, target) {
        const isExclusive = !['ignore', 'tags', 'unsubscribed', 'subscribed'].includes(target);
        for (const [other, taken] of mapping) {
            if (isExclusive && taken === target) mapping.set(other, 'ignore');
        }
        mapping.set(`#${number}`, target);
        changed();
    }

    function row({ number, header, samples }, key) {
        const name = header || t('importing.columnNumber', { number });
        const control = h('select', {
            'aria-label': t('importing.targetOf', { name }),
            onchange: () => choose(number, control.value),
        }, h('option', { value: 'ignore' }, t('importing.ignore')),
        PARTS.map((part) => h('option', { value: part }, t(`importing.part.${part}`))),
        group(t('schema.fields'), schema.fields.map((each) => [`fields.${each.key}`, each.label])),
        group(t('importing.newFields'), TYPES.map((type) => [`fields.${key}:${type}`,
            t('importing.newField', { type: t(`schema.type.${type}`) })])));
        const cells = [h('bdi', name), h('span.import-samples', { dir: 'auto' },
            samples.join(' · ')), control];
        return { name, control, cells };
    }

    function build(columns) {
        const given = columns.map(({ target }) => NEW_FIELD.exec(target)?.[1]);
        const taken = [...schema.fields.map(({ key }) => key), ...given];
        rows = columns.map((column, at) => {
            const key = given[at] ?? keyFor(column.header, taken, 'field');
            taken.push(key);
            return row(column, key);
        });
        list.replaceChildren(table(t('importing.columns'),
            [t('importing.column'), t('importing.samples'), t('importing.target')],
            rows.map(({ cells }) => cells), []));
    }

    function fields() {
        return rows.flatMap(({ name, control: { value } }) => {
            const [, key, type] = NEW_FIELD.exec(value) ?? [];
            return key ? { key, type, label: name.replace(/^fields\./, '') }
                : schema.fields.filter((each) => `fields.${each.key}` === value);
        });
    }

    function show(columns) {
        if (!rows.length) build(columns);
        for (const [at, { target }] of columns.entries()) {
            const { control } = rows[at];
            // Another manager may have added the field since the schema was loaded.
            if (![...control.options].some(({ value }) => value === target)) {
                control.append(h('option', { value: target }, target));
            }
            control.value = target;
        }
        for (const [type, format] of Object.entries(formats)) {
            format.node.hidden = !fields().some((each) => each.type === type);
        }
    }

    const query = () => new URLSearchParams([
        ['mapping', JSON.stringify(Object.fromEntries(mapping))],
        ...Object.values(formats).map(({ name, control }) => [name, control.value]),
    ].filter(([, value]) => value));

    return { node, show, query, fields };
}
