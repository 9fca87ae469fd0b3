// Pages that keep themselves current without disturbing focus or an open dialog.

import { h, reconcile, setText } from '../lib/dom.js';
import { clock } from '../lib/format.js';
import { t } from '../lib/i18n.js';
import { loadingNote, trouble } from '../lib/notice.js';
import { updateGuarded } from '../lib/placeholder.js';

/** The pause between two requests, in milliseconds. */
const PAUSE = 2_000;

/**
 * Calls `load` repeatedly while the tab is visible, and passes each result to `show`, which updates
 * `content`. Returns { node, now(), reset(), stop() }. `node` wraps `content` with the loading and
 * error states. `now` reloads at once, and `reset` also hides the old content meanwhile.
 * `showStale` is called when a request fails and the old content stays on the page.
 */
export function refreshing(content, load, show, showStale) {
    const warning = h('p.alarm', { role: 'alert', hidden: true });
    const placeholder = h('div');
    let shownAt = null;
    let timer = null;
    let turn = 0;
    let isStopped = false;

    async function now() {
        if (isStopped) return;
        clearTimeout(timer);
        const mine = ++turn;
        try {
            const data = await load();
            if (mine !== turn) return;
            shownAt = Date.now();
            warning.hidden = placeholder.hidden = true;
            content.hidden = false;
            show(data);
        } catch (problem) {
            if (problem.status === undefined) throw problem;
            if (mine !== turn) return;
            failed(problem);
        }
        timer = setTimeout(whenVisible, PAUSE);
    }

    function whenVisible() {
        if (!document.hidden) now();
    }

    function cover(node) {
        shownAt = null;
        warning.hidden = content.hidden = true;
        placeholder.hidden = false;
        placeholder.replaceChildren(node);
    }

    function failed(problem) {
        if (shownAt && ![403, 404].includes(problem.status)) {
            warning.hidden = false;
            setText(warning, t('refresh.stale', { time: clock(shownAt) }));
            showStale?.();
        } else if (shownAt || !placeholder.querySelector('.trouble')) cover(trouble(problem, now));
    }

    function reset() {
        cover(loadingNote());
        now();
    }

    function stop() {
        isStopped = true;
        turn += 1;
        clearTimeout(timer);
        document.removeEventListener('visibilitychange', whenVisible);
    }

    document.addEventListener('visibilitychange', whenVisible);
    reset();
    return { node: h('div', warning, placeholder, content), now, reset, stop };
}

const updaters = new WeakMap();

/** Shows one lasting element per item. `make` returns { node, update(item) }. */
export function updateRows(parent, items, keyOf, make) {
    reconcile(parent, items.map((item) => ({ key: keyOf(item) })), () => {
        const { node, update } = make();
        updaters.set(node, update);
        return node;
    });
    for (const [at, item] of items.entries()) {
        const node = parent.children[at];
        updateGuarded(node, () => updaters.get(node)(item));
    }
}

/** Replaces the children of an element only if they differ, which keeps a text selection. */
export function updateChildren(node, ...children) {
    const fresh = node.cloneNode(false);
    fresh.append(...children.filter(Boolean));
    if (!fresh.isEqualNode(node)) node.replaceChildren(...fresh.childNodes);
}
