// Amounts of money. They stay decimal strings, because a number would round them.

import { locale } from './i18n.js';

const WHOLE = new Intl.NumberFormat(locale);

/** "1,234.50 USD" for "1234.50", which may have a minus sign. */
export function moneyText(amount, currency) {
    const [, sign, whole, fraction] = /^(-?)(\d+)(.*)$/.exec(amount);
    return `${sign && '−'}${WHOLE.format(BigInt(whole))}${fraction}\u00a0${currency}`;
}
