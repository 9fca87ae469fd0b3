// The time zone of reports: that of the address, or else the viewer's choice, or else their own.

import { get } from '../lib/api.js';
import { field, select } from '../lib/dialog.js';
import { locale, t } from '../lib/i18n.js';
import { choice, choose } from '../lib/theme.js';
import { fragment } from '../lib/typed.js';
import { state } from '../state/store.js';
import { parameter, setParameters } from './page.js';

const DAY = 86_400_000;
const OWN = new Intl.DateTimeFormat().resolvedOptions().timeZone;
const formats = new Map();
/** The node's offsets by zone. The browser's own time zone data can be older or newer. */
const offsets = new Map();
/** The unescaped + of a name such as Etc/GMT+5 is read as a space. */
const addressed = () => parameter('zone')?.replace(' ', '+');

await loadOffsets();

/** The names of the time zones that the browser lists. */
export const zoneNames = () => Intl.supportedValuesOf?.('timeZone') ?? [];

/** The IANA name of the zone in which reports show times. */
export function zone() {
    return addressed() && format(addressed()) ? addressed() : usualZone();
}

function usualZone() {
    return [choice('zone'), OWN].find((name) => name && format(name)) ?? 'UTC';
}

/** The control that shows and changes the zone. The browser remembers a change. */
export function zoneField(changed, hint) {
    const names = [...new Set([zone(), 'UTC', ...zoneNames(), ...(format(OWN) ? [OWN] : [])])];
    const control = select(names.sort().map((name) => [name, name]), zone());
    control.addEventListener('change', async () => {
        choose('zone', control.value === OWN ? '' : control.value);
        if (addressed()) setParameters({ zone: control.value });
        await loadOffsets();
        if (control.isConnected) changed?.();
    });
    return field(t('range.zone'), control, hint);
}

/** The same on a report, whose address carries the zone. */
export function reportZoneField(changed) {
    const isUnknown = addressed() && !format(addressed());
    return withZoneInAddress(zoneField(changed, isUnknown ? t('range.unknownZone') : undefined));
}

/** Returns `node`, and adds the zone to the address once the caller has put it on the page. */
export function withZoneInAddress(node) {
    setTimeout(() => {
        // The address changes before the route does.
        const { path, query } = fragment();
        const isOpen = path === state.route.path && String(query) === String(state.route.query);
        if (node.isConnected && isOpen) setParameters({ zone: zone() });
    });
    return node;
}

/** The date and time of a moment in the zone. */
export function zoned(at) {
    const moment = new Date(at).getTime();
    return format('UTC').full.format(moment + offset(moment));
}

/** A moment as the value of a datetime-local input in the zone. */
export const toLocal = (at) => new Date(at + offset(at)).toISOString().slice(0, 16);

/** The value of a datetime-local input in the zone, as RFC 3339. A repeated time is the first. */
export function fromLocal(value) {
    const local = Date.parse(`${value}Z`);
    const near = [offset(local - DAY), offset(local + DAY)];
    const found = near.find((each) => offset(local - each) === each) ?? near[0];
    return new Date(local - found).toISOString();
}

/** The address of a report as CSV. The byte order mark makes Excel read it as UTF-8. */
export function csvAddress(path, query) {
    return `/api/v1${path}?${new URLSearchParams([...query, ['bom', '1'], ['format', 'csv']])}`;
}

/** Gets the node's offsets for the current zone and the viewer's usual one, once for each. */
export function loadOffsets() {
    return Promise.all([...new Set([zone(), usualZone()])].map(loadOffsetsOf));
}

async function loadOffsetsOf(name) {
    if (offsets.has(name)) return;
    // The browser's data stands in if the node does not respond or lacks the zone.
    const answer = await get(`/time-zone?${new URLSearchParams({ zone: name })}`).catch(() => null);
    if (!answer) return;
    offsets.set(name, {
        until: Date.parse(answer.data.until),
        periods: answer.data.periods.map((each) => [Date.parse(each.from), each.offsetSeconds]),
    });
}

function offset(at) {
    const known = offsets.get(zone());
    const period = at < known?.until && known.periods.findLast(([from]) => from <= at);
    if (period) return period[1] * 1000;
    const parts = format(zone()).numeric.formatToParts(at);
    const { year, month, day, hour, minute, second } = Object.fromEntries(
        parts.map(({ type, value }) => [type, Number(value)]));
    return Date.UTC(year, month - 1, day, hour, minute, second) - Math.floor(at / 1000) * 1000;
}

/** The formatters of a zone, or null if the browser does not know it. */
function format(timeZone) {
    if (!formats.has(timeZone)) {
        const make = (tag, options) => new Intl.DateTimeFormat(tag, { timeZone, ...options });
        try {
            formats.set(timeZone, {
                full: make(locale, { dateStyle: 'medium', timeStyle: 'medium' }),
                numeric: make('en-GB', {
                    year: 'numeric', month: 'numeric', day: 'numeric', hour: 'numeric',
                    minute: 'numeric', second: 'numeric', hourCycle: 'h23',
                }),
            });
        } catch {
            formats.set(timeZone, null);
        }
    }
    return formats.get(timeZone);
}
