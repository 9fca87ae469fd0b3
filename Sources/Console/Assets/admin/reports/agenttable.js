// The figures of a project's agents, side by side.

import { h } from '../../lib/dom.js';
import { labelled, number } from '../../lib/format.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { drawEach } from '../../lib/placeholder.js';
import { SHARE, shown, TIME, WORK } from '../charts/units.js';
import { pill, table } from '../page.js';
import { zoned } from '../zone.js';

await loadTexts('report');

/** The table for the `agents` of a report. */
export function agentTable(agents) {
    const median = (key) => t('report.medianOf', { name: t(`report.time.${key}`) });
    const numeric = [
        t('report.assigned'), t('report.rate'),
        ...(agents[0]?.figures.replyTarget ? [t('report.target')] : []),
        median('firstReply'), median('resolution'),
        t('report.openNow'), t('report.online'), t('report.handedOn'), t('report.received'),
        t('report.bounces'),
    ].map((name) => ({ name, isNumeric: true }));
    return table(t('report.agents'), [t('common.agent'), ...numeric, t('report.lastSignIn')],
        drawEach(agents, row), [t('report.noAgents'), t('report.noAgentsHint')]);
}

const noted = (value, note) => [value, ' ', note && h('span.hint', note)];

const times = ({ count, median, p90 }) =>
    noted(shown(TIME, median), count > 0 && t('report.p90Is', { time: TIME.text(p90) }));

const target = ({ met, missed, share }) => noted(shown(SHARE, share),
    share !== null && t('report.partOf', { inTime: met, judged: met + missed }));

function row({ agent, isMember, figures, onlineSeconds, lastSignIn, isInactive }) {
    const { successRate, judged, meanOpen, replyTarget } = figures;
    return [
        noted(labelled(agent), !isMember && t('report.formerMember')), number(figures.sessions),
        noted(shown(SHARE, successRate), judged > 0 && t('report.partOf', figures)),
        ...(replyTarget ? [target(replyTarget)] : []),
        times(figures.firstReply), times(figures.resolution),
        noted(number(figures.openNow),
            meanOpen !== null && t('report.average', { value: number(meanOpen) })),
        WORK.text(onlineSeconds), number(figures.handedOn), number(figures.received),
        number(figures.bounces),
        [lastSignIn ? zoned(lastSignIn) : t('report.never'), ' ',
            isInactive && pill(t('report.inactive'), 'warn')],
    ];
}
