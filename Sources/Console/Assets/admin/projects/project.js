// One project's settings: the heading, the list of tabs and the open tab.

import { lifecycleButtons, statusPill } from '../lifecycle.js';
import { again, pageHead, tabs } from '../page.js';
import { get } from '../../lib/api.js';
import { h, icon } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { queued } from '../../lib/modules.js';
import { loadingNote, trouble } from '../../lib/notice.js';
import { isInUse, state } from '../../state/store.js';

await loadTexts('projects');

/**
 * Each function returns the content of a tab. Its argument is { project, show(project), reload() }:
 * the stored project, a way to replace it after a save, and a way to load the tab again.
 */
const TABS = {
    general: async (view) => (await queued(() => import('./general.js'))).generalTab(view),
    routing: async (view) => (await queued(() => import('./routing.js'))).routingTab(view),
    team: async (view) => (await queued(() => import('./team.js'))).teamTab(view),
    pools: async (view) => (await queued(() => import('./pools.js'))).poolsTab(view),
    hours: async (view) => (await queued(() => import('./hours.js'))).hoursTab(view),
    automation: async (view) => (await queued(() => import('./automation.js'))).automationTab(view),
    messages: async (view) => (await queued(() => import('./messages.js'))).messagesTab(view),
    customers: async (view) => (await queued(() => import('./customers.js'))).customersTab(view),
    ratings: async (view) => (await queued(() => import('./ratings.js'))).ratingsTab(view),
    moderation: async (view) => (await queued(() => import('./moderation.js'))).moderationTab(view),
    translation: async (view) =>
        (await queued(() => import('./translation.js'))).translationTab(view),
    outcomes: async (view) => (await queued(() => import('../ads/outcomes.js'))).outcomesTab(view),
    conversions: async (view) =>
        (await queued(() => import('../ads/conversions.js'))).conversionsTab(view),
    telegram: async (view) => (await queued(() => import('./telegram.js'))).telegramTab(view),
    bot: async (view) => (await queued(() => import('./program.js'))).programTab(view),
    webhooks: async (view) => (await queued(() => import('./hooks.js'))).hooksTab(view),
    privacy: async (view) => (await queued(() => import('./privacy.js'))).privacyTab(view.project),
    checkup: async (view) =>
        (await queued(() => import('./checkup.js'))).openCheckup(view.project.id),
};

/** The tabs that remain for a project that is not in use. */
const KEPT_TABS = {
    archived: Object.keys(TABS).filter((each) => each !== 'checkup'),
    deleted: ['general', 'team', 'privacy'],
};

/** Opening a tab replaces its link, so the new link takes over the focus. */
let isTabChosen = false;

/** A module that did not load fails with a plain error instead of a Problem. */
const asProblem = (error) => (error.title ? error
    : { title: t('projects.notLoaded'), detail: t('projects.notLoadedText') });

export async function openProject(page, id, name) {
    const load = async () => (await get(`/projects/${id}`)).data;
    const loaded = await load();
    const names = KEPT_TABS[loaded.status] ?? Object.keys(TABS);
    const tab = names.includes(name) ? name : 'general';
    const reopen = () => again(() => openProject(page, id, tab));
    const head = h('div.ps-head');
    const panel = h('div.ps-panel', loadingNote());
    const nav = tabs(t('projects.tabs'), names.map((each) =>
        [`#/admin/projects/${id}/${each}`, t(`projects.tab.${each}`), each === tab]));
    const view = {
        project: null,
        show(project) {
            view.project = project;
            head.replaceChildren(pageHead(project.name,
                [`@${project.botUsername}`, !isInUse(project) && [' ', statusPill(project.status)]],
                state.me.agent.isAdmin && lifecycleButtons('project', project, reopen),
                h('a.button', { href: '#/admin/projects' }, icon('left'), t('projects.all'))));
        },
        reload: () => again(async () => {
            view.show(await load());
            await fill();
        }),
    };

    async function fill() {
        panel.replaceChildren(await TABS[tab](view)
            .catch((error) => trouble(asProblem(error), view.reload)));
    }

    view.show(loaded);
    page.replaceChildren(head, h('section.ps-layout', nav, panel));
    const current = nav.querySelector('[aria-current]');
    nav.scrollLeft = current.offsetLeft - (nav.clientWidth - current.offsetWidth) / 2;
    if (isTabChosen) current.focus({ preventScroll: true });
    isTabChosen = false;
    nav.addEventListener('click', () => { isTabChosen = true; });
    await fill();
}
