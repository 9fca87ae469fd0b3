// The live board: a project's agents, rotation and queue.

import { get } from '../../lib/api.js';
import { h, loadStyles, setText } from '../../lib/dom.js';
import { number } from '../../lib/format.js';
import { t, textOr } from '../../lib/i18n.js';
import {
    activeProjects, empty, pageHead, parameter, projectFilter, setParameters, tiles,
} from '../page.js';
import { refreshing, updateChildren } from '../refresh.js';
import { reassign } from './reassign.js';
import { sessionPanel } from './sessions.js';
import { age } from './status.js';
import { teamList } from './team.js';
import { undeliveredPanel } from './undelivered.js';

await loadStyles('/assets/admin/board/board.css');

/** Sessions listed at first, and after "Load more". */
const FEW = 50;
const MANY = 200;

/** Shows the board and keeps it current; returns the function that stops it. */
export function openBoard(page) {
    const head = pageHead(t('nav.page.board'), t('board.intro'));
    if (!activeProjects().length) {
        page.replaceChildren(head, empty(t('board.noProject'), t('board.noProjectHint')));
        return null;
    }
    let chosen = /^[1-9]\d{0,15}$/.test(parameter('agent') ?? '') ? parameter('agent') : null;
    let limit = FEW;
    let latest = null;

    const project = projectFilter(() => {
        select(null);
        live.reset();
    }, activeProjects());
    const figures = tiles([]);
    const rule = h('p.hint');
    const team = teamList((id) => choose(id === chosen ? null : id));
    const panel = sessionPanel({
        showQueue: () => choose(null),
        showMore: () => {
            limit = MANY;
            live.now();
        },
        reassign: (session) => reassign(session, latest.agents, dialogClosed),
    });
    const undelivered = undeliveredPanel();
    const content = h('div.liveboard', figures, undelivered.node, h('div.boardcolumns',
        h('section.card', h('h2', t('board.agents')), rule, team.node), panel.node));

    function select(id) {
        [chosen, limit] = [id, FEW];
        setParameters({ agent: id });
    }

    async function dialogClosed() {
        await live.now();
        // A refresh may have removed the row while its dialog had the focus.
        if (document.activeElement === document.body) panel.focus({ preventScroll: true });
    }

    async function choose(id) {
        select(id);
        await live.now();
        panel.focus();
    }

    async function load() {
        const query = new URLSearchParams({ limit, ...(chosen && { agent: chosen }) });
        return (await get(`/projects/${project.id()}/board?${query}`)).data;
    }

    function show(board) {
        const member = board.agents.find(({ agent }) => agent.id === chosen);
        if (chosen && !member) {
            select(null);
            live.reset();
            return;
        }
        latest = board;
        updateChildren(figures, ...tiles(keyFigures(board)).children);
        setText(rule, textOr(`board.rule.${board.rule}`, ''));
        team.update(board, chosen, project.id());
        panel.update(board, member, limit < MANY);
        undelivered.update(board);
    }

    const live = refreshing(content, load, show);
    page.replaceChildren(head, h('div.filters', project.node), live.node);
    return live.stop;
}

function keyFigures({ agents, waiting, waitingSince, unanswered, unansweredSince, at, rule }) {
    const online = agents.filter(({ agent }) => agent.presence === 'receiving').length;
    const open = agents.reduce((sum, each) => sum + each.openSessions + each.snoozedSessions, 0);
    const next = agents.find((each) => each.place === 1)?.agent.name
        ?? t(rule === 'random' ? 'board.next.random' : 'board.next.nobody');
    const [oldest] = [waitingSince, unansweredSince].filter(Boolean).sort();
    return [
        [t('board.unanswered'), number(unanswered)],
        [t('board.waiting'), number(waiting)],
        [t('board.longestWait'), oldest ? age(oldest, at) : '—'],
        [t('board.openSessions'), number(open)],
        [t('board.online'), t('board.ofTotal', { count: online, total: agents.length })],
        [t('board.nextSession'), next],
    ];
}
