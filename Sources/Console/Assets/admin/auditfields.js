// The fields and values of audit entries in words. Unknown ones are shown as they are stored.

import { h } from '../lib/dom.js';
import { duration, languageName } from '../lib/format.js';
import { has, loadTexts, locale, parts, t, textOr } from '../lib/i18n.js';
import { state } from '../state/store.js';
import { DAYS, timeOf } from './projects/week.js';
import { clientName } from './security/signins.js';
import { zoned } from './zone.js';

await loadTexts('audit');

const LIST = new Intl.ListFormat(locale, { type: 'conjunction', style: 'narrow' });
const WEEKDAY = new Intl.DateTimeFormat(locale, { weekday: 'short', timeZone: 'UTC' });
const WEIGHT = /(?:^| )weight=(\d+)$/;
const PERMISSIONS = ['view', 'reply', 'transfer', 'manage', 'broadcast', 'inScope'];

const word = (value) => textOr(`audit.value.${value}`, value);
const isNumber = (value) => /^\d+(\.\d+)?$/.test(value);
const seconds = (value) => (isNumber(value) ? duration(Number(value)) : word(value));
const moment = (value) => (isNumber(value) ? zoned(Number(value)) : word(value));
const limit = (value) => (value === '0' ? word('unlimited') : value);
const agents = (value, names) => LIST.format(value.split(' ').map((id) => names.get(id) ?? id));
const projectName = (id) => state.me.projects.find((each) => each.id === id)?.name ?? id;
const permissions = (value) => LIST.format(value.split(' ')
    .map((each) => (PERMISSIONS.includes(each) ? word(each) : each)));
/** Permissions and tags, followed by the weight unless it is the default. */
function member(value) {
    const [ending, weight] = WEIGHT.exec(value) ?? [];
    if (!weight) return permissions(value);
    return [permissions(value.slice(0, -ending.length)), t('audit.weight', { weight })]
        .filter(Boolean).join(' · ');
}
/** Permissions by project ID, such as "1: reply transfer, 2: view". */
const grants = (value) => value.split(', ').map((each) => each.split(': '))
    .map(([id, words = '']) => `${projectName(id)}: ${permissions(words)}`).join(' · ');
const flags = (words) => (value) => LIST.format(
    words.filter((_, bit) => Number(value) & (1 << bit)).map(word));

/** Older entries number the days and give times in minutes. */
function hours(value) {
    const day = (at) => WEEKDAY.format(Date.UTC(2024, 0, 1 + at));
    const named = (name) => (DAYS.includes(name) ? day(DAYS.indexOf(name)) : name);
    return LIST.format(value.split(', ').map((part) => word(part)
        .replace(/^([1-7]) (\d+)-(\d+)$/, (_, n, a, b) => `${day(n - 1)} ${timeOf(a)}-${timeOf(b)}`)
        .replace(/^[a-z]{3}(?= )/, named)));
}

const COMPARISON = '(\\w+) (is|isNot|contains|atLeast|atMost|isSet|isNotSet)\\b ?';
const CRITERION = '(language|link|outcome|dedicatedAgent|activeWithinDays|inactiveForDays) ';
/** Tags and values can contain commas too. */
const BETWEEN_CONDITIONS = new RegExp(`, (?=[+-]|${COMPARISON}|${CRITERION})`, 'g');

/** One condition of a segment, such as "+vip", "plan is gold" or "language de". */
function condition(text, names) {
    const [start, field, op] = new RegExp(`^${COMPARISON}`).exec(text) ?? [];
    if (op) return t(`audit.filter.${op}`, { field, value: text.slice(start.length) });
    const [, kind, value] = /^([+-]|\w+(?= )) ?(.*)$/s.exec(text) ?? [];
    if (kind === 'dedicatedAgent') {
        return value === 'none' ? t('audit.filter.noDedicatedAgent')
            : t('audit.filter.dedicatedAgent', { value: agents(value, names) });
    }
    const name = { '+': 'tag', '-': 'withoutTag' }[kind] ?? kind;
    if (!has(`audit.filter.${name}`)) return text;
    return t(`audit.filter.${name}`,
        { value: name === 'language' ? languageName(value) : value, count: Number(value) });
}

const filter = (value, names) => (value === '*' ? t('audit.filter.all')
    : value.replace(BETWEEN_CONDITIONS, '\0').split('\0')
        .map((each) => condition(each, names)).join(' · '));

