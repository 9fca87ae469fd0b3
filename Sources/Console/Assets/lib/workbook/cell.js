// A cell has a value, such as `0.15`, and a text that the sheet shows, such as `15%`.

import { sectionFor } from './format.js';
import { plainNumber } from './numbers.js';
import { shownDate } from './showndate.js';
import { shownNumber } from './shownnumber.js';

/**
 * @typedef {object} Details
 * @property {string} value It does not depend on a locale.
 * @property {import('./format.js').Format} [format]
 * @property {string} [number] What a number or date is stored as.
 * @property {boolean} [isFrom1904]
 * @property {number} [mergedFrom] The index of the row above whose merged cell covers this one.
 */

/**
 * Most cells are only a value, which saves memory.
 * @typedef {string | Details} Cell
 */

/**
 * @param {Cell} [cell]
 * @returns {Details}
 */
export const detailsOf = (cell = '') => (typeof cell === 'string' ? { value: cell } : cell);

/**
 * The text that the sheet shows. Undefined if its format cannot be reproduced.
 * @param {Details} cell
 */
export function shownText({ value, format, number, isFrom1904 = false }) {
    if (!format) return value;
    if (number === undefined) {
        return format.forText?.tokens.map(({ code, text }) => (code === '@' ? value : text))
            .join('').trim() ?? value;
    }
    const { section, isSigned } = sectionFor(format, Number(number));
    if (!section) return value;
    if (section.isUnsupported) return undefined;
    if (section.kind !== 'number' && section.kind !== 'text') {
        return shownDate(section, Number(number), isFrom1904);
    }
    return shownNumber(section.tokens, plainNumber(number).replace('-', ''),
        isSigned && Number(number) < 0);
}

/**
 * Whether a cell is a date that shows only a month or a year, such as `Dec-26`.
 * @param {Details} cell
 */
export function hidesDay({ format, number }) {
    const section = format && number && sectionFor(format, Number(number)).section;
    if (!section || section.kind !== 'date') return false;
    return !section.tokens.some(({ code }) => /^(?:d|aaa)/.test(code));
}
