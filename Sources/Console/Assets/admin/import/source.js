// The tables in a chosen file.

import { loadTexts, t } from '../../lib/i18n.js';
import { isWorkbook, readWorkbook } from '../../lib/workbook/xlsx.js';

await loadTexts('importing');

/** @typedef {{name: string, body: Blob, decimalMark?: string}} Table */

/** A number cell with decimal places. It has a point, whatever the spreadsheet showed. */
const FRACTION = /(^|,)-?\d+\.\d+(,|$)/m;

/**
 * A workbook's sheets as CSV, or any other file as one table without a name. Throws an error whose
 * message is for the user.
 * @param {File} file
 * @param {number} maxBytes A larger text file is not read, because the caller refuses it.
 * @returns {Promise<Table[]>}
 */
export async function tablesIn(file, maxBytes) {
    const unreadable = () => { throw new Error(t('importing.unreadable')); };
    if (await isWorkbook(file).catch(unreadable)) {
        return (await readWorkbook(file)).map(({ name, csv }) => ({
            name, body: new Blob([csv]), decimalMark: FRACTION.test(csv) ? 'point' : '',
        }));
    }
    if (file.size > maxBytes) return [{ name: '', body: file }];
    // A copy, so that the import is of the previewed bytes even if the file is saved again.
    return [{ name: '', body: new Blob([await file.arrayBuffer().catch(unreadable)]) }];
}
