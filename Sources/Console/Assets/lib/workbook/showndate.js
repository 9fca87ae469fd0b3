// Shows a date, time or duration in one section of its format.

import { DAY_SECONDS, dateOf } from './numbers.js';
import { DECIMAL_MARK, languageOf, REGION } from './region.js';

/** These locales stand for the computer's own long date and time. */
const SYSTEM_DATE = /^(?:f800|x-sysdate)$/i;
const SYSTEM_TIME = /^(?:f400|x-systime)$/i;
/** @type {Record<string, number>} */
const UNIT_SECONDS = { h: 3600, m: 60, s: 1 };
const MAX_SECOND_PLACES = 3;

/** @type {Map<string, Intl.DateTimeFormat>} Creating one takes far longer than using it. */
const formatters = new Map();

/**
 * @param {string} language
 * @param {Intl.DateTimeFormatOptions} options
 */
function formatter(language, options) {
    const key = language + JSON.stringify(options);
    const found = formatters.get(key)
        ?? new Intl.DateTimeFormat(language, { ...options, calendar: 'gregory', timeZone: 'UTC' });
    formatters.set(key, found);
    return found;
}

/** @type {(number: number, digits: number) => string} */
const padded = (number, digits) => String(Math.floor(number)).padStart(digits, '0');

/**
 * The name of a month or weekday, for a code such as `mmm` or `dddd`.
 * @param {string} code
 * @param {Date} date
 * @param {string | undefined} language
 * @param {boolean} hasDay Some languages inflect a month after its day.
 */
function nameOf(code, date, language, hasDay) {
    if (!language) return undefined;
    const width = code.length === 3 ? 'short' : 'long';
    if (code[0] !== 'm') {
        return formatter(language, { weekday: code === 'aaa' ? 'narrow' : width }).format(date);
    }
    const inflected = hasDay && formatter(language, { day: 'numeric', month: width })
        .formatToParts(date).find(({ type, value }) => type === 'month' && /\D/.test(value));
    const name = inflected ? inflected.value : formatter(language, { month: width }).format(date);
    return code.length === 5 ? name[0] : name;
}

/**
 * Undefined for eras, other calendars, and names in an unknown language.
 * @param {import('./format.js').Section} section
 * @param {number} days The stored number.
 * @param {boolean} isFrom1904
 */
export function shownDate({ kind, tokens, locale = '' }, days, isFrom1904) {
    const codes = tokens.map(({ code }) => code);
    const places = Math.min(codes.filter((code) => code === '0').length, MAX_SECOND_PLACES);
    const isDuration = kind === 'duration';
    // Rounding to seconds would move 23:59:59.9 to the next day, even if no time is shown.
    const perSecond = codes.some((code) => /^\[|^[hns]/.test(code)) ? 10 ** places : 1000;
    const ticks = Math.round((isDuration ? Math.abs(days) : days) * DAY_SECONDS * perSecond);
    const seconds = Math.floor(ticks / perSecond);
    const date = dateOf(seconds, isFrom1904);
    if (!date) return undefined;
    if (SYSTEM_DATE.test(locale)) {
        const dateStyle = REGION.startsWith('zh') ? 'long' : 'full';
        return formatter(REGION, { dateStyle }).format(date);
    }
    if (SYSTEM_TIME.test(locale)) return formatter(REGION, { timeStyle: 'medium' }).format(date);

    const hours = date.getUTCHours();
    const hasHalves = codes.some((code) => /.\/./.test(code));
    const hasDay = codes.some((code) => /^dd?$/.test(code));
    /** @type {Record<string, number>} */
    const numbers = {
        m: date.getUTCMonth() + 1, d: date.getUTCDate(), h: hasHalves ? hours % 12 || 12 : hours,
        n: date.getUTCMinutes(), s: date.getUTCSeconds(),
    };
    const fraction = [...padded(ticks - seconds * perSecond, places)];
    const texts = tokens.map(({ code, text }, at) => {
        if (/^[beg]$/.test(code)) return undefined;
        if (/^(?:mmm|ddd)/.test(code)) return nameOf(code, date, languageOf(locale), hasDay);
        if (/^aaa/.test(code)) return nameOf(code, date, locale ? languageOf(locale) : 'zh', false);
        if (code[0] === 'y') return String(date.getUTCFullYear()).slice(code.length > 2 ? 0 : -2);
        if (code[0] in numbers) return padded(numbers[code[0]], Math.min(code.length, 2));
        if (code[0] === '[') return padded(seconds / UNIT_SECONDS[code[1]], code.length - 2);
        if (/.\/./.test(code)) return text.split('/')[hours < 12 ? 0 : 1];
        if (code === '0') return fraction.shift() ?? '0';
        return code === '.' && codes[at + 1] === '0' ? DECIMAL_MARK : text;
    });
    if (texts.includes(undefined)) return undefined;
    return (isDuration && days < 0 ? '-' : '') + texts.join('').trim();
}
