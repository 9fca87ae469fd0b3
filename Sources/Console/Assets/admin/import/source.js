// The tables in a chosen file.

import { loadTexts, t } from '../../lib/i18n.js';
import { detailsOf } from '../../lib/workbook/cell.js';
import { isWorkbook, readWorkbook } from '../../lib/workbook/xlsx.js';
import { rowWarning } from './sheet.js';

await loadTexts('importing');

/**
 * @typedef {object} Table
 * @property {string} name
 * @property {Blob} [body] Of a text file.
 * @property {import('./sheet.js').Rows} [rows] Of a sheet.
 * @property {string} [decimalMark]
 * @property {API.ImportWarning[]} [warnings] What the server cannot see in the CSV.
 */

/** A number cell with decimal places. It has a point, whatever the spreadsheet showed. */
const FRACTION = /^-?\d+\.\d+( [^\s,]{1,4})?$/;

/** @param {import('./sheet.js').Rows} rows */
const hasFractions = (rows) =>
    rows.some((cells) => cells.some((cell) => FRACTION.test(detailsOf(cell).value)));

/**
 * A workbook's sheets, or any other file as one table without a name. Throws an error whose
 * message is for the user.
 * @param {File} file
 * @param {number} maxBytes A larger text file is not read, because the caller refuses it.
 * @returns {Promise<Table[]>}
 */
export async function tablesIn(file, maxBytes) {
    const unreadable = () => { throw new Error(t('importing.unreadable')); };
    if (await isWorkbook(file).catch(unreadable)) {
        return (await readWorkbook(file)).map(({ name, rows, hiddenRows }) => ({
            name, rows, decimalMark: hasFractions(rows) ? 'point' : '',
            warnings: rowWarning('hidden_row', hiddenRows),
        }));
    }
    if (file.size > maxBytes) return [{ name: '', body: file }];
    // A copy, so that the import is of the previewed bytes even if the file is saved again.
    return [{ name: '', body: new Blob([await file.arrayBuffer().catch(unreadable)]) }];
}
