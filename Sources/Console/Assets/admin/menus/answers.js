// How the server reads a typed answer. Tests/Fixtures/rules.json holds the cases for both.

import { asciiDigit } from '../../lib/typed.js';

const INVISIBLE = /[\xad\u061c\u200b-\u200f\u202a-\u202e\u2060-\u2069\ufeff]|\u20e3|\p{VS}/gu;
const GROUPED = /^(?:[1-9]\d{0,2}([., '])(?:\d{3}\1)*|[1-9]\d?([., '])(?:\d\d\2)+)\d{3}$/;
const WORD = '\\p{L}\\p{M}\\p{Nd}';
const AROUND_ADDRESS = new RegExp(`^(?:[ "'(<[]|[^${WORD}!-~])+|[^${WORD}]+$`, 'gu');
const NAME_PART = `[${WORD}_%+'=&#-]+`;
const LABEL = `(?!-)[${WORD}-]+(?<!-)`;
const ADDRESS = new RegExp(`^(?=[${WORD}_])${NAME_PART}(?:\\.${NAME_PART})*@(?:${LABEL}\\.)+`
    + `(?=(?:[A-Za-z]{2,}|[^!-~]{2,}|xn--.+)$)${LABEL}$`, 'u');
// Words that have run into the name, or a next sentence that looks like a top-level domain.
const UNSPACED = '\\u0e00-\\u0eff\\u1000-\\u109f\\u1780-\\u17ff\\u3040-\\u9fff';
const RUN_IN = new RegExp(`^(?=[^@]*[${UNSPACED}])[^@]*[!-?A-~]|@[\\w-]+\\..*[^!-~]$`, 'u');
const ADDRESS_BYTES = 254;
const MAX_DIGITS = 15;

/** Without invisible characters, and with ASCII for digits and punctuation. */
const plain = (text) => text.replace(INVISIBLE, '').replace(/\p{Nd}/gu, asciiDigit)
    .replace(/[！-～]/g, (wide) => wide.normalize('NFKC')).replace(/\s/g, ' ')
    .replaceAll('。', '.').replaceAll('،', ',').replace(/[٬’]/g, "'")
    .replace(/[\u2010-\u2013\u2212]/g, '-').trim();

/** The digits of a whole number, which may be in groups; otherwise null. */
const whole = (text) => (/^\d+$/.test(text) || GROUPED.test(text) ? text.replace(/\D/g, '') : null);

/** The meanings of a number, without a separator but the decimal point. */
function meanings(text) {
    const [, sign, body] = /^([-+]?)(.*)$/.exec(plain(text));
    const [, head = '', point, fraction] = /^(.+)([.,٫])(\d+)$/.exec(body) ?? [];
    const fractional = whole(head) && !head.includes(point) && `${whole(head)}.${fraction}`;
    return [whole(body), fractional].filter(Boolean).map((digits) => sign + digits);
}

/** A number as a number field stores it; null if it has too many digits. */
function stored(number) {
    const [, sign, digits, fraction = ''] = /^\+?(-?)0*(\d*)(?:\.(\d*?)0*)?$/.exec(number);
    const count = digits.length + fraction.length;
    if (count > MAX_DIGITS) return null;
    return `${count ? sign : ''}${digits || 0}${fraction && `.${fraction}`}`;
}

/** The two meanings of an ambiguous number, each in a form that is not; otherwise null. */
export function readings(text) {
    const [first, second] = meanings(text);
    return second ? [first, stored(second) + (second.endsWith('0') ? '' : '0')] : null;
}

function number(text, fieldType) {
    const found = meanings(text);
    if (fieldType === 'text') return found.length ? text.trim() : null;
    return found.length === 1 ? stored(found[0]) : null;
}

function email(text) {
    const address = plain(text).replace(AROUND_ADDRESS, '').replace(/^mailto:/, '');
    return new TextEncoder().encode(address).length <= ADDRESS_BYTES && ADDRESS.test(address)
        && !RUN_IN.test(address) ? address : null;
}

function anyPhone(text) {
    const [, plus, rest] = /^\(*(\+?)(.*)$/.exec(plain(text));
    const digits = (plus ? rest.replace('(0)', '') : rest).replace(/[ ./()-]/g, '');
    return /^\d{7,15}$/.test(digits) ? plus + digits : null;
}

const READERS = { text: (text) => text.trim() || null, number, email, anyPhone, phone: () => null };

/** What a field of this type would store of a message; null if the message is no valid answer. */
export const answerIn = (text, answer, fieldType) => READERS[answer](text, fieldType);
