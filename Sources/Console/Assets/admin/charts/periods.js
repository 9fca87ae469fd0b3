// Labels for the hours and days of a series. The API gives their times in the report's time zone.

import { locale } from '../../lib/i18n.js';

function localFormat(options) {
    const format = new Intl.DateTimeFormat(locale, { timeZone: 'UTC', ...options });
    return (time) => format.format(Date.parse(`${time.slice(0, 16)}Z`));
}

const DATE = { day: 'numeric', month: 'short' };
const CLOCK = { hour: '2-digit', minute: '2-digit' };
const date = localFormat(DATE);
const clock = localFormat(CLOCK);
const dateWithYear = localFormat({ ...DATE, year: 'numeric' });
const NAMES = {
    hour: localFormat({ weekday: 'short', ...DATE, ...CLOCK }),
    day: localFormat({ weekday: 'short', ...DATE, year: 'numeric' }),
};

/** The full name of the period that starts at `time`. */
export const periodName = (time, interval) => NAMES[interval](time);

/** At most about `room` axis labels as [index, text], at round hours or at whole days. */
export function periodTicks(times, interval, room) {
    const all = times.map((time, at) => [at, time]);
    const hour = (time) => Number(time.slice(11, 13));
    const hours = interval === 'hour' && [1, 2, 3, 6, 12].find((n) => times.length / n <= room);
    if (hours) {
        return all.filter(([, time]) => hour(time) % hours === 0)
            .map(([at, time]) => [at, hour(time) ? clock(time) : date(time)]);
    }
    const days = all.filter(([at, time]) => time.slice(0, 10) !== times[at - 1]?.slice(0, 10));
    const [label, fitting] = days.length > 366 ? [dateWithYear, room / 2] : [date, room];
    const stride = Math.ceil(days.length / fitting);
    return days.filter((_, at) => at % stride === 0).map(([at, time]) => [at, label(time)]);
}
