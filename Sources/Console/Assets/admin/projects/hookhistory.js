// The dialog with the latest delivery attempts of an outgoing webhook or a conversion destination.

import { empty, pill, pollWhileShown } from '../page.js';
import { get } from '../../lib/api.js';
import { dialog } from '../../lib/dialog.js';
import { h } from '../../lib/dom.js';
import { full, number } from '../../lib/format.js';
import { loadTexts, t, textOr } from '../../lib/i18n.js';
import { drawEach } from '../../lib/placeholder.js';

await loadTexts('deliveries');

function outcomePill({ outcome, nextTry }) {
    if (outcome === 'skipped') return pill(t('deliveries.skipped'));
    if (outcome === 'delivered') return pill(t('deliveries.delivered'), 'good');
    if (outcome === 'gone') return pill(t('deliveries.gone'), 'bad');
    return nextTry ? pill(t('deliveries.failed'), 'warn') : pill(t('deliveries.abandoned'), 'bad');
}

/** Deliveries go out in order, so only the newest attempt's retry can still be due. */
function attemptRow(attempt, isNewest, { eventName, explainsStatus }) {
    const { at, status, reason, nextTry, durationMilliseconds: time } = attempt;
    const error = textOr(`deliveries.reason.${reason}`, attempt.error);
    const details = [
        !reason && t('deliveries.attempt', attempt),
        status !== null && `HTTP ${status}`,
        time !== null && t('deliveries.duration', { time: number(time) }),
        t('deliveries.id', attempt),
    ];
    return h('li',
        h('div', outcomePill(attempt), h('strong', eventName(attempt.event)),
            h('time', { datetime: at }, full(at))),
        h('p', details.filter(Boolean).join(' · ')),
        (status === null || explainsStatus) && error && h('p.ps-reason', error),
        isNewest && nextTry && h('p', t('deliveries.retry', { at: full(nextTry) })));
}

/**
 * Opens the dialog, which refreshes itself from `path`. `eventName` translates an event type, and
 * `gone` replaces the list if the path no longer exists. With `explainsStatus`, an error says more
 * than its HTTP status.
 */
export async function showHistory({ path, text, gone, ...wording }, onClose) {
    const refusals = { needs_level: t('deliveries.needsLevel'), not_found: gone };
    const body = h('div');
    let shown = null;

    async function load() {
        let items;
        try {
            ({ items } = (await get(path)).data);
        } catch (problem) {
            if (!Object.hasOwn(refusals, problem.code)) throw problem;
            shown = null;
            return body.replaceChildren(h('p', refusals[problem.code]));
        }
        if (JSON.stringify(items) === shown) return;
        shown = JSON.stringify(items);
        body.replaceChildren(items.length
            ? h('ol', drawEach(items, (each, at) => attemptRow(each, at === 0, wording), 'OL'))
            : empty(t('deliveries.none'), t('deliveries.noneText')));
    }

    await load();
    if (document.querySelector('.ps-attempts')) return;
    const node = dialog(t('deliveries.title'), h('p', text), body);
    node.classList.add('ps-attempts');
    node.addEventListener('close', onClose);
    pollWhileShown(body, load);
}
