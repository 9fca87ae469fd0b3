// The board's list of agents, in the project's member order.

import { face, h, icon, set, setText } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { reasonTexts } from '../../lib/words.js';
import { empty, pill } from '../page.js';
import { updateChildren, updateRows } from '../refresh.js';
import { age, loadText, statusPill } from './status.js';

/** Returns { node, update(board, chosen agent's ID, project ID) }. */
export function teamList(choose) {
    const list = h('ul.boardteam');
    const settings = h('a.button', t('board.openProject'));
    const nobody = empty(t('board.noAgents'), t('board.noAgentsHint'), settings);
    return {
        node: h('div', list, nobody),
        update({ agents: members, at }, chosen, project) {
            nobody.hidden = members.length > 0;
            set(settings, { href: `#/admin/projects/${project}` });
            const rows = members
                .map((each) => ({ ...each, at, isChosen: each.agent.id === chosen }));
            updateRows(list, rows, (each) => each.agent.id, () => memberRow(choose));
        },
    };
}

function memberRow(choose) {
    let id = null;
    const who = h('div.boardwho');
    const status = h('div.boardstatus');
    const fill = h('span');
    const load = h('span');
    const place = h('div.boardplace');
    const count = h('span');
    const button = h('button', { type: 'button', onclick: () => choose(id) }, count, icon('right'));
    const node = h('li', who, status,
        h('div.boardload', load, h('span.boardbar', { 'aria-hidden': 'true' }, fill)),
        place, button);

    function update(member) {
        const { agent, reasons, snoozedSessions, limit, unanswered, unansweredSince, at } = member;
        const openSessions = member.openSessions + snoozedSessions;
        const withEnd = (reason) => (
            reason.code === 'onPhone' ? { ...reason, until: agent.phoneUntil } : reason);
        id = agent.id;
        updateChildren(who, face(agent.name, id), h('div', h('p.title', agent.name),
            unanswered > 0 && h('p.boardunanswered',
                t('board.unansweredOf', { count: unanswered, time: age(unansweredSince, at) })),
            snoozedSessions > 0 && h('p.hint', t('board.snoozedCount', { count: snoozedSessions })),
            reasonTexts(reasons.map(withEnd)).map((text) => h('p.hint', text))));
        updateChildren(status, statusPill(member));
        setText(load, loadText(member));
        fill.style.width = `${limit ? Math.min(1, member.load / limit) * 100 : 0}%`;
        fill.classList.toggle('isfull', Boolean(limit) && member.load >= limit);
        updateChildren(place, member.place === 1 ? pill(t('board.isNext'), 'good')
            : member.place && t('board.place', { place: member.place }));
        setText(count, t('board.sessionCount', { count: openSessions }));
        set(button, {
            'aria-pressed': String(member.isChosen),
            'aria-label': t('board.showSessionsOf', { count: openSessions, name: agent.name }),
        });
    }

    return { node, update };
}
