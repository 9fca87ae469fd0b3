// Calendar weeks, months and years. A date is a text such as 2026-12-31, without a time zone.

const DAY = 86_400_000;

/** @param {number} moment */
const dateOf = (moment) => new Date(moment).toISOString().slice(0, 10);

/** @type {(date: string, days: number) => string} */
export const shifted = (date, days) => dateOf(Date.parse(date) + days * DAY);

/** @type {(first: string, last: string) => number} Both dates count. */
export const dayCount = (first, last) => (Date.parse(last) - Date.parse(first)) / DAY + 1;

/**
 * The first and last date of the week, month or year that contains `date`, or of the one that is
 * `back` earlier. A week starts on Monday.
 * @param {'week' | 'month' | 'year'} unit
 * @param {string} date
 * @returns {[string, string]}
 */
export function calendarDates(unit, date, back = 0) {
    const day = new Date(date);
    if (unit === 'week') {
        const monday = shifted(date, -((day.getUTCDay() + 6) % 7) - 7 * back);
        return [monday, shifted(monday, 6)];
    }
    const [month, length] = unit === 'month' ? [day.getUTCMonth(), 1] : [0, 12];
    const [year, first] = [day.getUTCFullYear(), month - back * length];
    return [dateOf(Date.UTC(year, first, 1)), dateOf(Date.UTC(year, first + length, 0))];
}

/**
 * The API's name of the period that contains `date`: 2027-01-02, 2026-W53 or 2027-01.
 * @param {'day' | 'week' | 'month'} unit
 * @param {string} date
 */
export function calendarName(unit, date) {
    if (unit !== 'week') return unit === 'month' ? date.slice(0, 7) : date;
    // A week belongs to the year of its Thursday.
    const thursday = shifted(calendarDates('week', date)[0], 3);
    const year = thursday.slice(0, 4);
    const number = Math.ceil(dayCount(`${year}-01-01`, thursday) / 7);
    return `${year}-W${String(number).padStart(2, '0')}`;
}
