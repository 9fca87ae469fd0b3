// Opens the pages under `#/admin/`.

import { Problem } from '../lib/api.js';
import { listConflictsWith } from '../lib/conflict.js';
import { h, loadStyles } from '../lib/dom.js';
import { t } from '../lib/i18n.js';
import { queued } from '../lib/modules.js';
import { alertNotLoaded, loadingNote, trouble } from '../lib/notice.js';
import '../lib/pasted/textareas.js';
import { reloadPage } from '../state/move.js';
import { state, watch } from '../state/store.js';
import { parameter, setParameters } from './page.js';
import { PAGES } from './pages.js';

await loadStyles('/assets/admin/admin.css');

listConflictsWith(async (entry) => {
    const { changeList } = await queued(() => import('./auditfields.js'));
    return changeList(entry, new Map([...state.agents].map(([id, { name }]) => [id, name])));
});

const current = () => (Object.hasOwn(PAGES, state.route.part) ? PAGES[state.route.part] : null);

/** Takes the place of a page that is `missing` or `denied`. */
function refusal(reason) {
    return h('div.empty', h('h1', t(`nav.refusal.title.${reason}`)),
        h('p', t(`nav.refusal.text.${reason}`)),
        h('a.button', { href: '#/mine' }, t('nav.refusal.back')));
}

function pointOut(page, key) {
    queued(() => import('./finder/reveal.js'))
        .then(({ reveal }) => reveal(page, key), alertNotLoaded);
}

async function loadPage({ load }) {
    if (parameter('zone')) await (await queued(() => import('./zone.js'))).loadOffsets();
    return load();
}

/** Builds the area inside `main`; gives { routed, close }. */
export function openAdmin(main) {
    const content = h('div.content');
    main.replaceChildren(content);
    let leave = null;
    let turn = 0;
    let isAllowed = false;

    async function routed() {
        const { item, tab } = state.route;
        const sought = parameter('find');
        // Without it in the address, the same search result can be opened again.
        if (sought) setParameters({ find: '' });
        const mine = ++turn;
        leave?.();
        leave = null;
        isAllowed = current()?.may();
        const page = h('div.pagebody',
            isAllowed ? loadingNote() : refusal(current() ? 'denied' : 'missing'));
        content.replaceChildren(page);
        if (!isAllowed) return;
        const open = await loadPage(current()).catch((error) => { console.error(error); });
        if (mine !== turn) return;
        if (!open) {
            // A browser remembers a failed import until the page is loaded again.
            const problem = new Problem(0, { code: 'module' });
            page.replaceChildren(trouble(problem, reloadPage));
            return;
        }
        try {
            const close = await open(page, item, tab);
            if (mine === turn) leave = close ?? null;
            else close?.();
            if (sought && mine === turn) pointOut(page, sought);
        } catch (problem) {
            if (mine === turn) page.replaceChildren(trouble(problem, routed));
        }
    }

    const unwatch = watch(() => {
        if (state.me && current()?.may() !== isAllowed) routed();
    });
    routed();
    return {
        routed,
        close() {
            turn += 1;
            unwatch();
            leave?.();
        },
    };
}
