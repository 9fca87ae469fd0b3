// Dates, durations and numbers in the page's language.

import { h, setText } from './dom.js';
import { nodeTime } from './node.js';
import { locale, t } from './i18n.js';

/** How often the texts of `since` are brought up to date, in milliseconds. */
const REFRESH = 15_000;

/** A function that formats a moment. Creating a formatter is slow, so that waits for its use. */
function dateFormat(options) {
    let format = null;
    return (at) => {
        format ??= new Intl.DateTimeFormat(locale, options);
        return format.format(new Date(at));
    };
}

const weekday = dateFormat({ weekday: 'long', day: 'numeric', month: 'long' });
const shortDay = dateFormat({ day: 'numeric', month: 'short' });
const NUMBER = new Intl.NumberFormat(locale, { maximumFractionDigits: 1 });

/** "14:05". */
export const clock = dateFormat({ hour: '2-digit', minute: '2-digit' });

/** Date and time in full, for tooltips and details. */
export const full = dateFormat({ dateStyle: 'medium', timeStyle: 'medium' });

/** "28 Dec 2026". */
export const calendarDate = dateFormat({ dateStyle: 'medium' });

/** "Mon 28 Dec, 09:00". */
export const dayAndTime = dateFormat({
    weekday: 'short', day: 'numeric', month: 'short', hour: '2-digit', minute: '2-digit',
});

/** "12,345" or "1.5". */
export const number = (value) => NUMBER.format(value);

/** "97%" for 0.97. */
export const percent = (share) => `${Math.round(share * 100)}%`;

/** Whether a moment is in the browser's current day. */
export const isToday = (at) => new Date(at).toDateString() === new Date().toDateString();

/** "Saturday 21 November", "Today" or "Yesterday". */
export function day(at) {
    const distance = new Date().setHours(0, 0, 0, 0) - new Date(at).setHours(0, 0, 0, 0);
    if (distance <= 0) return t('time.today');
    return distance <= 90_000_000 ? t('time.yesterday') : weekday(at);
}

/** A moment as the value of a `datetime-local` input, in the browser's time zone. */
export function localValue(at) {
    const date = new Date(at);
    return new Date(date - date.getTimezoneOffset() * 60_000).toISOString().slice(0, 16);
}

/** "45 s", "12 min", "1.5 h" or "3 d" for a number of seconds. */
export function duration(seconds) {
    const tenths = (unit) => Math.round(seconds / unit * 10) / 10;
    if (seconds < 59.5) return t('time.seconds', { count: Math.round(seconds) });
    if (seconds < 3570) return t('time.minutes', { count: Math.round(seconds / 60) });
    if (seconds < 172_800) return t('time.hours', { count: tenths(3600) });
    return t('time.days', { count: tenths(86_400) });
}

function sinceText(at) {
    const seconds = (nodeTime() - new Date(at)) / 1000;
    if (seconds < 60) return t('time.underMinute');
    if (seconds < 3600) return t('time.minutes', { count: Math.floor(seconds / 60) });
    if (seconds < 86_400) return t('time.hours', { count: Math.floor(seconds / 3600) });
    return shortDay(at);
}

/** A short "how long ago" that keeps itself current. */
export function since(at) {
    return h('time', { datetime: at, title: full(at), 'data-since': at }, sinceText(at));
}

setInterval(() => {
    for (const node of document.querySelectorAll('time[data-since]')) {
        setText(node, sinceText(node.dataset.since));
    }
}, REFRESH);

/** The name of an agent, project or link, with a label if it is archived or deleted. */
export function labelled({ name, status = 'active' }) {
    return status === 'active' ? name : t(`lifecycle.named.${status}`, { name });
}

let languages = null;

/** "Brazilian Portuguese" for pt-br. An unknown tag stays as it is. */
export function languageName(tag) {
    languages ??= new Intl.DisplayNames([locale], { type: 'language', fallback: 'code' });
    try {
        return languages.of(tag);
    } catch {
        return tag;
    }
}

/** "1.4 MB". */
export function sizeText(bytes) {
    if (bytes < 1024) return t('file.bytes', { count: bytes });
    const units = ['kB', 'MB', 'GB'];
    let size = bytes / 1024;
    while (size >= 1024 && units.length > 1) {
        size /= 1024;
        units.shift();
    }
    return `${size < 10 ? size.toFixed(1) : Math.round(size)} ${units[0]}`;
}
