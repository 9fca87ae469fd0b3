// The currency that a cell's number format shows.

import { CURRENCIES } from '../money.js';

const NAMES = new Intl.DisplayNames('en', { type: 'currency', fallback: 'none' });
/** The symbols that the import of ad spend knows. */
const SYMBOL = /(?:\b(?:US|CA|HK|A|R))?\$|[€£¥￥元円₽₴₸₹₺₫₩₪₦₱฿]|руб|грн|zł|\b(?:Rp|kr)\b/;
/** A currency with a locale such as `[$€-407]`, other brackets, padding and quoting. */
const MARKUP = /\[\$([^\]-]*)[^\]]*\]|\[[^\]]*\]|[_*].|["\\]/g;

/** @param {string} word */
const isCode = (word) => CURRENCIES.includes(word) || (word.length === 3 && NAMES.of(word));

/**
 * The code or symbol in a format such as `0.00 "USD"`, if it has one.
 * @param {string} format
 */
export function currencyOf(format) {
    const [shown] = format.replace(MARKUP, '$1').split(';');
    return shown.match(/[A-Z]+/g)?.find(isCode) ?? SYMBOL.exec(shown)?.[0];
}
