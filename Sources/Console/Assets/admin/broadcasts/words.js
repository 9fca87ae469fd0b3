// The addresses of broadcasts, and their state and progress in words.

import { h } from '../../lib/dom.js';
import { loadTexts, t, textOr } from '../../lib/i18n.js';
import { moneyText } from '../../lib/money.js';
import { project as projectOf } from '../../state/store.js';
import { pill } from '../page.js';
import { zone, zoned } from '../zone.js';

await loadTexts('broadcast');

const TONES = { sending: 'good', paused: 'warn' };

const suffix = (id) => (id ? `/${encodeURIComponent(id)}` : '');

/** The API path of a project's broadcasts, or of one of them. */
export const pathOf = (project, id) => `/projects/${project}/broadcasts${suffix(id)}`;

/** The console's address of the same. */
export const addressOf = (project, id) => `#/admin/broadcasts${suffix(id)}?project=${project}`;

/** Whether a broadcast is due, and the leader has yet to begin or continue it. */
export const isWaiting = ({ state, startAt, startedAt }) => state === 'scheduled'
    && (Boolean(startedAt) || !(Date.parse(startAt) > Date.now()));

export function statePill(broadcast) {
    const state = isWaiting(broadcast) ? 'waiting' : broadcast.state;
    return pill(t(`broadcast.state.${state}`), broadcast.problem ? 'bad' : TONES[state]);
}

/**
 * Whether a broadcast's own filter has lost a tag or field. Saving a draft accepts the present one.
 * @param {{ problem?: string | null, audience?: string }} broadcast
 */
export const hasOutdatedFilter = ({ problem, audience }) =>
    problem === 'segmentOutdated' && audience === 'filter';

/** Why the cluster stopped a broadcast, if it did. One that had not begun is a draft again. */
export function problemNote({ problem, warning, audience, state: stage }) {
    const isOutdated = hasOutdatedFilter({ problem, audience });
    if (isOutdated && stage === 'draft') return h('p.alarm', t('broadcast.outdatedDraft'));
    const key = isOutdated ? 'broadcast.problem.filterOutdated' : `broadcast.problem.${problem}`;
    if (problem === 'backupRestored') return warning && h('p.alarm', t(key));
    return problem && h('p.alarm', t('broadcast.stopped', { reason: textOr(key, problem) }));
}

/** The number of recipients whose message has a result. */
export const handled = ({ report }) =>
    report.sent + report.uncertain + report.failed + report.blocked;

export const audienceName = ({ audience, segmentName }) => (audience === 'segment'
    ? segmentName ?? t('broadcast.segment.deleted') : t(`broadcast.audience.${audience}`));

export const timeWithZone = (at) => t('broadcast.timeIn', { time: zoned(at), zone: zone() });

/** A list of [name, value] pairs. */
export const facts = (pairs) => h('dl.facts',
    pairs.map(([name, value]) => h('div', h('dt', name), h('dd', value))));

/** Revenue is shown only to projects that record outcomes. */
export const hasOutcomes = (project) => Boolean(projectOf(project).outcomeTypesRevision);

/** One line per currency. */
export const revenueLines = ({ report }) => report.revenue.map(({ amount, currency }) =>
    h('span.bc-money', moneyText(amount, currency)));