/** How to show the values of a field. The values of other fields are text that users wrote. */
const FORMATS = new Map([
    [word, ['preferPreviousAgent', 'dedicatedAgents', 'acceptsTransfers',
        'isAdmin', 'isActive', 'enabled', 'claimOnly', 'intake', 'mode', 'balance', 'scope',
        'claim', 'open', 'addresses', 'holiday', 'closure', 'status', 'twoFactor',
        'twoFactorRequired', 'includeContent', 'botProgram', 'duringHandover', 'ratings',
        'askComment', 'fileAs', 'trial', 'type', 'sendContactDetails']],
    [word, ['customerAction', 'subscription', 'sessionSubscription']],
    [word, ['chatStatus', 'automaticMessages', 'signsReplies', 'mentionsOnly',
        'anonymousAdministrators']],
    [(value) => textOr(`audit.answeredBy.${value}`, value), ['answeredBy']],
    [seconds, ['assignOffline', 'customerTagHeadStart']],
    [moment, ['ends', 'expires', 'happenedAt', 'startAt']],
    [(value) => seconds(value === 'never' ? 'unlimited' : value), ['sessionRetentionSeconds']],
    [limit, ['seats', 'openLimit', 'newPerMinute', 'messagesPerMinute', 'clickRetentionDays']],
    [agents, ['agent', 'colleagueAgents', 'members', 'only', 'prefer', 'customerTagPrefer']],
    [agents, ['actionAgent']],
    [hours, ['hours']],
    [(value) => zoned(value), ['from', 'to', 'restoredTo']],
    [filter, ['segment']],
    [(value) => value.replace(/(?<=^|, )(started|reachedPerson|outcome(?= \w+:))\b/g, word),
        ['conversionEvents']],
    [(value) => value.replace(/(?<=, )(lead|sale|refund|voided)$/, word),
        ['outcomeType', 'outcome']],
    [flags(['read', 'sessions', 'manage']), ['scopes']],
    [flags(['assigned', 'completed', 'clicked', 'overdue', 'opened', 'unassigned', 'reopened',
        'tagged', 'messageReceived', 'messageSent', 'messageFailed', 'handover', 'returnedToBot',
        'botCompleted', 'customerUpdated', 'rated', 'ratedPoor', 'outcomeRecorded',
        'outcomeCorrected', 'customerErased', 'customerUnsubscribed', 'customerSubscribed',
        'customerBlocked', 'customerUnblocked']), ['events']],
    [projectName, ['project']],
    [(value) => LIST.format(value.split(', ').map(word)),
        ['rule', 'wallet', 'walletAction', 'features', 'chats']],
    [member, ['member']],
    [permissions, ['ssoProject']],
    [grants, ['ssoRule']],
    [word, ['passwords', 'emergencyAdmin']],
    [(value) => textOr(`audit.method.${value}`, value), ['method']],
    [clientName, ['userAgent']],
    [(value) => value.replace(/^(voter|learner)\b/, word), ['clusterNode']],
    [agents, ['emergencyAdmins', 'granted']],
].flatMap(([format, fields]) => fields.map((name) => [name, format])));

/** The fields whose item is the language of a version. */
const TRANSLATED = ['welcome', 'privacyNotice', 'nobodyAvailable', 'outOfHours'];

/** By act, the fields whose names mean something else in other entries. */
const RENAMED = {
    changedClusterMembers: { node: 'clusterNode' },
    changedSSO: {
        claim: 'ssoClaim', parameters: 'ssoParameters', rule: 'ssoRule', scopes: 'ssoScopes',
    },
    changedSSOAccount: { project: 'ssoProject' },
    recoveredCluster: { node: 'clusterNode' },
    restoredCluster: { node: 'clusterNode' },
    suspendedAgent: { project: 'ssoProject' },
};

/** A field is a name, or a name and an item such as "member 12". */
function label(name, item, names) {
    if (name === 'holiday' && item.endsWith(' yearly')) {
        return t('audit.yearlyHoliday', { item: item.split(' ')[0] });
    }
    const [, formatted] = /^(.+)Formatting$/.exec(name) ?? [];
    if (formatted) {
        const field = t('audit.formattingOf', { field: label(formatted, '', names) });
        return item ? t('audit.inLanguage', { field, language: languageName(item) }) : field;
    }
    if (!has(`audit.field.${name}`)) return `${name} ${item}`.trim();
    if (item && TRANSLATED.includes(name)) {
        return t('audit.inLanguage',
            { field: t(`audit.field.${name}`), language: languageName(item) });
    }
    // The link's ID at the end only tells apart links that had the same code.
    if (name === 'spend') return t('audit.field.spend', { item: item.replace(/ #\d+$/, '') });
    if (name === 'ssoProject') return t('audit.field.ssoProject', { item: projectName(item) });
    if (name === 'granted') {
        const [project, permission] = item.split(' ');
        return t('audit.field.granted',
            { permission: word(permission), project: projectName(project) });
    }
    const shown = name === 'closure' ? item.replace(' to ', ' – ') : item;
    return t(`audit.field.${name}`, { item: name === 'member' ? names.get(item) ?? item : shown });
}

/** The changed fields of an entry. `names` maps agents' IDs to their names. */
export const changeList = ({ act, changes, more }, names) => h('ul.changes',
    changes.map((each) => h('li', describeChange(each, act, names))),
    more > 0 && h('li', t('audit.more', { count: more })));

function describeChange({ field, before, after, secret }, act, names) {
    const [stored, ...item] = field.split(' ');
    const name = RENAMED[act]?.[stored] ?? stored;
    const format = FORMATS.get(name) ?? (name.endsWith('Seconds') ? seconds : undefined);
    const show = (value) => value && (format?.(value, names) ?? value);
    const values = {
        field: h('span.auditfield', label(name, item.join(' '), names)),
        before: show(before), after: show(after),
    };
    if (secret) return parts('audit.change.secret', values);
    // A draft is recorded as a checksum.
    if (name === 'menuDraft') return parts('audit.change.edited', values);
    if (before === null) return parts('audit.change.set', values);
    return parts(after === null ? 'audit.change.removed' : 'audit.change.changed', values);
}
