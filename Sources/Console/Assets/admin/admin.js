// The area for managers and administrators.

import { Problem } from '../lib/api.js';
import { h, icon, set } from '../lib/dom.js';
import { trouble } from '../lib/notice.js';
import { state } from '../state/store.js';

// A part's module is loaded when it is opened: an agent's desk does not wait for any of them.
const PARTS = [
    ['projects', 'Projects', 'bot',
        async () => (await import('./projects/projects.js')).openProjects],
    ['agents', 'Agents', 'people', async () => (await import('./agents.js')).openAgents],
    ['links', 'Magic links', 'link', async () => (await import('./links/links.js')).openLinks],
    ['numbers', 'Numbers', 'list', async () => (await import('./numbers.js')).openNumbers],
    ['whatif', 'What if', 'reopen', async () => (await import('./whatif.js')).openWhatIf],
    ['tokens', 'API tokens', 'tools', async () => (await import('./tokens.js')).openTokens],
    ['audit', 'Audit log', 'clock', async () => (await import('./audit.js')).openAudit],
    ['cluster', 'Cluster', 'cluster', async () => (await import('./cluster.js')).openCluster],
];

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
    const items = PARTS.map(([part, name, mark]) => h('a',
        { href: `#/admin/${part}`, 'data-part': part }, icon(mark), h('span', name)));
    const content = h('div.content');
    main.replaceChildren(h('div.adminarea',
        h('nav.side', { 'aria-label': 'Manage' }, items), content));
    let leave = null;
    let turn = 0;

    async function routed() {
        const { part, item } = state.route;
        const mine = ++turn;
        leave?.();
        leave = null;
        for (const link of items) {
            set(link, { 'aria-current': link.dataset.part === part ? 'page' : null });
        }
        const load = (PARTS.find(([name]) => name === part) ?? PARTS[0])[3];
        const page = h('div.pagebody', h('p.quiet', { role: 'status' }, 'Loading…'));
        content.replaceChildren(page);
        try {
            const open = await load().catch(notLoaded);
            if (mine !== turn) return;
            const close = await open(page, item);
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
