// Parses number formats such as `#,##0.00 "€";[Red]-0.00` or `mmm-yy`.

import { currencyOf } from './currency.js';
import { DATE_AND_TIME, SHORT_DATE } from './region.js';

const MAX_FORMAT_CHARACTERS = 255;
/** Quoted text, an escape or padding, and brackets. */
const MARKUP = /"[^"]*"?|[\\_*].|\[[^\]]*\]/;
/** A word, a run of one letter, or any other character. */
const CODE = /general|standard|am\/pm|a\/p|上午\/下午|e[+-]|aaa+|([ymdhs])\1*|./;
const TOKEN = new RegExp(`${MARKUP.source}|${CODE.source}`, 'gisu');
const CONDITION = /^\[(<=|>=|<>|<|>|=)\s*([-+.\de]+)\]$/i;
const ELAPSED = /^\[(?:h+|m+|s+)\]$/i;
/** The first digits of a long locale ID choose other numerals or another calendar. */
const FOREIGN_LOCALE = /^(?!(?:0?[01]){1,2}[\da-f]{4}$)[\da-f]{5,}$|,/i;

/**
 * `code` is the token in lower case, or empty for literal text. Where a code has no meaning, such
 * as the `d` of `0.00 USD`, the sheet shows its `text`.
 * @typedef {{code: string, text: string}} Token
 */

/**
 * The part of a format between semicolons.
 * @typedef {object} Section
 * @property {'number' | 'date' | 'time' | 'duration' | 'text'} kind
 * @property {Token[]} tokens Minutes have the code `n` or `nn`, to distinguish them from months.
 * @property {{operator: string, limit: number}} [condition]
 * @property {string} [locale] As in `[$-407]` or `[$-de-DE]`.
 * @property {boolean} [isUnsupported] Whether it needs other numerals, for example.
 */

/**
 * `digits` is the length to which a format such as `00000` pads a whole number.
 * @typedef {object} Format
 * @property {Section['kind']} kind
 * @property {Section[]} sections For numbers and dates.
 * @property {Section} [forText]
 * @property {number} digits
 * @property {string} [currency]
 */

/** These IDs show the computer's currency, which is not in the file. */
const LOCAL_CURRENCY = '[unsupported]';
/** These IDs are a time in some Asian languages, and a date in others. */
const TIME_OR_MONTH = '[<1]上午/下午h"时"mm"分";yyyy"年"m"月"';
const TIME_OR_DAY = '[<1]上午/下午h"时"mm"分"ss"秒";m"月"d"日"';

/**
 * The formats that a workbook names only by ID. Those in 27 to 36 and 50 to 58 differ between
 * Chinese, Japanese and Korean, and are listed in Chinese. Those from 59 are Thai.
 * @type {[string, ...number[]][]}
 */
const BUILT_IN = [
    ['0', 1, 59], ['0.00', 2, 60], ['#,##0', 3, 61], ['#,##0.00', 4, 62],
    ['#,##0;(#,##0)', 37, 38], ['#,##0.00;(#,##0.00)', 39, 40], ['#,##0;(#,##0);-', 41],
    ['#,##0.00;(#,##0.00);-', 43], [LOCAL_CURRENCY, 5, 6, 7, 8, 42, 44],
    ['0%', 9, 67], ['0.00%', 10, 68], ['0.00E+00', 11], ['##0.0E+0', 48],
    ['# ?/?', 12, 69], ['# ??/??', 13, 70],
    [SHORT_DATE, 14, 71, 81], [DATE_AND_TIME, 22, 77], ['d-mmm-yy', 15, 72], ['d-mmm', 16, 73],
    ['mmm-yy', 17, 74], ['h:mm AM/PM', 18], ['h:mm:ss AM/PM', 19], ['h:mm', 20, 75],
    ['h:mm:ss', 21, 76], ['mm:ss', 45, 78], ['[h]:mm:ss', 46, 79], ['mm:ss.0', 47, 80],
    ['yyyy"年"m"月"', 27, 36, 50, 57], ['m"月"d"日"', 28, 29, 51, 54, 58], ['m-d-yy', 30],
    ['yyyy"年"m"月"d"日"', 31], ['h"时"mm"分"', 32], ['h"时"mm"分"ss"秒"', 33],
    [TIME_OR_MONTH, 34, 52, 55], [TIME_OR_DAY, 35, 53, 56],
];

