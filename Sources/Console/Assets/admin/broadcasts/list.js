// A project's broadcasts, newest first, with figures that follow their progress.

import { h, setText } from '../../lib/dom.js';
import { number } from '../../lib/format.js';
import { t } from '../../lib/i18n.js';
import { listAll } from '../agents/accounts.js';
import { empty, table } from '../page.js';
import { refreshing, updateChildren, updateRows } from '../refresh.js';
import { zone, zoned } from '../zone.js';
import { addressOf, audienceName, hasOutcomes, pathOf, revenueLines, statePill } from './words.js';

function row(project, hasRevenue) {
    const [link, audience] = [h('a', { dir: 'auto' }), h('p.hint', { dir: 'auto' })];
    const [status, start] = [h('td'), h('td')];
    const [sent, answered, revenue] = [h('td.numeric'), h('td.numeric'), h('td.numeric')];

    function update(broadcast) {
        const { id, name, state, startAt, startedAt, recipients, report } = broadcast;
        const at = startedAt ?? (state === 'scheduled' && startAt);
        link.href = addressOf(project, id);
        setText(link, name);
        setText(audience, audienceName(broadcast));
        updateChildren(status, statePill(broadcast));
        setText(start, at ? zoned(at) : '');
        setText(sent, startedAt ? t('broadcast.sentOf', { sent: report.sent, recipients }) : '');
        setText(answered, startedAt ? number(report.answered) : '');
        updateChildren(revenue, ...revenueLines(broadcast));
    }

    return {
        node: h('tr', h('td', link, audience), status, start, sent, answered,
            hasRevenue && revenue),
        update,
    };
}

/** Returns { node, stop() }. */
export function broadcastList(project) {
    const hasRevenue = hasOutcomes(project);
    const figures = ['sent', 'answered', ...(hasRevenue ? ['revenue'] : [])]
        .map((name) => ({ name: t(`broadcast.report.${name}`), isNumeric: true }));
    const rows = table(t('nav.page.broadcasts'), [
        t('common.name'), t('common.status'), t('broadcast.startIn', { zone: zone() }), ...figures,
    ], [[]]);
    const none = empty(t('broadcast.none'), t('broadcast.noneText'));
    const content = h('div.bc-list', rows, none);
    return refreshing(content, () => listAll(pathOf(project)), (items) => {
        rows.hidden = !items.length;
        none.hidden = items.length > 0;
        updateRows(rows.querySelector('tbody'), items, ({ id }) => id,
            () => row(project, hasRevenue));
    });
}
