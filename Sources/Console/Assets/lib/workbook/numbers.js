// Turns a cell's number into text that does not depend on a locale. Only its format tells whether
// the number is a date.

import { currencyOf } from './currency.js';

/** Spreadsheets keep this many digits. Further ones are noise of binary fractions. */
const EXACT_DIGITS = 15;
const DAY_SECONDS = 86400;
const END_OF_DATES = Date.UTC(10000, 0, 1);
const MAX_FORMAT_CHARACTERS = 255;
const DECIMAL = /^[+-]?(?=\.?\d)(\d*)(?:\.(\d*))?(?:e([+-]?\d+))?$/i;
/** Quoted and escaped text, padding, colours, conditions and locales, but not `[h]`. */
const DECORATION = /"[^"]*"|[\\_*].|\[(?!(?:h+|m+|s+)\])[^\]]*\]/g;

/**
 * `digits` is the length to which a format such as `00000` pads a whole number.
 * @typedef {{kind: 'number' | 'date' | 'time' | 'duration', digits?: number,
 *     currency?: string}} Format
 */

/**
 * Ranges of built-in format IDs. Those in 27 to 36 and 50 to 58 are Chinese, Japanese and Korean,
 * and those from 71 are Thai. An ID that is a date in one language and a time in another is listed
 * as a time, which keeps its date if it has one.
 * @type {[number, number, Format['kind']][]}
 */
const BUILT_IN = [
    [14, 17, 'date'], [18, 21, 'time'], [22, 22, 'date'], [27, 31, 'date'], [32, 35, 'time'],
    [36, 36, 'date'], [45, 45, 'time'], [46, 46, 'duration'], [47, 47, 'time'], [50, 51, 'date'],
    [52, 53, 'time'], [54, 54, 'date'], [55, 56, 'time'], [57, 58, 'date'], [71, 74, 'date'],
    [75, 76, 'time'], [77, 77, 'date'], [78, 78, 'time'], [79, 79, 'duration'], [80, 80, 'time'],
    [81, 81, 'date'],
];

/**
 * @param {number} id
 * @param {string} [code] The workbook's own definition, such as `dd/mm/yy`.
 * @returns {Format}
 */
export function formatOf(id, code) {
    if (code === undefined) {
        return { kind: BUILT_IN.find(([from, to]) => from <= id && id <= to)?.[2] ?? 'number' };
    }
    const [symbols] = code.slice(0, MAX_FORMAT_CHARACTERS).toLowerCase()
        .replace(DECORATION, '').replace(/(s\]?)[.,]0+/, '$1').split(';');
    const currency = currencyOf(code.slice(0, MAX_FORMAT_CHARACTERS));
    if (/^0+$/.test(symbols)) return { kind: 'number', digits: symbols.length, currency };
    // Programs also write units without quotes, as in `0.00 USD`.
    if (/[0#?]|general|standard/.test(symbols)) return { kind: 'number', currency };
    if (symbols.includes('[')) return { kind: 'duration' };
    if (/[yd]|aaa/.test(symbols)) return { kind: 'date' };
    if (/[hs]/.test(symbols)) return { kind: 'time' };
    return { kind: symbols.includes('m') ? 'date' : 'number' };
}

/**
 * A stored number without an exponent. A whole number keeps all its digits, as it may be an ID.
 * @param {string} stored
 */
function plainNumber(stored) {
    const value = Number(stored);
    if (value === 0) return '0';
    const exact = Number.isInteger(value) && Math.abs(value) >= 10 ** EXACT_DIGITS
        ? stored : value.toPrecision(EXACT_DIGITS);
    const [, whole, fraction = '', exponent = '0'] = DECIMAL.exec(exact) ?? [];
    const point = whole.length + Number(exponent);
    const digits = '0'.repeat(Math.max(0, 1 - point)) + (whole + fraction).padEnd(point, '0');
    const before = digits.slice(0, Math.max(1, point));
    const after = digits.slice(before.length).replace(/0+$/, '');
    return `${value < 0 ? '-' : ''}${before}${after && `.${after}`}`;
}

/** @param {number} seconds */
function clock(seconds) {
    const length = Math.abs(seconds);
    const units = [Math.floor(length / 3600), Math.floor(length / 60) % 60, length % 60];
    return (seconds < 0 ? '-' : '') + units.map((n) => String(n).padStart(2, '0')).join(':');
}

/**
 * An ISO date without fractions of a second, and without the time at midnight.
 * @param {string} iso
 */
export const shortDate = (iso) => iso.replace(/\.\d+/, '').replace(/T00:00:00Z?$/, '');

/**
 * @param {string} stored
 * @param {Format} format
 * @param {boolean} isFrom1904 Whether the workbook counts days from 1904 instead of 1900.
 */
export function numberText(stored, { kind, digits = 0 }, isFrom1904) {
    if (kind === 'number' && /^\d+$/.test(stored)) return stored.padStart(digits, '0');
    const value = Number(stored);
    if (!DECIMAL.test(stored) || !Number.isFinite(value)) return stored;
    if (kind === 'number') {
        return plainNumber(stored).replace(/^\d+$/, (whole) => whole.padStart(digits, '0'));
    }
    // Rounding to seconds would move 23:59:59.9 to the next day.
    const seconds = Math.floor(Math.round(value * DAY_SECONDS * 1000) / 1000);
    const hasNoDay = value >= 0 && value < 1 && (kind === 'time' || !isFrom1904);
    if (kind === 'duration' || hasNoDay) return clock(seconds);
    // Excel counts 29 February 1900, which did not exist, as day 60.
    const start = isFrom1904
        ? Date.UTC(1904, 0, 1) : Date.UTC(1899, 11, value > 0 && value < 60 ? 31 : 30);
    const time = start + seconds * 1000;
    if (Math.abs(time) >= END_OF_DATES) return plainNumber(stored);
    return shortDate(new Date(time).toISOString().slice(0, -1));
}
