// The values of customer fields: how they are shown, entered and checked.

import { select } from './dialog.js';
import { h } from './dom.js';
import { loadTexts, locale, t } from './i18n.js';
import { isWebURL } from './rules.js';
import { decimal, digits, plain } from './typed.js';

await loadTexts('profile');

const VALUE_BYTES = 1024;
const MAX_DIGITS = 15;
const DATE = new Intl.DateTimeFormat(locale, { dateStyle: 'medium', timeZone: 'UTC' });
/** Without grouping, because many numbers are order numbers or years. */
const NUMBER = new Intl.NumberFormat('en', {
    useGrouping: false, maximumSignificantDigits: MAX_DIGITS,
});

/** A field's value in a profile, or null. A key can be a name such as "constructor". */
export const storedValue = ({ fields }, key) => (Object.hasOwn(fields, key) ? fields[key] : null);

/** A value as the content of its control. */
export function controlText(value) {
    return typeof value === 'number' ? NUMBER.format(value) : String(value ?? '');
}

/** A value for reading. */
export function valueText({ type }, value) {
    if (value === null) return '';
    if (type === 'boolean') return t(value ? 'profile.yes' : 'profile.no');
    return type === 'date' ? DATE.format(new Date(value)) : controlText(value);
}

/** An empty control for a field. `unset` names the lack of a value. */
export function valueControl({ type, choices }, unset) {
    if (type === 'choice') return select([['', unset], ...choices.map((each) => [each, each])], '');
    if (type === 'boolean') {
        return select([['', unset], ['true', t('profile.yes')], ['false', t('profile.no')]], '');
    }
    if (type === 'date') return h('input', { type: 'date', max: '9999-12-31' });
    return h('input', { placeholder: unset, autocomplete: 'off', enterkeyhint: 'done' },
        type === 'link' ? { inputmode: 'url', spellcheck: 'false', autocapitalize: 'none' }
            : { dir: 'auto' });
}

function readNumber(text) {
    const [, sign, rest] = /^([-−]?)(.*)$/s.exec(plain(text));
    // `decimal` drops brackets and quotes, but "(5)" can mean -5.
    const amount = /^[+\d.,٫]/.test(rest) ? decimal(rest) : NaN;
    const size = (digits(rest) || rest.replace(/\D/g, '')).replace(/^0+/, '').length;
    if (Number.isNaN(amount)) return { error: t('profile.error.number') };
    if (size > MAX_DIGITS) return { error: t('profile.error.digits', { max: MAX_DIGITS }) };
    return { value: sign && amount ? -amount : amount };
}

function readLink(text) {
    const url = /^[^\s/:@]+\.[^\s/:@]+(\/|$)/.test(text) ? `https://${text}` : text;
    return isWebURL(url) ? { value: url } : { error: t('profile.error.link') };
}

/** Reads a control as { value }, which is null if the control is empty, or as { error }. */
export function readValue({ type }, control) {
    if (type === 'date' && !control.validity.valid) return { error: t('profile.error.date') };
    const text = control.value.trim();
    if (!text) return { value: null };
    const size = new TextEncoder().encode(text).length;
    if (size > VALUE_BYTES) return { error: t('profile.error.long', { size, max: VALUE_BYTES }) };
    if (type === 'number') return readNumber(text);
    if (type === 'link') return readLink(text);
    return { value: type === 'boolean' ? text === 'true' : text };
}
