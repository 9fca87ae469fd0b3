// One project's settings: the heading, the list of tabs and the open tab.

import { again, pageHead, tabs } from '../page.js';
import { get } from '../../lib/api.js';
import { h, icon } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { trouble } from '../../lib/notice.js';

/**
 * Each function returns the content of a tab. Its argument is { project, show(project), reload() }:
 * the stored project, a way to replace it after a save, and a way to load the tab again.
 */
const TABS = {
    general: async (view) => (await import('./general.js')).generalTab(view),
    routing: async (view) => (await import('./routing.js')).routingTab(view),
    team: async (view) => (await import('./team.js')).teamTab(view),
    pools: async (view) => (await import('./pools.js')).poolsTab(view),
    hours: async (view) => (await import('./hours.js')).hoursTab(view),
    automation: async (view) => (await import('./automation.js')).automationTab(view),
    messages: async (view) => (await import('./messages.js')).messagesTab(view),
    moderation: async (view) => (await import('./moderation.js')).moderationTab(view),
    telegram: async (view) => (await import('./telegram.js')).telegramTab(view),
    webhooks: async (view) => (await import('./hooks.js')).hooksTab(view),
    privacy: async (view) => (await import('./privacy.js')).privacyTab(view.project),
    checkup: async (view) => (await import('./checkup.js')).openCheckup(view.project.id),
};

/** Opening a tab replaces its link, so the new link takes over the focus. */
let isTabChosen = false;

/** A module that did not load fails with a plain error instead of a Problem. */
const asProblem = (error) => (error.title ? error
    : { title: t('projects.notLoaded'), detail: t('projects.notLoadedText') });

export async function openProject(page, id, name) {
    const tab = Object.hasOwn(TABS, name ?? '') ? name : 'general';
    const head = h('div');
    const panel = h('div.ps-panel', h('p.quiet', { role: 'status' }, t('common.loading')));
    const nav = tabs(t('projects.tabs'), Object.keys(TABS).map((each) =>
        [`#/admin/projects/${id}/${each}`, t(`projects.tab.${each}`), each === tab]));
    const read = async () => view.show((await get(`/projects/${id}`)).data);
    const view = {
        project: null,
        show(project) {
            view.project = project;
            head.replaceChildren(pageHead(project.name, `@${project.botUsername}`,
                h('a.button', { href: '#/admin/projects' }, icon('left'), t('projects.all'))));
        },
        reload: () => again(async () => {
            await read();
            await fill();
        }),
    };

    async function fill() {
        panel.replaceChildren(await TABS[tab](view)
            .catch((error) => trouble(asProblem(error), view.reload)));
    }

    await read();
    page.replaceChildren(head, h('section.ps-layout', nav, panel));
    const current = nav.querySelector('[aria-current]');
    nav.scrollLeft = current.offsetLeft - (nav.clientWidth - current.offsetWidth) / 2;
    if (isTabChosen) current.focus({ preventScroll: true });
    isTabChosen = false;
    nav.addEventListener('click', () => { isTabChosen = true; });
    await fill();
}
