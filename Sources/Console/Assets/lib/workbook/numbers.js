// Turns a cell's number into text that does not depend on a locale. Only its format tells whether
// the number is a date.

/** Spreadsheets keep this many digits. Further ones are noise of binary fractions. */
const EXACT_DIGITS = 15;
export const DAY_SECONDS = 86400;
const END_OF_DATES = Date.UTC(10000, 0, 1);
const DECIMAL = /^[+-]?(?=\.?\d)(\d*)(?:\.(\d*))?(?:e([+-]?\d+))?$/i;

/** @param {string} stored */
export const isNumber = (stored) => DECIMAL.test(stored) && Number.isFinite(Number(stored));

/**
 * A stored number without an exponent. A whole number keeps all its digits, as it may be an ID.
 * @param {string} stored
 */
export function plainNumber(stored) {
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
 * A stored time as a date in UTC, unless it is out of range.
 * @param {number} seconds
 * @param {boolean} isFrom1904 Whether the workbook counts days from 1904 instead of 1900.
 */
export function dateOf(seconds, isFrom1904) {
    // Excel counts 29 February 1900, which did not exist, as day 60.
    const isEarly = seconds > 0 && seconds < 60 * DAY_SECONDS;
    const start = isFrom1904 ? Date.UTC(1904, 0, 1) : Date.UTC(1899, 11, isEarly ? 31 : 30);
    const time = start + seconds * 1000;
    return Math.abs(time) < END_OF_DATES ? new Date(time) : undefined;
}

/**
 * The number that an ISO date or time would be stored as, counted from 1900.
 * @param {string} iso
 */
export function daysOf(iso) {
    const [, day = '1899-12-30', time] = /^(\d{4}-\d\d-\d\d)?T?([\d:.]*)/.exec(iso) ?? [];
    const days = (Date.parse(`${day}T${time || '00:00'}Z`) - Date.UTC(1899, 11, 30))
        / (DAY_SECONDS * 1000);
    return days >= 2 && days < 61 ? days - 1 : days;
}

/**
 * @param {string} stored
 * @param {import('./format.js').Format | undefined} format
 * @param {boolean} isFrom1904
 */
export function numberText(stored, format, isFrom1904) {
    const { kind = 'number', digits = 0 } = format ?? {};
    if (kind === 'number' || kind === 'text') {
        const text = /^\d+$/.test(stored) ? stored : plainNumber(stored);
        return /^\d+$/.test(text) ? text.padStart(digits, '0') : text;
    }
    const value = Number(stored);
    // Rounding to seconds would move 23:59:59.9 to the next day.
    const seconds = Math.floor(Math.round(value * DAY_SECONDS * 1000) / 1000);
    const hasNoDay = value >= 0 && value < 1 && (kind === 'time' || !isFrom1904);
    if (kind === 'duration' || hasNoDay) return clock(seconds);
    const date = dateOf(seconds, isFrom1904);
    return date ? shortDate(date.toISOString().slice(0, -1)) : plainNumber(stored);
}
