// The list of projects, and the way into one project's settings.

import { listAll } from '../agents/accounts.js';
import { listedStatus, noneListed, statusFilter, statusPill } from '../lifecycle.js';
import { empty, pageHead, pill } from '../page.js';
import { get } from '../../lib/api.js';
import { face, h, icon, loadStyles } from '../../lib/dom.js';
import { number } from '../../lib/format.js';
import { t } from '../../lib/i18n.js';
import { drawEach } from '../../lib/placeholder.js';
import { isInUse, state } from '../../state/store.js';
import { openProject } from './project.js';

await loadStyles('/assets/admin/projects/projects.css');

function verdict({ checks, deliveries, chats, clocks }) {
    const total = (name) => [...checks, deliveries, chats, clocks]
        .filter((check) => check?.verdict === name).length;
    if (total('problem')) return pill(t('projects.problems', { count: total('problem') }), 'bad');
    if (total('warning')) return pill(t('projects.warnings', { count: total('warning') }), 'warn');
    // The bot and its webhook cannot be checked while Telegram is unreachable.
    return checks[0].verdict === 'unknown' ? pill(t('projects.unchecked'))
        : pill(t('projects.healthy'), 'good');
}

/** Fills in health links as they scroll into view, one at a time: each checkup calls Telegram. */
function healthLoader() {
    let queue = Promise.resolve();
    const check = async (link) => {
        if (!link.isConnected) return;
        link.replaceChildren(await get(`/projects/${link.dataset.project}/checkup`)
            .then(({ data }) => verdict(data), () => pill(t('projects.unchecked'))));
    };
    const observer = new IntersectionObserver((entries) => {
        for (const { target } of entries.filter((each) => each.isIntersecting)) {
            observer.unobserve(target);
            queue = queue.then(() => check(target));
        }
    });
    return observer;
}

function projectCard(project, observer) {
    const address = `#/admin/projects/${project.id}`;
    const health = h('a', { href: `${address}/checkup`, 'data-project': project.id },
        pill(t('projects.checking')));
    if (isInUse(project)) observer.observe(health);
    const mode = project.claimOnly ? t('projects.label.claimOnly')
        : t(`projects.option.mode.${project.mode}`);
    const fact = (name, value) => h('div', h('dt', name), h('dd', value));
    return h('li.card',
        h('header', face(project.name, project.id),
            h('div', h('h2', h('a', { href: address }, project.name)),
                h('p.hint', `@${project.botUsername}`))),
        h('dl', fact(t('projects.label.mode'), mode),
            fact(t('projects.team.members'), number(project.members.length)),
            isInUse(project) ? fact(t('projects.health'), health)
                : fact(t('common.status'), statusPill(project.status))),
        isInUse(project) && h('p', h('a', { href: `${address}/features` }, t('projects.more'))));
}

/** Shows the list, or a tab of the project with this ID. */
export async function openProjects(page, id, tab) {
    const { isAdmin } = state.me.agent;
    if (id === 'new') return location.replace(isAdmin ? '#/admin/setup' : '#/admin/projects');
    if (id) return openProject(page, id, tab);
    const create = () => isAdmin
        && h('a.button.primary', { href: '#/admin/setup' }, icon('plus'), t('projects.new'));
    const observer = healthLoader();
    const projects = await listAll('/projects', 'all');
    const list = h('div');
    function draw() {
        const shown = projects.filter((each) => each.status === listedStatus());
        if (shown.length) {
            list.replaceChildren(
                h('ul.ps-projects', drawEach(shown, (each) => projectCard(each, observer), 'UL')));
        } else {
            list.replaceChildren(listedStatus() !== 'active' ? empty(...noneListed())
                : h('section.ps-welcome', icon('bot'),
                    empty(t('projects.none'), t('projects.noneText'), create())));
        }
    }
    draw();
    page.replaceChildren(
        pageHead(t('nav.page.projects'), t('projects.text'), projects.some(isInUse) && create()),
        ...(projects.length ? [statusFilter(draw)] : []), list);
    return () => observer.disconnect();
}
