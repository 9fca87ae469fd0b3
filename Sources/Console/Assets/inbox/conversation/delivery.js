// The delivery state of an outgoing message, edit or deletion, and what to do after a failure.

import { h, icon } from '../../lib/dom.js';
import { has, t } from '../../lib/i18n.js';
import { resend } from '../../state/load.js';
import { isWritable } from '../../state/store.js';
import { alertsAbout } from '../../state/alerts.js';

const DELIVERIES = {
    queued: 'clock', sending: 'up', sent: 'check', failed: 'warn', uncertain: 'info',
    withdrawn: 'back',
};

/** The icon and name of a delivery state. */
export function delivery(state) {
    const name = DELIVERIES[state] ? t(`delivery.state.${state}`) : state;
    return h(`span.delivery.${state}`, { title: name }, icon(DELIVERIES[state] ?? 'info'),
        h(state === 'sent' ? 'span.unseen' : 'span', name));
}

/** Why a delivery failed or is uncertain, and what to do. `failure` is Telegram's own text. */
function deliveryAdvice({ delivery: outcome, kind, failure, failureCode, advice }) {
    const isChange = kind !== 'message';
    if (outcome === 'uncertain') {
        return isChange ? t('delivery.uncertainChange') : t('delivery.uncertain');
    }
    const reason = failure || t('delivery.rejected');
    const key = `delivery.advice.${failureCode}`;
    return [
        isChange ? t('delivery.failedChange', { reason }) : t('delivery.failed', { reason }), ' ',
        has(key) ? t(key) : advice,
    ];
}

/** Under a message that did not arrive, or of which that is unknown: why, and what to do. */
export function trouble(item) {
    if (item.delivery !== 'failed' && item.delivery !== 'uncertain') return null;
    const isChange = item.kind !== 'message';
    const isSendable = item.outbox && isWritable();
    return h('p.aftermath', deliveryAdvice(item), ' ', item.outbox && h('button.quiet', {
        type: 'button', disabled: !isSendable,
        onclick: async (click) => {
            const alert = alertsAbout();
            const button = click.currentTarget;
            button.disabled = true;
            try {
                await resend(item);
            } catch (problem) {
                alert(problem, t('delivery.notResent'));
                button.disabled = !isWritable();
            }
        },
    }, isChange ? t('common.retry') : t('delivery.resend')));
}
