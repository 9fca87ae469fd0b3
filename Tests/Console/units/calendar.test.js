// Calendar weeks, months and years. test_units.py puts the console's files into ./assets.

import assert from 'node:assert/strict';
import test from 'node:test';
import { calendarDates, calendarName } from './assets/admin/calendar.js';

test('periods cross the ends of months and years', () => {
    assert.deepEqual(calendarDates('week', '2027-01-03'), ['2026-12-28', '2027-01-03']);
    assert.deepEqual(calendarDates('week', '2027-01-04', 1), ['2026-12-28', '2027-01-03']);
    assert.deepEqual(calendarDates('month', '2024-03-31', 1), ['2024-02-01', '2024-02-29']);
    assert.deepEqual(calendarDates('month', '2027-01-01', 1), ['2026-12-01', '2026-12-31']);
    assert.deepEqual(calendarDates('year', '2024-02-29', 1), ['2023-01-01', '2023-12-31']);
});

test('a week belongs to the year of its Thursday', () => {
    const dates = ['2026-12-27', '2027-01-03', '2027-01-04', '2024-12-30', '2023-01-01'];
    assert.deepEqual(dates.map((date) => calendarName('week', date)),
        ['2026-W52', '2026-W53', '2027-W01', '2025-W01', '2022-W52']);
});
