// Turns the cells of one worksheet into CSV.

import { Unreadable } from './limits.js';
import { formatOf, numberText, shortDate } from './numbers.js';
import { readXML } from './xml.js';

/** The size of a sheet in the file format. */
const MAX_ROWS = 1048576;
const MAX_COLUMNS = 16384;
/** Stands for a formula that was saved without its result, in the style of `#DIV/0!`. */
const UNCALCULATED = '#UNCALCULATED!';
const GENERAL = formatOf(0);
const UNIT = String.raw`(?:[A-Z]{0,2}\p{Sc}|[A-Z]{3,4}|\p{Lo}{1,2}|\p{L}{1,3}\.|zł|Kč|kr|руб|грн)`;
/** A number, perhaps with a currency, but not a date such as 28.12.2026. */
const AMOUNT = new RegExp(
    String.raw`^(?!\d+\.\d\d?\.\d+$)-?${UNIT}?-?[\d\s.,'’]+${UNIT}?$`, 'u');

/**
 * What the sheets of a workbook share.
 * @typedef {object} Book
 * @property {string[]} strings
 * @property {import('./numbers.js').Format[]} formats By the index of a cell's style.
 * @property {boolean} isFrom1904
 * @property {boolean} keepsCurrencies Whether a number is followed by the currency of its format.
 * @property {boolean} needsCalculation Whether the file asks to be calculated when it is opened.
 * @property {import('./limits.js').Budget} characters What is left for the CSV.
 */

/** @typedef {{type: string, style: number, value?: string, hasFormula?: boolean}} Cell */

/**
 * Restores the characters that a workbook stores as `_x000D_`, for example.
 * @param {string} text
 */
export const unescaped = (text) => text.replace(
    /_x([\da-fA-F]{4})_/g, (_, code) => String.fromCharCode(Number.parseInt(code, 16)));

/**
 * Whether an element is part of a string's text, and not of its pronunciation.
 * @type {(name: string, parent?: string) => boolean}
 */
export const isTextRun = (name, parent) => name === 't' && parent !== 'rPh';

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
 * @param {Cell} cell
 * @param {Book} book
 */
function cellText({ type, style, value, hasFormula }, book) {
    if (value !== undefined && (type === 'str' || type === 'inlineStr')) return unescaped(value);
    const stored = value?.trim();
    // XlsxWriter saves 0 as the result of every formula.
    if (hasFormula && (!stored || (stored === '0' && type === 'n' && book.needsCalculation))) {
        return UNCALCULATED;
    }
    if (type === 'e') return stored || '#VALUE!';
    if (!stored) return '';
    if (type === 'b') return isTrue(stored) ? 'TRUE' : 'FALSE';
    if (type === 'd') return shortDate(stored);
    if (type !== 's') {
        const format = book.formats[style] ?? GENERAL;
        const text = numberText(stored, format, book.isFrom1904);
        return book.keepsCurrencies && format.currency ? `${text} ${format.currency}` : text;
    }
    const shared = book.strings[Number(stored)];
    if (shared === undefined) throw new Unreadable('damaged');
    return shared;
}

/**
 * Gives each row of a merged range its label or date, in the first column. An amount stays in the
 * first row, so that it counts once. Values that the range hides are dropped.
 * @param {string[][]} rows
 * @param {string} range
 * @param {Book} book
 */
function merge(rows, range, book) {
    const corners = range.split(':').map(position);
    const [[top, left], [bottom, right] = corners[0]] = corners;
    const text = rows[top]?.[left] ?? '';
    const repeated = AMOUNT.test(text.trim()) ? '' : text;
    for (let row = top; row <= bottom && row < rows.length; row++) {
        book.characters.spend(repeated.length + Math.abs(right - left) + 1);
        const cells = rows[row]?.fill('', left, right + 1);
        if (cells && text) cells[left] = row === top ? text : repeated;
    }
}

/** Also quotes the other separators that the server tries. */
const quoted = (text = '') =>
    (/[",;|\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text);

/**
 * A sheet with one record for each row, from row 1. It is empty if no cell has content.
 * `hiddenRows` has the numbers of the rows with content that are hidden or filtered out.
 * @param {AsyncIterable<string>} xml
 * @param {Book} book
 */
export async function readSheet(xml, book) {
    /** @type {string[][]} Empty rows and cells are holes. */
    const rows = [];
    /** @type {Set<number>} */
    const hiddenRows = new Set();
    let isHidden = false;
    /** @type {Cell} */
    let cell = { type: 'n', style: 0 };
    let [row, column, width, filledRows] = [-1, -1, 0, 0];

    /** @param {string} text */
    function put(text) {
        if (!(Number.isInteger(row) && row >= 0 && row < MAX_ROWS && column < MAX_COLUMNS)) {
            throw new Unreadable('damaged');
        }
        const separators = filledRows * width;
        if (!rows[row]) [rows[row], filledRows] = [[], filledRows + 1];
        width = Math.max(width, column + 1);
        book.characters.spend(text.length + filledRows * width - separators);
        rows[row][column] = text;
        if (isHidden) hiddenRows.add(row + 1);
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
        close(name, text, parent) {
            if (name === 'v' || isTextRun(name, parent)) {
                cell.value = (cell.value ?? '') + text;
            } else if (name === 'f') {
                cell.hasFormula = true;
            } else if (name === 'c' && parent === 'row') {
                const content = cellText(cell, book);
                if (content.trim()) put(content);
            }
        },
    });
    book.characters.spend(rows.length - filledRows);
    const csv = Array.from(rows, (cells) => (cells
        ? `${Array.from(cells, quoted).join(',')}${','.repeat(width - cells.length)}\n`
        : '\n')).join('');
    return hiddenRows.size > 0 ? { csv, hiddenRows: [...hiddenRows] } : { csv };
}
