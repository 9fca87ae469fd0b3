// When a project is open: a zone, spans of the week, holidays and closures.

import { field, select } from '../../lib/dialog.js';
import { h, icon } from '../../lib/dom.js';
import { zoneNames } from '../zone.js';

const DAYS = [['mon', 'Monday'], ['tue', 'Tuesday'], ['wed', 'Wednesday'], ['thu', 'Thursday'],
    ['fri', 'Friday'], ['sat', 'Saturday'], ['sun', 'Sunday']];
const LOCAL_TIME = /^\d{4}-\d\d-\d\dT\d\d:\d\d$/;
const OUTSIDE = [['route', 'Give sessions all the same'], ['hold', 'Hold them until it opens']];

/** The controls, filled in: { node, value() }; a value without a zone is "always open". */
export function hoursField(hours) {
    const zones = h('datalist', { id: 'zones' },
        zoneNames().map((value) => h('option', { value })));
    const zone = h('input', {
        value: hours?.zone ?? '', list: 'zones', spellcheck: 'false', autocapitalize: 'none',
        placeholder: 'Always open',
    });
    const outside = select(OUTSIDE, hours?.outside ?? 'route');
    const week = list('ul.spans', hours?.week, spanRow, 'span',
        (rows) => ({ day: nextDay(rows), from: '09:00', to: '17:00' }));
    const holidays = list('ul.spans.dates', hours?.holidays, holidayRow, 'holiday');
    const closures = list('ul.spans.dates', hours?.closures, closureRow, 'closure');
    return {
        node: h('div.hours',
            field('Time zone', zone, 'For example Europe/Vienna. Empty: always open.'),
            field('Outside the hours', outside), zones,
            h('p.hint', 'Weekly hours. A span such as 21:00 to 02:00 ends on the next day.'),
            week.nodes,
            h('p.hint', 'Holidays. The project is closed from midnight to midnight.'),
            holidays.nodes,
            h('p.hint', 'Closures. The project is closed between two times in its time zone.'),
            closures.nodes),
        value: () => (zone.value.trim() ? {
            zone: zone.value.trim(), outside: outside.value, week: week.value(),
            holidays: holidays.value(), closures: closures.value(),
        } : { zone: '', outside: outside.value, week: [] }),
    };
}

/** Rows that can be added and removed. `make` turns an entry into { controls, value() }. */
function list(spec, entries, make, noun, fresh = () => ({})) {
    const rows = h(spec);
    const values = new WeakMap();
    const append = (entry) => {
        const { controls, value } = make(entry);
        const row = h('li', controls, h('button.bare', {
            type: 'button', 'aria-label': `Remove the ${noun}`,
            onclick: () => {
                row.remove();
                add.focus();
            },
        }, icon('close')));
        values.set(row, value);
        rows.append(row);
        return controls[0];
    };
    const add = h('button', { type: 'button', onclick: () => append(fresh(rows)).focus() },
        icon('plus'), `Add a ${noun}`);
    for (const entry of entries ?? []) append(entry);
    return { nodes: [rows, add], value: () => [...rows.children].map((row) => values.get(row)()) };
}

/** The day after the last one named. */
function nextDay(spans) {
    const last = spans.lastElementChild?.querySelector('select').value;
    const at = DAYS.findIndex(([day]) => day === last);
    return DAYS[(at + 1) % DAYS.length][0];
}

function spanRow(span) {
    const day = select(DAYS, span.day, { 'aria-label': 'Day' });
    const [from, to] = [time(span.from, 'Opens'), time(span.to, 'Closes')];
    return {
        controls: [day, from, to],
        value: () => ({ day: day.value, from: from.value, to: to.value }),
    };
}

function holidayRow(holiday) {
    const date = h('input', {
        type: 'date', required: true, max: '9999-12-31', value: holiday.date ?? '',
        'aria-label': 'Date of the holiday',
    });
    const yearly = h('input', { type: 'checkbox', checked: Boolean(holiday.yearly) });
    return {
        controls: [date, h('label.check', yearly, 'Every year')],
        value: () => ({ date: date.value, yearly: yearly.checked }),
    };
}

function closureRow(closure) {
    const [from, to] = [moment(closure.from, 'Closed from'), moment(closure.to, 'Closed until')];
    return { controls: [from, to], value: () => ({ from: from.value, to: to.value }) };
}

/** The API also accepts times with an offset, which a datetime-local input would discard. */
const moment = (value, label) => h('input', {
    type: !value || LOCAL_TIME.test(value) ? 'datetime-local' : 'text', required: true,
    max: '2100-12-31T23:59', value: value ?? '', 'aria-label': label,
});

/** A browser's own field for times knows no 24:00, the end of the day. */
const time = (value, label) => h('input', {
    value, required: true, size: 5, inputmode: 'numeric', 'aria-label': label, placeholder: '17:30',
    pattern: '([01][0-9]|2[0-3]):[0-5][0-9]|24:00',
});
