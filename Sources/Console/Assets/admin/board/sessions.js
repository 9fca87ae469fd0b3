// The board's list of sessions: everybody who waits, or the open sessions of one agent.

import { h, set, setText } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { inlineLines } from '../../lib/lines.js';
import { said } from '../../lib/words.js';
import { isWritable } from '../../state/store.js';
import { empty, pill } from '../page.js';
import { updateChildren, updateRows } from '../refresh.js';
import { age } from './status.js';

await loadTexts('board');

/** Returns { node, focus(), update(board, chosen member, whether more can be loaded) }. */
export function sessionPanel({ showQueue, showMore, reassign }) {
    const title = h('h2', { tabindex: '-1' });
    const back = h('button.quiet', { type: 'button', onclick: showQueue }, t('board.showQueue'));
    const list = h('ul.boardsessions');
    const assigned = h('ul.boardassigned');
    const assignedPart = h('div', h('h3', t('board.assignedUnanswered')), assigned);
    const nothing = h('div');
    const shown = h('p.hint');
    const more = h('button', { type: 'button', onclick: showMore }, t('common.loadMore'));
    const footer = h('footer', shown, more);
    const node = h('section.card.boardpanel', h('header', title, back), list, assignedPart, nothing,
        footer);

    function update(board, member, hasMore) {
        const { agents, waiting, sessions, unansweredSessions, at } = board;
        const focused = node.contains(document.activeElement) ? document.activeElement : null;
        const fill = (target, rows) => updateRows(target,
            rows.map((session) => ({ session, at, showsOwner: !member })),
            (each) => each.session.id, () => sessionRow(reassign));
        const [first, second] = member
            ? [unansweredFirst(board), []] : [sessions, unansweredSessions];
        const count = first.length + second.length;
        const total = member ? member.openSessions + member.snoozedSessions
            : agents.reduce((sum, each) => sum + each.unanswered, waiting);
        setText(title, member ? t('board.sessionsOf', { name: member.agent.name })
            : t('board.waitingSessions'));
        back.hidden = !member;
        fill(list, first);
        fill(assigned, second);
        assignedPart.hidden = !second.length;
        updateChildren(nothing, !count && (member
            ? empty(t('board.noSessions'), t('board.noSessionsHint'))
            : empty(t('board.noQueue'), t('board.noQueueHint'))));
        footer.hidden = count >= total;
        more.hidden = !hasMore;
        setText(shown, t('board.showing', { count, total }));
        if (focused && !focused.offsetParent) title.focus({ preventScroll: true });
    }

    return { node, update, focus: (options) => title.focus(options) };
}

/** One agent's sessions: the unanswered ones, longest wait first, and then the others. */
function unansweredFirst({ sessions, unansweredSessions }) {
    const listed = new Set(unansweredSessions.map(({ id }) => id));
    return [...unansweredSessions, ...sessions.filter(({ id }) => !listed.has(id))];
}

function sessionRow(reassign) {
    let current = null;
    const link = h('a.title');
    const marks = h('span.boardmarks');
    const preview = h('p.hint', { dir: 'auto' });
    const button = h('button', { type: 'button', onclick: () => reassign(current) });

    function update({ session, at, showsOwner }) {
        current = session;
        const { customer: { name }, lastMessage, owner } = session;
        const since = session.waitingSince ?? session.unansweredSince;
        setText(link, name);
        set(link, { href: `#/${owner ? 'all' : 'waiting'}/${session.id}` });
        updateChildren(marks,
            h('span.hint', since ? t('board.waitingFor', { time: age(since, at) })
                : t('board.openFor', { time: age(session.openedAt, at) })),
            showsOwner && owner && pill(owner.name),
            session.snoozedUntil && pill(t('list.tab.snoozed')),
            session.isOverdue && pill(t('target.overdue'), 'bad'),
            session.isAlerted && pill(t('board.noFirstReply'), 'bad'),
            session.pool && pill(session.pool.name));
        updateChildren(preview, ...inlineLines(lastMessage ? said(lastMessage) : ''));
        setText(button, t(owner ? 'board.transfer' : 'board.assign'));
        set(button, {
            disabled: !isWritable(),
            'aria-label': t(owner ? 'board.transferNamed' : 'board.assignNamed', { name }),
        });
    }

    return { node: h('li', h('div', h('p', link, marks), preview), button), update };
}
