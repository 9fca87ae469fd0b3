// The fields and values of audit entries in words. Unknown ones are shown as they are stored.

import { h } from '../lib/dom.js';
import { duration } from '../lib/format.js';
import { has, loadTexts, locale, parts, t } from '../lib/i18n.js';
import { state } from '../state/store.js';
import { zoned } from './zone.js';

await loadTexts('audit');

const LIST = new Intl.ListFormat(locale, { type: 'conjunction', style: 'narrow' });
const WEEKDAY = new Intl.DateTimeFormat(locale, { weekday: 'short', timeZone: 'UTC' });
const DAYS = ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'];
const PERMISSIONS = ['view', 'reply', 'transfer', 'manage', 'inScope'];

const word = (value) => (has(`audit.value.${value}`) ? t(`audit.value.${value}`) : value);
const isNumber = (value) => /^\d+(\.\d+)?$/.test(value);
const seconds = (value) => (isNumber(value) ? duration(Number(value)) : word(value));
const moment = (value) => (isNumber(value) ? zoned(Number(value)) : word(value));
const limit = (value) => (value === '0' ? word('unlimited') : value);
const agents = (value, names) => LIST.format(value.split(' ').map((id) => names.get(id) ?? id));
const flags = (words) => (value) => LIST.format(
    words.filter((_, bit) => Number(value) & (1 << bit)).map(word));

/** Older entries number the days and give times in minutes. */
function hours(value) {
    const time = (minutes) => [Math.floor(minutes / 60), minutes % 60]
        .map((part) => String(part).padStart(2, '0')).join(':');
    const day = (at) => WEEKDAY.format(Date.UTC(2024, 0, 1 + at));
    const named = (name) => (DAYS.includes(name) ? day(DAYS.indexOf(name)) : name);
    return LIST.format(value.split(', ').map((part) => word(part)
        .replace(/^([1-7]) (\d+)-(\d+)$/, (_, n, a, b) => `${day(n - 1)} ${time(a)}-${time(b)}`)
        .replace(/^[a-z]{3}(?= )/, named)));
}

/** How to show the values of a field. The values of other fields are text that users wrote. */
const FORMATS = new Map([
    [word, ['preferPreviousAgent',
        'isAdmin', 'isActive', 'enabled', 'claimOnly', 'intake', 'mode', 'balance', 'scope',
        'claim', 'open', 'addresses', 'holiday', 'closure', 'status', 'twoFactor',
        'twoFactorRequired', 'includeContent', 'botProgram', 'duringHandover', 'ratings',
        'askComment']],
    [seconds, ['assignOffline']],
    [moment, ['ends', 'expires']],
    [(value) => seconds(value === 'never' ? 'unlimited' : value), ['sessionRetentionSeconds']],
    [limit, ['seats', 'openLimit', 'newPerMinute', 'messagesPerMinute', 'clickRetentionDays']],
    [agents, ['agent', 'members', 'only', 'prefer', 'customerTagPrefer']],
    [hours, ['hours']],
    [flags(['read', 'sessions', 'manage']), ['scopes']],
    [flags(['assigned', 'completed', 'clicked', 'overdue', 'opened', 'unassigned', 'reopened',
        'tagged', 'messageReceived', 'messageSent', 'messageFailed', 'handover', 'returnedToBot',
        'botCompleted', 'customerUpdated', 'rated', 'ratedPoor']), ['events']],
    [(id) => state.me.projects.find((each) => each.id === id)?.name ?? id, ['project']],
    [(value) => LIST.format(value.split(', ').map(word)), ['rule']],
    [(value) => LIST.format(value.split(' ')
        .map((each) => (PERMISSIONS.includes(each) ? word(each) : each))), ['member']],
].flatMap(([format, fields]) => fields.map((name) => [name, format])));

/** The fields whose item is the language of a version. */
const TRANSLATED = ['welcome', 'privacyNotice', 'nobodyAvailable', 'outOfHours'];

/** A field is a name, or a name and an item such as "member 12". */
function label(name, item, names) {
    if (name === 'holiday' && item.endsWith(' yearly')) {
        return t('audit.yearlyHoliday', { item: item.split(' ')[0] });
    }
    if (!has(`audit.field.${name}`)) return `${name} ${item}`.trim();
    if (item && TRANSLATED.includes(name)) {
        return t('audit.inLanguage', { field: t(`audit.field.${name}`), language: item });
    }
    const shown = name === 'closure' ? item.replace(' to ', ' – ') : item;
    return t(`audit.field.${name}`, { item: name === 'member' ? names.get(item) ?? item : shown });
}

/** One changed field, as children of an element. `names` maps agents' IDs to their names. */
export function describeChange({ field, before, after, secret }, names) {
    const [name, ...item] = field.split(' ');
    const format = FORMATS.get(name) ?? (name.endsWith('Seconds') ? seconds : undefined);
    const show = (value) => value && (format?.(value, names) ?? value);
    const values = {
        field: h('span.auditfield', label(name, item.join(' '), names)),
        before: show(before), after: show(after),
    };
    if (secret) return parts('audit.change.secret', values);
    if (before === null) return parts('audit.change.set', values);
    return parts(after === null ? 'audit.change.removed' : 'audit.change.changed', values);
}
