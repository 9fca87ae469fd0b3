// The date range of a report: whole days in the report's time zone, kept in the page's address.

import { field, select } from '../lib/dialog.js';
import { h } from '../lib/dom.js';
import { t } from '../lib/i18n.js';
import { parameter, setParameters } from './page.js';
import { fromLocal, toLocal, zone, zoneField } from './zone.js';

const DAY = 86_400_000;
/** The first and last day of each preset, counted back from today. */
const PRESETS = {
    today: [0, 0], yesterday: [1, 1], week: [6, 0], month: [29, 0], quarter: [89, 0],
};

const shifted = (date, days) => new Date(Date.parse(date) + days * DAY).toISOString().slice(0, 10);
const today = () => toLocal(Date.now()).slice(0, 10);
const midnight = (date) => fromLocal(`${date}T00:00`);
const isDate = (text) => /^(19[7-9]|2\d\d)\d-\d\d-\d\d$/.test(text) && Date.parse(text) > 0;

/**
 * The controls for a range and its time zone. Returns { nodes, days(), query(), previous() }.
 * `query` gives `from`, `to` and `zone` for the API, and `previous` the same for the preceding
 * period of equally many days.
 */
export function rangeFilter(changed, initial = 'week') {
    const [first, last] = ['from', 'to'].map((name) => h('input', {
        type: 'date', value: parameter(name) ?? '', required: true, onchange: edited,
    }));
    const isCustom = isDate(first.value) && isDate(last.value) && first.value <= last.value;
    const named = Object.hasOwn(PRESETS, parameter('range') ?? '') ? parameter('range') : initial;
    const preset = select([...Object.keys(PRESETS), 'custom']
        .map((name) => [name, t(`range.preset.${name}`)]), isCustom ? 'custom' : named);
    let dates = [first.value, last.value];

    function applyPreset() {
        if (preset.value !== 'custom') {
            dates = PRESETS[preset.value].map((back) => shifted(today(), -back));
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

    const days = () => (Date.parse(dates[1]) - Date.parse(dates[0])) / DAY + 1;
    const query = (back = 0) => new URLSearchParams({
        from: midnight(shifted(dates[0], -back)), to: midnight(shifted(dates[1], 1 - back)),
        zone: zone(),
    });
    preset.addEventListener('change', chosen);
    applyPreset();
    return {
        nodes: [field(t('range.period'), preset), field(t('range.from'), first),
            field(t('range.to'), last), zoneField(chosen)],
        days, query: () => query(), previous: () => query(days()),
    };
}
