// The units of charts. A unit has `text(value)`, `axis(largest)`, which returns the ticks as
// [value, label] from zero up, and `column(name)`, which heads raw values in a CSV file.

import { duration, number, percent } from '../../lib/format.js';
import { t } from '../../lib/i18n.js';

const MAX_STEPS = 5;

/** Ticks at 1, 2 or 5 times a power of ten, counted in units of `size`. */
function ticks(largest, size, label) {
    const rough = Math.max(1, largest / size / MAX_STEPS);
    const power = 10 ** Math.floor(Math.log10(rough));
    const step = [1, 2, 5, 10].find((factor) => factor * power >= rough) * power;
    const steps = Math.max(1, Math.ceil(largest / size / step));
    return Array.from({ length: steps + 1 }, (_, at) => [at * step * size, label(at * step)]);
}

function timeAxis(largest) {
    if (largest <= 120) return ticks(largest, 1, (count) => t('time.seconds', { count }));
    if (largest <= 7200) return ticks(largest, 60, (count) => t('time.minutes', { count }));
    return ticks(largest, 3600, (count) => t('time.hours', { count }));
}

const tenths = (value) => Math.round(value * 10) / 10;

export const COUNT = {
    text: number, axis: (largest) => ticks(largest, 1, number), column: (name) => name,
};

/** A rating from 1 to 5. */
export const SCORE = {
    text: (value) => number(tenths(value)), axis: () => ticks(5, 1, number), column: (name) => name,
};

export const SHARE = {
    text: percent,
    axis: () => [0, 0.25, 0.5, 0.75, 1].map((share) => [share, percent(share)]),
    column: (name) => name,
};

/** Seconds. A few minutes keep a decimal, so that 61 and 89 seconds differ. */
export const TIME = {
    text: (seconds) => (seconds >= 60 && seconds < 600
        ? t('time.minutes', { count: tenths(seconds / 60) }) : duration(seconds)),
    axis: timeAxis,
    column: (name) => t('chart.inSeconds', { name }),
};

/** Seconds of work, which add up to hours and never to days. */
export const WORK = {
    ...TIME,
    text: (seconds) => (seconds < 3600
        ? duration(seconds) : t('time.hours', { count: tenths(seconds / 3600) })),
};

/** A value in its unit, or a dash if it is missing. */
export const shown = (unit, value) => (Number.isFinite(value) ? unit.text(value) : '—');
