// Amounts of money. They stay decimal strings, because a number would round them.

import { locale } from './i18n.js';
import { plain } from './typed.js';

const WHOLE = new Intl.NumberFormat(locale);
const CRYPTO = ['USDT', 'USDC', 'TON', 'TRX', 'BTC', 'ETH', 'BNB', 'SOL', 'LTC'];
/** The currencies with three or more decimal places. */
const FINE = [...CRYPTO, 'BHD', 'IQD', 'JOD', 'KWD', 'LYD', 'OMR', 'TND'];

/** Currencies to suggest. The server knows all of ISO 4217. */
export const CURRENCIES = ['USD', 'EUR', 'CNY', 'GBP', 'RUB', 'UAH', 'INR', 'BRL', 'XTR',
    ...CRYPTO];

/** "1,234.50 USD" for "1234.50", which may have a minus sign. */
export function moneyText(amount, currency) {
    const [, sign, whole, fraction] = /^(-?)(\d+)(.*)$/.exec(amount);
    // Cryptocurrencies have up to nine places, which are mostly zeros.
    const places = fraction.length > 4 ? fraction.replace(/(?<=\d\d)0+$/, '') : fraction;
    return `${sign && '−'}${WHOLE.format(BigInt(whole))}${places}\u00a0${currency}`;
}

/**
 * The decimal string for a typed amount such as "19,90" or "1,234.50"; empty if it is none.
 * "1,500" can mean 1.5 or 1500, and so can "1.500" unless the currency has that many places.
 */
export function readAmount(text, currency) {
    const typed = plain(text).replace(/[٫。]/, '.');
    const [, whole, point, fraction] = /^([\d\s.,'’٬]*?)(?:([.,])(\d+))?$/.exec(typed) ?? [];
    if (whole === undefined) return '';
    const isGrouped = /^[1-9]\d{0,2}([\s.,'’٬])\d{3}(\1\d{3})*$/;
    if (isGrouped.test(typed) && (!point || whole.includes(point))) return typed.replace(/\D/g, '');
    if (isGrouped.test(typed) && !(point === '.' && FINE.includes(currency))) return '';
    if (/\D/.test(whole) && (!isGrouped.test(whole) || whole.includes(point))) return '';
    return typed && `${whole.replace(/\D/g, '') || '0'}${point ? `.${fraction}` : ''}`;
}
