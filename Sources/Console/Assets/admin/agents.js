// The Agents page: every account with its status, load and limits.

import { isInvited, isSuspended, listAll, matching, statusOf } from './agents/accounts.js';
import { actionsFor, edit } from './agents/actions.js';
import { invite } from './agents/invite.js';
import { again, empty, pageHead, parameter, pill, setParameters } from './page.js';
import { policyCard, twoFactorMark } from './security/policy.js';
import { companyCard, companyMark, formerCompanyMark } from './sso/agents.js';
import { field, select } from '../lib/dialog.js';
import { face, h, icon, loadStyles, reconcile, setText } from '../lib/dom.js';
import { calendarDate, clock, duration, full, number } from '../lib/format.js';
import { locale, t } from '../lib/i18n.js';
import { isInUse, state } from '../state/store.js';

await loadStyles('/assets/admin/agents/agents.css');

/** Milliseconds between reloads of the statuses. */
const REFRESH = 5_000;
/** Rows that are added at a time. */
const ROWS = 100;

const FILTERS = {
    all: (agent) => agent.isActive,
    online: (agent) => agent.isActive && agent.presence !== 'offline',
    offline: (agent) => agent.isActive && agent.presence === 'offline',
    invited: (agent) => agent.isActive && isInvited(agent),
    unlinked: (agent) => agent.isActive && !agent.sso,
    suspended: isSuspended,
    deactivated: (agent) => agent.status === 'archived',
    deleted: (agent) => agent.status === 'deleted',
};
/** The filters that are offered only while company sign-in is on. */
const COMPANY_FILTERS = ['unlinked', 'suspended'];

const collator = new Intl.Collator(locale);
const byName = (a, b) => collator.compare(a.name, b.name);

/** Shows the accounts. */
export async function openAgents(page) {
    let agents = [];
    let shown = ROWS;
    let latest = 0;
    const search = h('input', { type: 'search', value: parameter('q') ?? '', oninput: filtered });
    const filters = Object.keys(FILTERS)
        .filter((key) => state.me.sso || !COMPANY_FILTERS.includes(key));
    const status = select(filters.map((key) => [key, t(`agents.filter.${key}`)]),
        filters.includes(parameter('status')) ? parameter('status') : 'all',
        { onchange: filtered });
    const count = h('p.hint', { role: 'status' });
    const body = h('tbody');
    const box = h('div.tablebox.agents-table',
        { role: 'region', 'aria-label': t('agents.table'), tabindex: '0' },
        h('table', head(), body));
    const nothing = empty(t('agents.noMatch'), t('agents.noMatchHint'));
    const more = h('button.agents-more', {
        type: 'button', onclick: () => { shown += ROWS; draw(); },
    }, t('common.loadMore'));
    const menu = h('div.agents-menu', { popover: true });
    const done = () => again(load);
    const current = (id) => agents.find((each) => each.id === id);

    async function load() {
        const turn = ++latest;
        const loaded = await listAll('/agents', 'all');
        if (turn !== latest || !state.me) return;
        agents = loaded.sort(byName);
        draw();
    }

    function filtered() {
        setParameters({ q: search.value, status: status.value === 'all' ? '' : status.value });
        shown = ROWS;
        draw();
    }

    function draw() {
        const found = matching(agents, search.value).filter(FILTERS[status.value]);
        const projects = projectNames();
        const rows = found.slice(0, shown).map((agent) => {
            const view = viewOf(agent, projects.get(agent.id) ?? []);
            return { key: agent.id, stamp: JSON.stringify(view), view };
        });
        reconcile(body, rows, ({ key, view }) => row(view, {
            onEdit: () => edit(current(key), done),
            onMore: (event) => showMenu(event.currentTarget, current(key)),
        }));
        setText(count, t('agents.count', { count: found.length }));
        box.hidden = !found.length;
        nothing.hidden = found.length > 0;
        more.hidden = found.length <= shown;
    }

    function showMenu(button, agent) {
        menu.replaceChildren(...actionsFor(agent).map(([name, run]) => h('button', {
            type: 'button',
            onclick: () => {
                menu.hidePopover();
                run(agent, done, agents);
            },
        }, name)));
        menu.showPopover();
        const { top, bottom, right } = button.getBoundingClientRect();
        const fitsBelow = bottom + menu.offsetHeight + 8 < innerHeight;
        menu.style.top = `${fitsBelow ? bottom + 4 : top - menu.offsetHeight - 4}px`;
        menu.style.left = `${Math.max(8, right - menu.offsetWidth)}px`;
        menu.firstChild.focus();
    }

    await load();
    page.replaceChildren(
        pageHead(t('nav.page.agents'), t('agents.intro'),
            h('button.primary', { type: 'button', onclick: () => invite(done) }, icon('plus'),
                t('agents.invite'))),
        h('div.filters.agents-filters', field(t('agents.search'), search),
            field(t('common.status'), status), count),
        box, nothing, more, policyCard(), companyCard(), menu);
    // A lost connection has its own banner, and the next reload catches up.
    const timer = setInterval(() => document.hidden || load().catch(() => {}), REFRESH);
    return () => clearInterval(timer);
}