/** @param {Token[]} tokens */
function markMinutes(tokens) {
    const units = tokens.filter(({ code }) => /^\[?[ymdhs]/.test(code));
    for (const [at, token] of units.entries()) {
        const isInTime = /^\[?h/.test(units[at - 1]?.code ?? '')
            || /^\[?s/.test(units[at + 1]?.code ?? '');
        if (isInTime && /^mm?$/.test(token.code)) token.code = token.code.replaceAll('m', 'n');
    }
}

/** @param {Token[]} tokens */
function kindOf(tokens) {
    const codes = tokens.map(({ code }) => code).join('').replace(/(s\]?)[.,]0+/, '$1');
    if (codes.includes('@')) return 'text';
    // Programs also write units without quotes, as in `0.00 USD`.
    if (/[0#?]|general|standard/.test(codes)) return 'number';
    if (codes.includes('[')) return 'duration';
    if (tokens.some(({ code }) => /^(?:[ymdbeg]|aaa)/.test(code))) return 'date';
    return /[hs]/.test(codes) ? 'time' : 'number';
}

/** @param {string[]} words */
function sectionOf(words) {
    /** @type {Section} */
    const section = { kind: 'number', tokens: [] };
    /** @param {string} text */
    const literal = (text) => section.tokens.push({ code: '', text });
    for (const word of words) {
        const condition = CONDITION.exec(word);
        if (condition) {
            section.condition = { operator: condition[1], limit: Number(condition[2]) };
        } else if (word.startsWith('[$')) {
            const [symbol, ...locale] = word.slice(2, -1).split('-');
            literal(symbol);
            section.locale ||= locale.join('-');
            section.isUnsupported ||= FOREIGN_LOCALE.test(section.locale);
        } else if (word[0] === '[' && !ELAPSED.test(word)) {
            section.isUnsupported ||= /^\[(?:dbnum|natnum|unsupported)/i.test(word);
        } else if (word[0] === '"') {
            literal(word.replaceAll('"', ''));
        } else if (word[0] === '\\') {
            literal(word.slice(1));
        } else if (word[0] === '_') {
            literal(' ');
        } else if (word[0] !== '*') {
            section.tokens.push({ code: word.toLowerCase(), text: word });
        }
    }
    markMinutes(section.tokens);
    section.kind = kindOf(section.tokens);
    return section;
}

/**
 * Undefined for a format that shows the value as it is.
 * @param {number} id
 * @param {string} [definition] The workbook's own, such as `dd/mm/yy`.
 * @returns {Format | undefined}
 */
export function formatOf(id, definition) {
    const code = (definition ?? BUILT_IN.find((entry) => entry.includes(id))?.[0] ?? '')
        .slice(0, MAX_FORMAT_CHARACTERS);
    if (/^(?:general|standard|@|)$/i.test(code)) return undefined;
    /** @type {string[][]} */
    const parts = [[]];
    for (const word of code.match(TOKEN) ?? []) {
        if (word === ';') parts.push([]);
        else parts[parts.length - 1].push(word);
    }
    const sections = parts.map(sectionOf);
    const [{ kind, tokens }] = sections;
    const hasText = sections.length > 3 || sections.at(-1)?.kind === 'text';
    const forText = hasText ? sections.pop() : undefined;
    const digits = /^0*$/.exec(tokens.map((each) => each.code).join(''))?.[0].length ?? 0;
    return { kind, sections, forText, digits, currency: currencyOf(code) };
}

/** @type {(value: number, condition: NonNullable<Section['condition']>) => boolean} */
const meets = (value, { operator, limit }) =>
    operator.includes(value < limit ? '<' : value > limit ? '>' : '=');

/**
 * The section that shows a number. One that is only for negative numbers shows no minus sign.
 * @param {Format} format
 * @param {number} value
 * @returns {{section?: Section, isSigned: boolean}}
 */
export function sectionFor({ sections }, value) {
    const defaults = [
        { operator: sections.length > 2 ? '>' : '>=', limit: 0 }, { operator: '<', limit: 0 }];
    for (const [at, section] of sections.entries()) {
        const condition = section.condition ?? (at < sections.length - 1 && defaults[at]);
        if (!condition) {
            const first = sections[0].condition ?? defaults[0];
            const isForNegatives = at === 1 && first.limit === 0 && first.operator[0] === '>';
            return { section, isSigned: !isForNegatives };
        }
        if (meets(value, condition)) {
            return { section, isSigned: meets(0, condition) || meets(-value, condition) };
        }
    }
    return { isSigned: true };
}
