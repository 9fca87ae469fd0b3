// Shows a number in one section of its format. It works on decimal digits, so that 1.005 rounds up
// and a long ID loses none.

import { DECIMAL_MARK, GROUP_MARK } from './region.js';

const MAX_DENOMINATOR_DIGITS = 3;

/** @typedef {import('./format.js').Token} Token */

/** @param {Token} [token] */
const isPlaceholder = (token) => /^[0#?]$/.test(token?.code ?? '');

/** @type {(token: Token) => string} What a placeholder shows if there is no digit for it. */
const padding = ({ code }) => (code === '0' ? '0' : '');

/**
 * The digits before and after the point, without leading and trailing zeros.
 * @param {string} number Such as `1234.5`.
 * @param {number} shift How many places the point moves to the right first.
 * @param {number} places
 */
function rounded(number, shift, places) {
    const [whole, fraction = ''] = number.split('.');
    const exponent = shift + places - fraction.length;
    const [digits, scale] = [BigInt(whole + fraction), 10n ** BigInt(Math.abs(exponent))];
    const units = String(exponent < 0 ? (digits + scale / 2n) / scale : digits * scale)
        .padStart(places, '0');
    const point = units.length - places;
    return [units.slice(0, point).replace(/^0+/, ''), units.slice(point).replace(/0+$/, '')];
}

/**
 * Fills the placeholders from the right. The first takes all digits that are left.
 * @param {Token[]} tokens
 * @param {string} digits
 */
function wholePart(tokens, digits) {
    const first = tokens.findIndex(isPlaceholder);
    const isGrouped = tokens.some(({ code }, at) => code === ',' && at > first && first >= 0);
    let [text, count] = ['', 0];
    /** @param {string} digit */
    function prepend(digit) {
        const endsGroup = digit && isGrouped && count > 0 && count % 3 === 0;
        text = digit + (endsGroup ? GROUP_MARK : '') + text;
        count += digit.length;
    }
    for (let at = tokens.length - 1; at >= 0; at--) {
        const token = tokens[at];
        if (isPlaceholder(token)) prepend(digits.at(-1 - count) ?? padding(token));
        else if (token.code !== ',' || at < first || first < 0) text = token.text + text;
        while (at === first && count < digits.length) prepend(digits[digits.length - 1 - count]);
    }
    return first < 0 ? text + digits : text;
}

/**
 * @param {Token[]} all
 * @param {string} number
 */
function decimal(all, number) {
    let shift = all.some(({ code }) => code === '%') ? 2 : 0;
    /** @type {Token[]} */
    const tokens = [];
    for (const [at, token] of all.entries()) {
        // Each comma after the digits divides by a thousand.
        const scales = token.code === ',' && isPlaceholder(tokens.at(-1))
            && !isPlaceholder(all.slice(at).find(({ code }) => code !== ','));
        if (scales) shift -= 3;
        else tokens.push(token);
    }
    const point = tokens.findIndex(({ code }) => code === '.');
    const after = point < 0 ? [] : tokens.slice(point + 1);
    const [whole, fraction] = rounded(number, shift, after.filter(isPlaceholder).length);
    let place = 0;
    const end = after.map((token) =>
        (isPlaceholder(token) ? fraction[place++] ?? padding(token) : token.text)).join('');
    const mark = fraction || after.some(({ code }) => code === '0') ? DECIMAL_MARK : '';
    const text = wholePart(point < 0 ? tokens : tokens.slice(0, point), whole) + mark + end;
    return { text, isZero: !whole && !fraction };
}

/**
 * The denominator of the fraction that is nearest to a value.
 * @param {number} value
 * @param {number} digits
 */
function bestDenominator(value, digits) {
    /** @param {number} denominator */
    const error = (denominator) => Math.abs(Math.round(value * denominator) / denominator - value);
    let best = 1;
    for (let each = 2; each < 10 ** digits; each++) if (error(each) < error(best)) best = each;
    return best;
}

/**
 * A format such as `# ?/?` or `?/8`.
 * @param {Token[]} tokens
 * @param {number} slash
 * @param {number} value
 */
function fraction(tokens, slash, value) {
    let [start, end] = [slash, slash + 1];
    while (isPlaceholder(tokens[start - 1])) start -= 1;
    while (/^[\d#?]$/.test(tokens[end]?.code ?? '')) end += 1;
    const below = tokens.slice(slash + 1, end).map(({ code }) => code).join('');
    const fixed = Number(below);
    if (!fixed && below.length > MAX_DENOMINATOR_DIGITS) return undefined;
    const denominator = fixed || bestDenominator(value % 1, below.length);
    const parts = Math.round(value * denominator);
    if (!Number.isSafeInteger(parts)) return undefined;
    const before = tokens.slice(0, start);
    const isMixed = before.some(isPlaceholder);
    const whole = isMixed ? Math.floor(parts / denominator) : 0;
    const numerator = parts - whole * denominator;
    const text = isMixed && numerator === 0 ? wholePart(before, String(whole)).trimEnd()
        : `${wholePart(before, whole ? String(whole) : '')}${numerator}/${denominator}`;
    return { text: text + tokens.slice(end).map((each) => each.text).join(''), isZero: !parts };
}

/**
 * Undefined for scientific notation, which would drop the digits of an ID or a phone number.
 * @param {Token[]} tokens
 * @param {string} number Without a sign or an exponent.
 * @param {boolean} isNegative
 */
export function shownNumber(tokens, number, isNegative) {
    if (tokens.some(({ code }) => code === 'e+' || code === 'e-')) return undefined;
    const slashes = tokens.flatMap(({ code }, at) => (code === '/' ? at : []));
    const [slash] = slashes;
    let shown;
    if (!tokens.some(isPlaceholder)) {
        const isGeneral = (/** @type {Token} */ { code }) => /^(?:general|standard|@)$/.test(code);
        const text = tokens.map((token) =>
            (isGeneral(token) ? number.replace('.', DECIMAL_MARK) : token.text)).join('');
        shown = { text, isZero: !tokens.some(isGeneral) };
    } else if (slashes.length === 1 && isPlaceholder(tokens[slash - 1])
        && /^[\d#?]$/.test(tokens[slash + 1]?.code ?? '')) {
        shown = fraction(tokens, slash, Number(number));
    } else {
        shown = decimal(tokens, number);
    }
    return shown && (isNegative && !shown.isZero ? '-' : '') + shown.text.trim();
}