/** The names of each agent's projects, by agent ID. */
function projectNames() {
    const names = new Map();
    for (const { name, members } of state.me.projects.filter(isInUse)) {
        for (const { id } of members) names.set(id, [...names.get(id) ?? [], name]);
    }
    return names;
}

function head() {
    const column = (spec, name) => h(spec, { scope: 'col' }, name);
    return h('thead', h('tr',
        column('th', t('common.agent')), column('th', t('common.status')),
        column('th.agents-wide', t('agents.projects')),
        column('th.agents-signin', t('agents.column.lastSignIn')),
        column('th.numeric.agents-wide', t('agents.column.open')),
        column('th.numeric.agents-wide', t('agents.column.rate')),
        column('th.numeric.agents-wide', t('agents.column.online')),
        column('th', h('span.unseen', t('common.actions')))));
}

/** The texts of a row, which is drawn again only when they change. */
function viewOf(agent, projects) {
    const { id, name, login, isAdmin, openSessions, openLimit, newPerMinute } = agent;
    return {
        id, name, login, isAdmin, status: statusOf(agent), isDeleted: agent.status === 'deleted',
        hasTwoFactor: agent.hasTwoFactor, isTokenManaged: agent.isTokenManaged,
        sso: state.me.sso && agent.sso, formerSso: agent.formerSso, lastSignIn: agent.lastSignIn,
        projects: new Intl.ListFormat(locale, { style: 'narrow' }).format(projects),
        open: [openSessions, openLimit].filter((each, at) => each || !at).map(number).join(' / '),
        rate: newPerMinute ? number(newPerMinute) : t('agents.noLimit'),
        online: agent.onlineSeconds >= 60 ? duration(agent.onlineSeconds) : '–',
    };
}

function row(view, { onEdit, onMore }) {
    const { name, lastSignIn } = view;
    const login = view.isAdmin ? t('agents.adminLogin', { login: view.login }) : view.login;
    return h('tr',
        h('td', h('div.agents-who', face(name, view.id), h('div', name, h('p.hint', login),
            h('p.hint.agents-signinline', lastSignIn
                ? t('agents.lastSignIn', { time: full(lastSignIn) }) : t('agents.neverSignedIn')),
            view.hasTwoFactor && twoFactorMark(), view.sso && companyMark(view.sso, view.login),
            view.formerSso && formerCompanyMark(view.formerSso),
            view.isAdmin && view.isTokenManaged && h('p.hint', t('agents.tokenManaged'))))),
        h('td', pill(...view.status)),
        h('td.agents-wide', view.projects || h('span.hint', t('agents.noProject'))),
        h('td.agents-signin', lastSignIn
            ? [h('time', { datetime: lastSignIn }, calendarDate(lastSignIn)),
                h('p.hint', clock(lastSignIn))]
            : h('span.hint', t('agents.neverSignedIn'))),
        [view.open, view.rate, view.online].map((text) => h('td.numeric.agents-wide', text)),
        h('td', !view.isDeleted && h('span.rowactions',
            h('button', {
                type: 'button', 'aria-label': t('agents.editNamed', { name }), onclick: onEdit,
            }, t('common.edit')),
            h('button', {
                type: 'button', 'aria-label': t('agents.moreNamed', { name }), onclick: onMore,
            }, icon('down')))));
}
