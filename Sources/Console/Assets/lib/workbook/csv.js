// Writes the rows of a sheet as CSV.

import { detailsOf } from './cell.js';
import { Budget, MAX_CSV_CHARACTERS } from './limits.js';

/** Also quotes the other separators that the server tries. */
export const quoted = (text = '') =>
    (/[",;|\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text);

/**
 * One record for each row, from row 1. Throws `Unreadable` if the text gets too long.
 * @param {import('./cell.js').Cell[][]} rows
 * @param {(cell: import('./cell.js').Details, row: number, column: number) => string} [textOf]
 */
export function csvOf(rows, textOf = ({ value }) => value) {
    const width = rows.reduce((most, cells) => Math.max(most, cells.length), 0);
    const characters = new Budget(MAX_CSV_CHARACTERS);
    return Array.from(rows, (cells, row) => {
        if (!cells) return '\n';
        const record = Array.from(cells, (cell, column) =>
            (cell ? quoted(textOf(detailsOf(cell), row, column)) : '')).join(',');
        characters.spend(record.length);
        return `${record}${','.repeat(width - cells.length)}\n`;
    }).join('');
}
