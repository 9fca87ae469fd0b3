// A spreadsheet program takes separators, short dates and names of months from the computer's
// regional settings, which a workbook does not store. The browser's language stands in for them.

// Unlike `navigator.language`, the default locale is always a valid tag.
export const REGION = new Intl.Locale(new Intl.NumberFormat().resolvedOptions().locale,
    { calendar: 'gregory', numberingSystem: 'latn' }).toString();

const numberParts = new Intl.NumberFormat(REGION).formatToParts(1234567.5);
export const DECIMAL_MARK = numberParts.find(({ type }) => type === 'decimal')?.value ?? '.';
export const GROUP_MARK = numberParts.find(({ type }) => type === 'group')?.value ?? ',';

/** @type {Record<string, string>} */
const LETTERS = { year: 'y', month: 'm', day: 'd' };
/** As a number format, such as `dd"."mm"."yyyy`. */
export const SHORT_DATE = new Intl.DateTimeFormat(REGION).formatToParts(new Date(2001, 1, 3))
    .map(({ type, value }) => LETTERS[type]?.repeat(value.length) ?? `"${value}"`).join('');
export const DATE_AND_TIME = `${SHORT_DATE} h:mm`;

/**
 * By the last ten bits of a Windows locale ID.
 * @type {Record<number, string>}
 */
const LANGUAGES = {
    1: 'ar', 4: 'zh', 5: 'cs', 7: 'de', 9: 'en', 10: 'es', 12: 'fr', 16: 'it', 17: 'ja', 18: 'ko',
    19: 'nl', 21: 'pl', 22: 'pt', 25: 'ru', 29: 'sv', 30: 'th', 31: 'tr', 33: 'id', 34: 'uk',
    42: 'vi',
};

/**
 * The language of a format's locale, such as `407` or `de-DE`. Undefined if it is unknown.
 * @param {string} [locale]
 */
export function languageOf(locale) {
    // Without a locale, Excel has English names in these three languages.
    if (!locale) return /^(?:zh|ja|ko)\b/.test(REGION) ? 'en' : REGION;
    if (!/^[\da-f]+$/i.test(locale)) return /^[a-z]{2}(?=-|$)/.exec(locale)?.[0];
    return LANGUAGES[Number.parseInt(locale, 16) % 1024];
}
