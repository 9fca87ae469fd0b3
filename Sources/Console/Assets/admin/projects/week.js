// Arithmetic on weekly opening periods, { day, from, to }, as minutes since Monday 00:00.

import { bare } from '../../lib/typed.js';

export const DAYS = ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'];
export const DAY_MINUTES = 1440;
const WEEK_MINUTES = 7 * DAY_MINUTES;

/** The minutes since midnight of "9", "0930", "9:30" or "24:00", or NaN. */
export function minutesOf(text) {
    const [, hour, minute = '0'] = /^(\d{1,2}?)(?:[:.٫]?([0-5]\d))?$/.exec(bare(text)) ?? [];
    const minutes = Number(hour) * 60 + Number(minute);
    return minutes <= DAY_MINUTES ? minutes : NaN;
}

/** "09:30" for 570. */
export const timeOf = (minutes) => [Math.floor(minutes / 60), minutes % 60]
    .map((part) => String(part).padStart(2, '0')).join(':');

/** The length of a period in minutes, or NaN if its times are not valid. */
export function lengthOf(span) {
    const [from, to] = [minutesOf(span.from), minutesOf(span.to)];
    if (from === DAY_MINUTES || (from === to && to !== 0)) return NaN;
    return to > from ? to - from : to + DAY_MINUTES - from;
}

/** Whether a period continues after midnight. */
export const isOvernight = (span) => minutesOf(span.from) + lengthOf(span) > DAY_MINUTES;

/** One flag for each minute of the week: 1 if open. */
export function openMinutes(spans) {
    const open = new Uint8Array(WEEK_MINUTES);
    for (const span of spans) {
        const start = DAYS.indexOf(span.day) * DAY_MINUTES + minutesOf(span.from);
        const end = start + lengthOf(span);
        for (let at = start; at < end; at += 1) open[at % WEEK_MINUTES] = 1;
    }
    return open;
}

/** The open stretches of the day with this index, as [from, to] in minutes since midnight. */
export function stretches(open, day) {
    const minutes = open.subarray(day * DAY_MINUTES, (day + 1) * DAY_MINUTES);
    const found = [];
    let from = minutes.indexOf(1);
    while (from >= 0) {
        const end = minutes.indexOf(0, from);
        found.push([from, end < 0 ? DAY_MINUTES : end]);
        from = end < 0 ? -1 : minutes.indexOf(1, end);
    }
    return found;
}

/**
 * The periods that cover `open`. Periods that ran overnight in `before` stay in one piece, and its
 * half-typed periods are kept.
 */
export function spansOf(open, before) {
    const days = DAYS.map((_, day) => stretches(open, day));
    for (const span of before.filter(isOvernight)) {
        const day = DAYS.indexOf(span.day);
        const [evening, next] = [days[day].at(-1), days[(day + 1) % 7]];
        if (evening?.[1] === DAY_MINUTES && next[0]?.[0] === 0 && next[0][1] < evening[0]) {
            evening[1] = next.shift()[1];
        }
    }
    const spans = days.flatMap((list, day) =>
        list.map(([from, to]) => ({ day: DAYS[day], from: timeOf(from), to: timeOf(to) })));
    return [...spans, ...before.filter((span) => Number.isNaN(lengthOf(span)))];
}
