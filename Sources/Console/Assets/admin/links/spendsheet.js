// Reads a sheet of ad spend, and asks about dates that show only a month or a year.

import { field, select } from '../../lib/dialog.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { detailsOf, hidesDay, shownText } from '../../lib/workbook/cell.js';
import { rowWarning, sheetText } from '../import/sheet.js';
import { dayName } from './spend.js';

await Promise.all([loadTexts('importing'), loadTexts('spend')]);

/** @type {import('../import/sheet.js').Reader} A link's ID stays whole if it shows as `1,234`. */
function campaignName(cell) {
    const shown = shownText(cell);
    const isID = cell.number && /^\d+$/.test(cell.value) && /^[\d\s.,'’]+$/.test(shown ?? '');
    return isID ? cell.value : shown;
}

/** @param {import('../../lib/workbook/cell.js').Details} cell */
const withCurrency = ({ value, number, format }) =>
    (number && format?.currency ? `${value} ${format.currency}` : value);

/** @param {(areRowsDifferent: boolean) => void} changed Whether the answer adds or removes rows. */
export function spendSheet(changed) {
    let skipsPeriods = false;
    const options = [['', t('importing.choose')], ['skip', t('spend.periods.skip')],
        ['count', t('spend.periods.count')]];
    const choice = select(options, '', {
        onchange: () => {
            const skipped = skipsPeriods;
            skipsPeriods = choice.value === 'skip';
            changed(skipped !== skipsPeriods);
        },
    });
    const node = field(t('spend.periods.title'), choice, ' ');
    node.hidden = true;

    /**
     * @param {number[]} periods The indexes of the rows without a day.
     * @param {import('../../lib/workbook/cell.js').Details} first
     */
    function ask(periods, first) {
        node.hidden = periods.length === 0;
        if (node.hidden) return;
        node.querySelector('.hint').textContent = t('spend.periods.hint', {
            count: periods.length, line: String(periods[0] + 1),
            value: shownText(first) ?? first.value, day: dayName(first.value.slice(0, 10)),
        });
    }

    /**
     * @param {import('../import/sheet.js').Rows} rows
     * @param {API.ImportColumn[]} columns
     */
    function read(rows, columns) {
        /** @type {(target: string) => (row: number) => ReturnType<typeof detailsOf>} */
        const cellsOf = (target) => {
            const number = columns.find((column) => column.target === target)?.number ?? 0;
            return (row) => detailsOf(rows[row]?.[number - 1]);
        };
        const [dayIn, linkIn] = [cellsOf('day'), cellsOf('link')];
        /** @type {number[]} */
        const periods = [];
        /** @type {Set<number>} The first rows of amounts that span several days or campaigns. */
        const shared = new Set();

        /** @type {import('../import/sheet.js').Reader} */
        function amount(cell, row) {
            const { mergedFrom: top } = cell;
            if (top !== undefined) {
                const differs = [dayIn, linkIn].some((at) => at(row).value !== at(top).value);
                if (differs && /[1-9]/.test(cell.value)) shared.add(top);
                return '';
            }
            const isPeriod = hidesDay(dayIn(row)) && /^\d{4}-/.test(dayIn(row).value);
            if (isPeriod) periods.push(row);
            return isPeriod && skipsPeriods ? '' : withCurrency(cell);
        }

        /** @type {Record<string, import('../import/sheet.js').Reader>} */
        const readers = { amount, link: campaignName, currency: shownText };
        const { csv, warnings } = sheetText(rows, columns, ({ target }) => readers[target]);
        ask(periods, dayIn(periods[0]));
        return { csv, warnings: [...warnings, ...rowWarning('merged_amount', [...shared])] };
    }

    return { node, read, isUndecided: () => !node.hidden && !choice.value };
}
