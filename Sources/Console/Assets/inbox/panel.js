// The frame of the right column. Its content is loaded when the first session is opened,
// except for the note field, which must be there for the first key after Alt+N.

import { h, icon, reconcile } from '../lib/dom.js';
import { t } from '../lib/i18n.js';
import { queued } from '../lib/modules.js';
import { trouble } from '../lib/notice.js';
import { reloadPage } from '../state/move.js';
import { session, state } from '../state/store.js';
import { aboutRow } from './details/notes.js';

/** Builds the panel. */
export function openPanel() {
    let close = () => {};
    let drawDetails = drawWithoutDetails;
    let isRequested = false;
    let hasFailed = false;
    let isNoteWanted = false;
    const body = h('div.scroll');
    const node = h('aside.panel', { 'aria-label': t('panel.label'), tabindex: '-1' },
        h('button.bare.shut', {
            type: 'button', 'aria-label': t('panel.close'), onclick: () => close(),
        }, icon('close')), body);
    node.addEventListener('keydown', (event) => {
        if (event.key === 'Escape') close();
    });

    async function load() {
        isRequested = true;
        try {
            const { openDetails } = await queued(() => import('./details/details.js'));
            drawDetails = openDetails(body, draw);
        } catch {
            hasFailed = true;
        }
        draw();
    }

    function drawWithoutDetails(each) {
        const problem = { title: t('panel.notLoaded'), detail: t('panel.notLoadedHint') };
        reconcile(body, [
            each && isNoteWanted && aboutRow(each),
            hasFailed && { key: 'trouble', part: () => trouble(problem, reloadPage) },
        ].filter(Boolean), (row) => row.part(row));
    }

    function draw() {
        const each = state.me && state.route.id && session(state.route.id);
        node.hidden = !each;
        if (each && !isRequested) load();
        drawDetails(each || null);
    }

    return {
        node, draw,
        onClose: (callback) => { close = callback; },
        focusNote() {
            isNoteWanted = true;
            draw();
            body.querySelector('.about textarea')?.focus();
        },
    };
}
