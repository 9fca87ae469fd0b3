// The area for managers and administrators.

import { Problem } from '../lib/api.js';
import { h, icon, set } from '../lib/dom.js';
import { t } from '../lib/i18n.js';
import { trouble } from '../lib/notice.js';
import { state } from '../state/store.js';
import { PAGES } from './pages.js';

/** A browser may remember for as long as the page lives that a module did not come. */
function notLoaded(error) {
    throw new Problem(0, {
        title: 'This page did not load',
        detail: `The node did not answer, or runs a newer release by now (${error.message}).`,
        hint: 'If trying again does not help, open this address in a new tab; drafts stay here.',
    });
}

/** Builds the area inside `main`; gives { routed, close }. */
export function openAdmin(main) {
    const items = Object.entries(PAGES).filter(([, each]) => each.group && each.may())
        .map(([part, each]) => h('a', { href: `#/admin/${part}`, 'data-part': part },
            icon(each.icon), h('span', t(`nav.page.${part}`))));
    const content = h('div.content');
    main.replaceChildren(h('div.adminarea',
        h('nav.side', { 'aria-label': 'Manage' }, items), content));
    let leave = null;
    let turn = 0;

    async function routed() {
        const { part, item, tab } = state.route;
        const mine = ++turn;
        leave?.();
        leave = null;
        for (const link of items) {
            set(link, { 'aria-current': link.dataset.part === part ? 'page' : null });
        }
        const { load } = PAGES[part] ?? PAGES.projects;
        const page = h('div.pagebody', h('p.quiet', { role: 'status' }, 'Loading…'));
        content.replaceChildren(page);
        try {
            const open = await load().catch(notLoaded);
            if (mine !== turn) return;
            const close = await open(page, item, tab);
            if (mine === turn) leave = close ?? null;
            else close?.();
        } catch (problem) {
            if (mine === turn) page.replaceChildren(trouble(problem, routed));
        }
    }

    routed();
    return {
        routed,
        close() {
            turn += 1;
            leave?.();
        },
    };
}
