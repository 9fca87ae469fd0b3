// The date range of a report: whole days in the report's time zone, kept in the page's address.

import { field, select } from '../lib/dialog.js';
import { h } from '../lib/dom.js';
import { t } from '../lib/i18n.js';
import { calendarDates, dayCount, shifted } from './calendar.js';
import { parameter, setParameters } from './page.js';
import { fromLocal, reportZoneField, toLocal, zone } from './zone.js';

/** The first and last day of each rolling preset, counted back from today. */
const ROLLING = {
    today: [0, 0], yesterday: [1, 1], week: [6, 0], month: [29, 0], quarter: [89, 0],
};
/** The unit of each calendar preset, and how many of them it lies back. */
const CALENDAR = {
    thisWeek: ['week', 0], lastWeek: ['week', 1], thisMonth: ['month', 0], lastMonth: ['month', 1],
    thisYear: ['year', 0], lastYear: ['year', 1],
};
const PRESETS = Object.keys({ ...ROLLING, ...CALENDAR });

const today = () => toLocal(Date.now()).slice(0, 10);
const midnight = (date) => fromLocal(`${date}T00:00`);
const isDate = (text) => /^(19[7-9]|2\d\d)\d-\d\d-\d\d$/.test(text) && Date.parse(text) > 0;

/**
 * The controls for a range and its time zone. Returns { nodes, days(), unit(), query(),
 * previous(), followToday() }. `unit` is that of a calendar preset. `query` gives `from`, `to` and
 * `zone` for the API, and `previous` the same for the preceding unit, or otherwise for equally many
 * days. `followToday` moves a preset on once midnight has passed.
 */
export function rangeFilter(changed, initial = 'week') {
    const [first, last] = ['from', 'to'].map((name) => h('input', {
        type: 'date', value: parameter(name) ?? '', required: true, onchange: edited,
    }));
    const isCustom = isDate(first.value) && isDate(last.value) && first.value <= last.value;
    const named = PRESETS.includes(parameter('range')) ? parameter('range') : initial;
    const preset = select([...PRESETS, 'custom']
        .map((name) => [name, t(`range.preset.${name}`)]), isCustom ? 'custom' : named);
    let dates = [first.value, last.value];
    const unit = () => CALENDAR[preset.value]?.[0];
    let presetDay = null;

    function applyPreset() {
        presetDay = today();
        if (unit()) {
            dates = calendarDates(unit(), today(), CALENDAR[preset.value][1]);
        } else if (preset.value !== 'custom') {
            dates = ROLLING[preset.value].map((back) => shifted(today(), -back));
        }
        [first.value, last.value] = dates;
    }

    function publish() {
        const [from, to] = preset.value === 'custom' ? dates : [];
        setParameters({ from, to, range: from ? null : preset.value });
        changed();
    }

    function edited({ target }) {
        if (!isDate(first.value) || !isDate(last.value)) return;
        if (first.value > last.value) (target === first ? last : first).value = target.value;
        dates = [first.value, last.value];
        preset.value = 'custom';
        publish();
    }

    function chosen() {
        applyPreset();
        publish();
    }

    function followToday() {
        if (preset.value === 'custom' || presetDay === today()) return;
        const before = String(dates);
        applyPreset();
        if (String(dates) !== before) changed();
    }

    const days = () => dayCount(...dates);
    const query = ([start, end]) => new URLSearchParams({
        from: midnight(start), to: midnight(shifted(end, 1)), zone: zone(),
    });
    const previous = () => query(unit()
        ? calendarDates(unit(), dates[0], 1) : dates.map((date) => shifted(date, -days())));
    preset.addEventListener('change', chosen);
    applyPreset();
    return {
        nodes: [field(t('range.period'), preset), field(t('range.from'), first),
            field(t('range.to'), last), reportZoneField(chosen)],
        days, unit, query: () => query(dates), previous, followToday,
    };
}
