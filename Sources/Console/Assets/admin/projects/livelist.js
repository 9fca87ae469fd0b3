// A list of cards that keeps itself current, for outgoing webhooks and conversion destinations.

import { again, pill, pollWhileShown } from '../page.js';
import { h } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { alertOf } from '../../lib/notice.js';

await loadTexts('projects');

/**
 * Returns { list, refresh() } once the list is loaded. `read()` gives the items, and
 * `draw(items, refresh)` their elements. The focus stays on the button with the same `data-key`.
 */
export async function liveList(read, draw) {
    const list = h('div.ps-stack');
    const refresh = () => again(load);
    let shown = null;
    let turn = 0;

    async function load() {
        const mine = ++turn;
        const items = await read();
        if (mine !== turn || JSON.stringify(items) === shown) return;
        shown = JSON.stringify(items);
        const { key } = document.activeElement.dataset;
        list.replaceChildren(...draw(items, refresh));
        if (key) list.querySelector(`[data-key="${key}"]`)?.focus({ preventScroll: true });
    }

    await load();
    pollWhileShown(list, load);
    return { list, refresh };
}

/** The makers of a card's buttons: `button` runs a request, and `opener` opens a dialog. */
export function cardButtons(id, refresh) {
    const opener = (key, name, onclick) => h('button',
        { type: 'button', 'data-key': `${id}-${key}`, onclick }, name);
    return {
        opener,
        button: (key, name, run) => opener(key, name,
            () => Promise.resolve(run()).catch(alertOf).then(refresh)),
        // A new attempt redraws the card, which replaces the button that opened the history.
        refocus: () => document.querySelector(`[data-key="${id}-history"]`)?.focus(),
    };
}

export function statusPill(isEnabled, isFailing) {
    if (!isEnabled) return pill(t('projects.hooks.off'));
    return isFailing ? pill(t('projects.hooks.failing'), 'bad')
        : pill(t('projects.hooks.on'), 'good');
}
