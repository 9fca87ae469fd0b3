// One project's settings: the heading, the list of tabs and the open tab.

import { lifecycleButtons, statusPill } from '../lifecycle.js';
import { again, pageHead } from '../page.js';
import { get } from '../../lib/api.js';
import { h, icon } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { queued } from '../../lib/modules.js';
import { loadingNote, trouble } from '../../lib/notice.js';
import { isInUse, state } from '../../state/store.js';
import { tabsOf } from './layout.js';
import { tabList } from './tablist.js';

await loadTexts('projects');

/**
 * Each function returns the content of a tab, whose place is in `layout.js`. Its argument has the
 * stored `project`, `show(project)` to replace that after a save, `reload()` to load the tab again,
 * the `page` element, and a `signal` that aborts when the tab is left.
 */
const TABS = {
    general: async (view) => (await queued(() => import('./general.js'))).generalTab(view),
    features: async (view) => (await queued(() => import('./features.js'))).featuresTab(view),
    routing: async (view) => (await queued(() => import('./routing.js'))).routingTab(view),
    team: async (view) => (await queued(() => import('./team.js'))).teamTab(view),
    pools: async (view) => (await queued(() => import('./pools.js'))).poolsTab(view),
    hours: async (view) => (await queued(() => import('./hours.js'))).hoursTab(view),
    automation: async (view) => (await queued(() => import('./automation.js'))).automationTab(view),
    messages: async (view) => (await queued(() => import('./messages.js'))).messagesTab(view),
    menu: async (view) => (await queued(() => import('../menus/menus.js'))).menuTab(view),
    customers: async (view) => (await queued(() => import('./customers.js'))).customersTab(view),
    ratings: async (view) => (await queued(() => import('./ratings.js'))).ratingsTab(view),
    moderation: async (view) => (await queued(() => import('./moderation.js'))).moderationTab(view),
    translation: async (view) =>
        (await queued(() => import('./translation.js'))).translationTab(view),
    outcomes: async (view) => (await queued(() => import('../ads/outcomes.js'))).outcomesTab(view),
    conversions: async (view) =>
        (await queued(() => import('../ads/conversions.js'))).conversionsTab(view),
    telegram: async (view) => (await queued(() => import('./telegram.js'))).telegramTab(view),
    chats: async (view) => (await queued(() => import('../chats/chats.js'))).chatsTab(view),
    bot: async (view) => (await queued(() => import('./program.js'))).programTab(view),
    webhooks: async (view) => (await queued(() => import('./hooks.js'))).hooksTab(view),
    privacy: async (view) => (await queued(() => import('./privacy.js'))).privacyTab(view.project),
    checkup: async (view) =>
        (await queued(() => import('./checkup.js'))).openCheckup(view.project.id),
};

/** A module that did not load fails with a plain error instead of a Problem. */
const asProblem = (error) => (error.title ? error
    : { title: t('projects.notLoaded'), detail: t('projects.notLoadedText') });

const load = async (id) => (await get(`/projects/${id}`)).data;

/** Shows a tab. Returns the function that stops it. */
export async function openProject(page, id, name) {
    let drawing = new AbortController();
    async function open() {
        const loaded = await load(id);
        if (drawing.signal.aborted) return;
        drawing.abort();
        drawing = new AbortController();
        const tab = tabsOf(loaded).includes(name) ? name : 'general';
        await drawProject(page, loaded, tab, drawing.signal, () => again(open));
    }
    await open();
    return () => drawing.abort();
}

async function drawProject(page, loaded, tab, signal, reopen) {
    const head = h('div.ps-head');
    const panel = h('div.ps-panel', loadingNote());
    const nav = tabList(loaded, tab, signal);
    const view = {
        project: null, page, signal,
        show(project) {
            view.project = project;
            head.replaceChildren(pageHead(project.name,
                [`@${project.botUsername}`, !isInUse(project) && [' ', statusPill(project.status)]],
                state.me.agent.isAdmin && lifecycleButtons('project', project, reopen),
                h('a.button', { href: '#/admin/projects' }, icon('left'), t('projects.all'))));
        },
        reload: () => again(async () => {
            view.show(await load(loaded.id));
            await fill();
        }),
    };

    async function fill() {
        panel.replaceChildren(await TABS[tab](view)
            .catch((error) => trouble(asProblem(error), view.reload)));
    }

    view.show(loaded);
    // The menu's editor needs the width of the page.
    page.replaceChildren(head,
        h(tab === 'menu' ? 'section.ps-layout' : 'section.ps-layout.ps-beside', nav.node, panel));
    nav.focusIfChosen();
    await fill();
}
