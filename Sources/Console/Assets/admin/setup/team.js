// Step 3: choose the project's members, and invite new agents. Each change is saved at once.

import { stepForm, stepHead } from './step.js';
import {
    AGENT_PERMISSIONS, ALL_PERMISSIONS, listAll, matching, setMember, statusOf,
} from '../agents/accounts.js';
import { invite, showNewLink } from '../agents/invite.js';
import { rateNote } from '../agents/ratenote.js';
import { pill } from '../page.js';
import { get } from '../../lib/api.js';
import { ask } from '../../lib/dialog.js';
import { face, h, icon, reconcile } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { alertOf } from '../../lib/notice.js';
import { state } from '../../state/store.js';

/** From this many accounts on, the list has a search box. */
const SEARCH_FROM = 8;
/** The most rows shown; the search finds the others. */
const ROWS = 200;
/** Milliseconds between reloads, which show who has accepted an invitation. */
const REFRESH = 5_000;

/** Lists the active accounts, with the members checked. */
export async function teamStep(project, signal) {
    let agents = [];
    let members = new Set();
    /** Whether each agent was a member when first seen, so that rows keep their places. */
    const isOnTop = new Map();
    /** Changes are sent one after another, because each replaces the whole member list. */
    let saving = Promise.resolve();
    const me = state.me.agent.id;
    const list = h('ul.setup-team');
    const nothing = h('p.hint', t('agents.noMatch'));
    const rates = rateNote();
    const search = h('input', {
        type: 'search', 'aria-label': t('agents.search'), placeholder: t('agents.search'),
        oninput: draw,
        onkeydown: (event) => { if (event.key === 'Enter') event.preventDefault(); },
    });

    async function load() {
        const [all, { data }] = await Promise.all(
            [listAll('/agents'), get(`/projects/${project.id}`)]);
        members = new Set(data.members.map(({ agent }) => agent.id));
        for (const { id } of all) if (!isOnTop.has(id)) isOnTop.set(id, members.has(id));
        agents = all.filter((each) => each.isActive)
            .sort((a, b) => isOnTop.get(b.id) - isOnTop.get(a.id));
        search.hidden = agents.length < SEARCH_FROM;
        draw();
    }

    function draw() {
        const found = matching(agents, search.value).slice(0, ROWS);
        reconcile(list, found.map((agent) => ({
            key: agent.id, stamp: `${members.has(agent.id)} ${statusOf(agent)}`, agent,
        })), ({ agent }) => row(agent));
        nothing.hidden = found.length > 0;
        rates.show(agents.filter(({ id }) => members.has(id)));
    }

    function toggle(agent, box) {
        const isMember = box.checked;
        const permissions = agent.isAdmin ? ALL_PERMISSIONS : AGENT_PERMISSIONS;
        saving = saving.then(async () => {
            try {
                await setMember(project.id, agent.id, isMember && permissions);
                if (isMember) members.add(agent.id);
                else members.delete(agent.id);
            } catch (problem) {
                box.checked = members.has(agent.id);
                alertOf(problem, t('agents.notChanged', { name: agent.name }));
            }
            draw();
        });
    }

    async function newLink(agent) {
        if (await ask(t('agents.reset.title', { name: agent.name }), t('agents.reset.again'),
            t('agents.reset.confirm'))) await showNewLink(agent);
    }

    function row(agent) {
        const box = h('input', {
            type: 'checkbox', checked: members.has(agent.id), onchange: () => toggle(agent, box),
        });
        const name = agent.id === me ? t('setup.team.you', { name: agent.name }) : agent.name;
        const isInvited = agent.hasChosenPassword === false && !agent.sso && agent.id !== me;
        return h('li',
            h('label', box, face(agent.name, agent.id),
                h('span', h('span.title', name), h('span.hint', agent.login))),
            isInvited && h('button.quiet', { type: 'button', onclick: () => newLink(agent) },
                t('agents.reset.newLink')),
            pill(...statusOf(agent)));
    }

    // A lost connection has its own banner, and the next reload catches up.
    const reload = () => { saving = saving.then(load).catch(() => {}); };
    await load();
    const timer = setInterval(() => document.hidden || reload(), REFRESH);
    signal.addEventListener('abort', () => clearInterval(timer));
    return stepForm(project, 'team', [
        stepHead(t('setup.team.title'), t('setup.team.text')), search, list, nothing,
        h('button.setup-aside', {
            type: 'button', onclick: () => invite(reload, project.id),
        }, icon('plus'), t('agents.invite')),
        rates.node,
    ], async (said) => {
        await saving;
        if (!members.size) said.textContent = t('setup.team.nobody');
        return members.size > 0;
    });
}
