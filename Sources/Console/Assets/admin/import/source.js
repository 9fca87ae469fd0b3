// The tables in a chosen file.

import { loadTexts, t } from '../../lib/i18n.js';
import { isWorkbook, readWorkbook } from '../../lib/workbook/xlsx.js';

await loadTexts('importing');

/**
 * @typedef {object} Table
 * @property {string} name
 * @property {Blob} body
 * @property {boolean} [isSheet]
 * @property {string} [decimalMark]
 * @property {API.ImportWarning[]} [warnings] What the server cannot see in the CSV.
 */

/** A number cell with decimal places. It has a point, whatever the spreadsheet showed. */
const FRACTION = /(^|,)-?\d+\.\d+( [^\s,]{1,4})?(,|$)/m;

/** @param {number[]} rows */
const hiddenWarning = (rows) =>
    ({ code: 'hidden_row', column: '', detail: '', line: rows[0], count: rows.length });

/**
 * A workbook's sheets as CSV, or any other file as one table without a name. Throws an error whose
 * message is for the user.
 * @param {File} file
 * @param {number} maxBytes A larger text file is not read, because the caller refuses it.
 * @param {boolean} [keepsCurrencies]
 * @returns {Promise<Table[]>}
 */
export async function tablesIn(file, maxBytes, keepsCurrencies) {
    const unreadable = () => { throw new Error(t('importing.unreadable')); };
    if (await isWorkbook(file).catch(unreadable)) {
        return (await readWorkbook(file, keepsCurrencies)).map(({ name, csv, hiddenRows }) => ({
            name, body: new Blob([csv]), decimalMark: FRACTION.test(csv) ? 'point' : '',
            isSheet: true, warnings: hiddenRows && [hiddenWarning(hiddenRows)],
        }));
    }
    if (file.size > maxBytes) return [{ name: '', body: file }];
    // A copy, so that the import is of the previewed bytes even if the file is saved again.
    return [{ name: '', body: new Blob([await file.arrayBuffer().catch(unreadable)]) }];
}
