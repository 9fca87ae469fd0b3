// Which column of a file marks an opt-out, and which of its values do.

import { field, select } from '../../../lib/dialog.js';
import { h } from '../../../lib/dom.js';
import { number } from '../../../lib/format.js';
import { loadTexts, t } from '../../../lib/i18n.js';
import { columnName } from '../../import/columns.js';
import { table } from '../../page.js';

await loadTexts('importing');

/** @param {string} value */
const valueName = (value) =>
    value.replaceAll('(date)', t('importing.optOut.date')) || t('importing.optOut.empty');

/** @param {API.ImportWarning} warning */
const isAboutUnusedColumn = ({ code }) => code === 'possible_opt_out';

/** @param {() => void} changed */
export function optOutEditor(changed) {
    /** @type {Map<number, Map<string, boolean>>} The person's decisions, by column and value. */
    const answers = new Map();
    /** The column that the person has named in answer to the question; 0 for none. */
    let named = 0;
    /** The columns and values on the page. They are kept while they last, and so is the focus. */
    let drawn = '';
    const choice = h('select', {
        onchange: () => {
            answers.delete(named);
            named = Number(choice.value);
            if (named) answers.set(named, new Map());
            changed();
        },
    });
    const question = field(t('importing.optOut.question'), choice, t('importing.optOut.hint'));
    const node = h('div.import-steps.import-columns');

    /** @param {API.OptOutValues} column */
    function valueTable({ number: column, header, values }) {
        const title = t('importing.optOut.title', { column: header });
        const meanings = [['true', t('importing.optOut.yes')], ['false', t('importing.optOut.no')]];
        const rows = values.map(({ value, count, optedOut }) => {
            const open = optedOut === undefined ? [['', t('importing.choose')]] : [];
            const control = select([...open, ...meanings], String(optedOut ?? ''), {
                'aria-label': t('importing.optOut.meaningOf',
                    { value: valueName(value), column: header }),
                onchange: () => {
                    const decided = answers.get(column) ?? new Map();
                    if (control.value) decided.set(value, control.value === 'true');
                    else decided.delete(value);
                    answers.set(column, decided);
                    changed();
                },
            });
            return [h('bdi', valueName(value)), number(count), control];
        });
        const names = [t('importing.value'), t('importing.optOut.rows'),
            t('importing.optOut.meaning')];
        return rows.length ? [h('h3', title), table(title, names, rows, [])] : [];
    }

    /** @param {API.CustomerImportPreview} preview */
    function show({ columns, unsubscribed, optOuts = [], warnings = [] }) {
        if (!choice.options.length) {
            const options = [['', t('importing.choose')], ['0', t('importing.optOut.none')],
                ...columns.map((each) => [String(each.number), columnName(each)])];
            choice.append(...options.map(([value, name]) => h('option', { value }, name)));
        }
        choice.required = !unsubscribed;
        question.hidden = !choice.required && !choice.value && !warnings.some(isAboutUnusedColumn);
        choice.options[1].text =
            t(unsubscribed ? 'importing.optOut.noOther' : 'importing.optOut.none');
        const listed = JSON.stringify(optOuts, ['number', 'values', 'value', 'count']);
        if (listed !== drawn) node.replaceChildren(...optOuts.flatMap(valueTable));
        drawn = listed;
    }

    /** @param {number} column One that has got another target. */
    function forget(column) {
        answers.delete(column);
        drawn = '';
        if (column === named) [named, choice.value] = [0, ''];
    }

    const query = () => JSON.stringify(Object.fromEntries(
        [...answers].map(([column, values]) => [`#${column}`, Object.fromEntries(values)])));

    /** @param {API.ImportWarning} warning */
    const isAnswered = (warning) => choice.value === '0' && isAboutUnusedColumn(warning);

    return { question, node, show, isAnswered, forget, query };
}
