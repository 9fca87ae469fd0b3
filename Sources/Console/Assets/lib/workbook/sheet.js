// Reads the cells of one worksheet.

import { detailsOf } from './cell.js';
import { Unreadable } from './limits.js';
import { daysOf, isNumber, numberText, shortDate } from './numbers.js';
import { readXML } from './xml.js';

/** The size of a sheet in the file format. */
const MAX_ROWS = 1048576;
const MAX_COLUMNS = 16384;
/** Stands for a formula that was saved without its result, in the style of `#DIV/0!`. */
const UNCALCULATED = '#UNCALCULATED!';

/**
 * What the sheets of a workbook share.
 * @typedef {object} Book
 * @property {string[]} strings
 * @property {(import('./format.js').Format | undefined)[]} formats By the index of a cell's style.
 * @property {boolean} isFrom1904
 * @property {boolean} needsCalculation Whether the file asks to be calculated when it is opened.
 * @property {import('./limits.js').Budget} characters What is left for the CSV.
 */

/** @typedef {import('./cell.js').Cell} Cell */

/**
 * A cell as the file has it. Some programs write both a value and inline text.
 * @typedef {{type: string, style: number, value?: string, inline?: string, hasFormula?: boolean}}
 *     StoredCell
 */

/**
 * Restores the characters that a workbook stores as `_x000D_`, for example.
 * @param {string} text
 */
export const unescaped = (text) => text.replace(
    /_x([\da-fA-F]{4})_/g, (_, code) => String.fromCharCode(Number.parseInt(code, 16)));

/**
 * Whether an element is part of a string's text, and not of its pronunciation.
 * @type {(name: string, ancestors: string[]) => boolean}
 */
export const isTextRun = (name, ancestors) => name === 't' && !ancestors.includes('rPh');

/** @param {string} [value] */
export const isTrue = (value) => value === '1' || value === 'true';

/**
 * The row and column of a reference such as `B7`, from 0.
 * @param {string} reference
 */
function position(reference) {
    const match = /^([A-Z]{1,3})([1-9]\d{0,6})$/.exec(reference.toUpperCase());
    if (!match) throw new Unreadable('damaged');
    let column = 0;
    for (const letter of match[1]) column = column * 26 + letter.charCodeAt(0) - 64;
    return [Number(match[2]) - 1, column - 1];
}

/**
 * @param {StoredCell} cell
 * @param {Book} book
 * @returns {Cell}
 */
function cellOf({ type, style, value: given, inline, hasFormula }, book) {
    const format = book.formats[style];
    /** @param {string} value */
    const text = (value) => (format?.forText ? { value, format } : value);
    const value = (type === 'inlineStr' && inline) || (given ?? inline);
    if (value !== undefined && (type === 'str' || type === 'inlineStr')) {
        return text(unescaped(value));
    }
    const stored = value?.trim();
    // XlsxWriter saves 0 as the result of every formula.
    if (hasFormula && (!stored || (stored === '0' && type === 'n' && book.needsCalculation))) {
        return UNCALCULATED;
    }
    if (type === 'e') return stored || '#VALUE!';
    if (!stored) return inline ? text(unescaped(inline)) : '';
    if (type === 'b') return isTrue(stored) ? 'TRUE' : 'FALSE';
    if (type === 's') {
        const shared = given === undefined ? unescaped(stored) : book.strings[Number(stored)];
        if (shared === undefined) throw new Unreadable('damaged');
        return text(shared);
    }
    if (type === 'd') {
        const [value, number] = [shortDate(stored), String(daysOf(stored))];
        return format && isNumber(number) ? { value, format, number } : value;
    }
    if (!isNumber(stored)) return stored;
    const { isFrom1904 } = book;
    const plain = numberText(stored, format, isFrom1904);
    return format ? { value: plain, format, number: stored, isFrom1904 } : plain;
}

/**
 * Gives each row of a merged range its cell, in the first column. Values that the range hides are
 * dropped.
 * @param {Cell[][]} rows
 * @param {string} range
 * @param {Book} book
 */
function merge(rows, range, book) {
    const corners = range.split(':').map(position);
    const [[top, left], [bottom, right] = corners[0]] = corners;
    const first = rows[top]?.[left];
    const repeated = { ...detailsOf(first), mergedFrom: top };
    for (let row = top; row <= bottom && row < rows.length; row++) {
        book.characters.spend(repeated.value.length + Math.abs(right - left) + 1);
        const cells = rows[row]?.fill('', left, right + 1);
        if (cells && first) cells[left] = row === top ? first : repeated;
    }
}

/**
 * A sheet's rows, from row 1. There are none if no cell has content. `hiddenRows` has the indexes
 * of the rows with content that are hidden or filtered out.
 * @param {AsyncIterable<string>} xml
 * @param {Book} book
 */
export async function readSheet(xml, book) {
    /** @type {Cell[][]} Empty rows and cells are holes. */
    const rows = [];
    /** @type {Set<number>} */
    const hiddenRows = new Set();
    let isHidden = false;
    /** @type {StoredCell} */
    let cell = { type: 'n', style: 0 };
    let [row, column, width, filledRows] = [-1, -1, 0, 0];

    /** @param {Cell} content */
    function put(content) {
        const { value: text } = detailsOf(content);
        if (!text.trim()) return;
        if (!(Number.isInteger(row) && row >= 0 && row < MAX_ROWS && column < MAX_COLUMNS)) {
            throw new Unreadable('damaged');
        }
        const separators = filledRows * width;
        if (!rows[row]) [rows[row], filledRows] = [[], filledRows + 1];
        width = Math.max(width, column + 1);
        book.characters.spend(text.length + filledRows * width - separators);
        rows[row][column] = content;
        if (isHidden) hiddenRows.add(row);
    }

    await readXML(xml, {
        open(name, { r, s, t, ref, hidden }, parent) {
            if (name === 'c' && parent === 'row') {
                [row, column] = r ? position(r) : [row, column + 1];
                cell = { type: t ?? 'n', style: Number(s ?? 0) };
            } else if (name === 'row' && parent === 'sheetData') {
                [row, column] = [r ? Number(r) - 1 : row + 1, -1];
                isHidden = isTrue(hidden);
            } else if (name === 'mergeCell' && ref) {
                merge(rows, ref, book);
            }
        },
        close(name, text, ancestors) {
            if (name === 'v') cell.value = text;
            else if (isTextRun(name, ancestors)) cell.inline = (cell.inline ?? '') + text;
            else if (name === 'f') cell.hasFormula = true;
            else if (name === 'c' && ancestors.at(-1) === 'row') put(cellOf(cell, book));
        },
    });
    book.characters.spend(rows.length - filledRows);
    return { rows, hiddenRows: [...hiddenRows] };
}
