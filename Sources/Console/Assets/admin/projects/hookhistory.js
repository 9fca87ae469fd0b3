// The dialog with the latest delivery attempts of an outgoing webhook or a conversion destination.

import { empty, pill, pollWhileShown } from '../page.js';
import { get, post } from '../../lib/api.js';
import { dialog } from '../../lib/dialog.js';
import { h } from '../../lib/dom.js';
import { full, number } from '../../lib/format.js';
import { loadTexts, t, textOr } from '../../lib/i18n.js';
import { alertOf } from '../../lib/notice.js';
import { drawEach } from '../../lib/placeholder.js';

await loadTexts('deliveries');

function outcomePill({ outcome, nextTry }) {
    if (outcome === 'skipped') return pill(t('deliveries.skipped'));
    if (outcome === 'delivered') return pill(t('deliveries.delivered'), 'good');
    if (outcome === 'gone') return pill(t('deliveries.gone'), 'bad');
    return nextTry ? pill(t('deliveries.failed'), 'warn') : pill(t('deliveries.abandoned'), 'bad');
}

/** Only a conversion has a customer, and only until they are erased. */
const customerLink = ({ customer, sessionId }) => customer && h('a',
    { href: `#/all/${sessionId}`, dir: 'auto', onclick: (event) => {
        event.currentTarget.closest('dialog').close();
    } },
    customer.name || t('deliveries.customer', customer));

/** Deliveries go out in order, so only the newest attempt's retry can still be due. */
function attemptRow(attempt, isNewest, { eventName, explainsStatus }, resend) {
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
            customerLink(attempt), h('time', { datetime: at }, full(at))),
        h('p', details.filter(Boolean).join(' · ')),
        (status === null || explainsStatus) && error && h('p.ps-reason', error),
        isNewest && nextTry && h('p', t('deliveries.retry', { at: full(nextTry) })),
        attempt.isResent && h('p', t('deliveries.resent')),
        attempt.canResend && h('div', h('button', {
            type: 'button', 'data-key': attempt.delivery,
            onclick: (event) => resend(attempt, event.currentTarget),
        }, t('deliveries.resend'))));
}

/**
 * Opens the dialog, which refreshes itself from `path`. `eventName` translates an event type, and
 * `gone` replaces the list if the path no longer exists. With `explainsStatus`, an error says more
 * than its HTTP status.
 */
export async function showHistory({ path, text, gone, ...wording }, onClose) {
    const body = h('div');
    let shown = null;

    async function resend({ delivery }, button) {
        button.disabled = true;
        await post(`${path}/${delivery}/resend`).catch(alertOf);
        button.disabled = false;
        await load().catch(alertOf);
    }

    async function load() {
        let items;
        try {
            ({ items } = (await get(path)).data);
        } catch (problem) {
            if (problem.code !== 'not_found') throw problem;
            shown = null;
            return body.replaceChildren(h('p', gone));
        }
        if (JSON.stringify(items) === shown) return;
        shown = JSON.stringify(items);
        const { key } = document.activeElement.dataset;
        const row = (each, at) => attemptRow(each, at === 0, wording, resend);
        body.replaceChildren(items.length ? h('ol', drawEach(items, row, 'OL'))
            : empty(t('deliveries.none'), t('deliveries.noneText')));
        if (key) body.querySelector(`[data-key="${key}"]`)?.focus({ preventScroll: true });
    }

    await load();
    if (document.querySelector('.ps-attempts')) return;
    const node = dialog(t('deliveries.title'), h('p', text), body);
    node.classList.add('ps-attempts');
    node.addEventListener('close', onClose);
    pollWhileShown(body, load);
}
