// The list of a project's tabs under their headings. Where space is short, a button unfolds it.

import { h, icon, reconcile, set } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { project as projectOf, state, watch } from '../../state/store.js';
import { pill } from '../page.js';
import { TAB_GROUPS, listsTab, tabAddress, tabsOf } from './layout.js';

await loadTexts('projects');

/** Opening a tab replaces the list, so the new list takes over the focus. */
let isTabChosen = false;

/** Follows the project's features until `signal` aborts. Call `focusIfChosen` once it is shown. */
export function tabList(project, current, signal) {
    const groups = h('div.ps-tabgroups', { id: 'project-tabs' });
    const unfold = (isOpen) => set(button, { 'aria-expanded': String(isOpen) });
    const heading = Object.keys(TAB_GROUPS).find((name) => TAB_GROUPS[name].includes(current));
    const button = h('button.ps-unfold', {
        type: 'button', 'aria-expanded': 'false', 'aria-controls': groups.id,
        onclick: () => unfold(button.getAttribute('aria-expanded') === 'false'),
    }, icon('list'), h('span.hint', t(`projects.group.${heading}`)), ' ',
    h('span', t(`projects.tab.${current}`)), icon('down'));
    const node = h('nav.ps-tabs', {
        'aria-label': t('projects.tabs'),
        onkeydown: ({ key }) => key === 'Escape' && unfold(false).focus(),
    }, button, groups);

    const requests = () => projectOf(project.id).chatRequests;
    const link = (tab) => h('a', {
        href: tabAddress(project.id, tab), 'aria-current': tab === current ? 'page' : null,
        onclick: () => {
            isTabChosen = true;
            unfold(false);
        },
    }, t(`projects.tab.${tab}`), tab === 'chats' && requests() > 0
        && [' ', pill(t('projects.chatRequests', { count: requests() }), 'warn')]);

    function draw() {
        if (!state.me) return;
        const isListed = (tab) => tabsOf(project).includes(tab)
            && (tab === current || listsTab(projectOf(project.id), tab));
        const rows = Object.entries(TAB_GROUPS).map(([key, all]) => {
            const tabs = all.filter(isListed);
            return { key, tabs, stamp: String([tabs, tabs.includes('chats') && requests()]) };
        });
        reconcile(groups, rows.filter(({ tabs }) => tabs.length), ({ key, tabs }) => {
            const name = t(`projects.group.${key}`);
            return h('div', { role: 'group', 'aria-label': name },
                h('p', { 'aria-hidden': 'true' }, name), tabs.map(link));
        });
    }

    function focusIfChosen() {
        const target = button.offsetParent ? button : groups.querySelector('[aria-current]');
        if (isTabChosen) target.focus({ preventScroll: true });
        isTabChosen = false;
    }

    signal.addEventListener('abort', watch(draw));
    draw();
    return { node, focusIfChosen };
}
