// A sheet as the CSV that the server gets. What a column is imported as decides how it is read.

import { csvOf } from '../../lib/workbook/csv.js';

/** @typedef {import('../../lib/workbook/cell.js').Cell[][]} Rows */

/**
 * A cell's text, or undefined if it cannot be given as the sheet shows it.
 * @typedef {(cell: import('../../lib/workbook/cell.js').Details, row: number)
 *     => string | undefined} Reader
 */

/**
 * The warning about some rows, if there are any.
 * @param {string} code
 * @param {number[]} rows Their indexes.
 * @returns {API.ImportWarning[]}
 */
export const rowWarning = (code, rows, column = '', value = '') => (rows.length > 0
    ? [{ code, column, value, detail: '', line: rows[0] + 1, count: rows.length }] : []);

/**
 * @param {Rows} rows
 * @param {API.ImportColumn[]} columns
 * @param {(column: API.ImportColumn) => Reader | undefined} readerOf Without one, a column has its
 * cells' values.
 */
export function sheetText(rows, columns, readerOf) {
    const readers = new Map(columns.map((column) => [column.number - 1, {
        header: column.header, name: column.header || `#${column.number}`, read: readerOf(column),
        unshown: /** @type {number[]} */ ([]), example: '',
    }]));
    const csv = csvOf(rows, (cell, row, column) => {
        const reader = readers.get(column);
        // The header stays as it is, because the server has recognised the column by it.
        if (!reader?.read || cell.value.trim() === reader.header) return cell.value;
        const text = reader.read(cell, row);
        if (text === undefined && reader.unshown.push(row) === 1) reader.example = cell.value;
        return text ?? cell.value;
    });
    const warnings = [...readers.values()].flatMap(({ name, unshown, example }) =>
        rowWarning('unshown_format', unshown, name, example));
    return { csv, warnings };
}
