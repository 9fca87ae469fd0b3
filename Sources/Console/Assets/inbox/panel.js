// The frame of the right column. Its content is loaded when the first session is opened.

import { h, icon, set } from '../lib/dom.js';
import { t } from '../lib/i18n.js';
import { queued } from '../lib/modules.js';
import { trouble } from '../lib/notice.js';
import { reloadPage } from '../state/move.js';
import { session, state } from '../state/store.js';
import { noteFieldPlaces } from './aim.js';

/** Builds the panel. */
export function openPanel(close) {
    let drawDetails = null;
    let isRequested = false;
    const body = h('div.scroll');
    const node = h('aside.panel', { 'aria-label': t('panel.label'), tabindex: '-1' },
        h('button.bare.shut', {
            type: 'button', 'aria-label': t('panel.close'), onclick: close,
        }, icon('close')), body);
    node.addEventListener('keydown', (event) => {
        if (event.key === 'Escape') close();
    });

    async function load() {
        isRequested = true;
        set(node, { 'aria-busy': 'true' });
        try {
            const { openDetails } = await queued(() => import('./details/details.js'));
            drawDetails = openDetails(body, draw);
        } catch {
            const problem = { title: t('panel.notLoaded'), detail: t('panel.notLoadedHint') };
            body.replaceChildren(trouble(problem, reloadPage));
        }
        set(node, { 'aria-busy': null });
        draw();
    }

    function draw() {
        const each = state.me && state.route.id && session(state.route.id);
        noteFieldPlaces();
        node.hidden = !each;
        if (each && !isRequested) load();
        drawDetails?.(each || null);
    }

    return { node, draw };
}
