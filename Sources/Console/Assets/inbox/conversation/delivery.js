// The delivery state of an outgoing message, edit or deletion, and what to do after a failure.

import { call } from '../../lib/api.js';
import { h, icon } from '../../lib/dom.js';
import { t, textOr } from '../../lib/i18n.js';
import { failureWords, moment } from '../../lib/words.js';
import { loadTalk, resend } from '../../state/load.js';
import { hasEnded, isWritable, needsDecision, session } from '../../state/store.js';
import { alertsAbout } from '../../state/alerts.js';
import { canSend } from './obstacles.js';
import { offerComposer } from '../../state/focus.js';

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
function deliveryAdvice({ delivery: outcome, kind, failure, failureCode, failureCause, advice }) {
    const isChange = kind !== 'message';
    if (outcome === 'uncertain') {
        return isChange ? t('delivery.uncertainChange') : t('delivery.uncertain');
    }
    const words = failureWords(failureCode, failureCause);
    if (words) return h('span', { title: failure }, words);
    const reason = failureCode === 'walletBlocked' ? t('delivery.walletBlocked')
        : failure || t('delivery.rejected');
    return [
        isChange ? t('delivery.failedChange', { reason }) : t('delivery.failed', { reason }), ' ',
        textOr(`delivery.advice.${failureCause ?? failureCode}`, advice),
    ];
}

const isStuck = (item) => item.delivery === 'failed' || item.delivery === 'uncertain';

/** What this agent can do about an item of a session: { canResend, canDismiss }, or null. */
export function choicesFor(item, id) {
    if (!isStuck(item) || !item.outbox) return null;
    const each = session(id);
    const canDismiss = Boolean(each?.undelivered?.messages.includes(item.outbox))
        && needsDecision(each);
    // The end of a session gives up its other messages.
    return { canResend: canSend(each) && (canDismiss || !each || !hasEnded(each)), canDismiss };
}

function decisionButton(id, name, decide, failure) {
    return h('button.quiet', {
        type: 'button', disabled: !isWritable(),
        onclick: async (click) => {
            if (click.detail > 1) return;
            const button = click.currentTarget;
            const alertOf = alertsAbout();
            // The button disappears, and the focus would be lost with it.
            offerComposer();
            button.disabled = true;
            try {
                await decide();
                await loadTalk(id);
            } catch (problem) {
                alertOf(problem, failure);
            }
            // A message that fails again looks as before, so its row may not be redrawn.
            button.disabled = !isWritable();
        },
    }, name);
}

/** Under a message that is held, did not arrive, or may not have: why, and what to do. */
export function trouble(item, id) {
    if (item.hold) {
        const { reason, until } = item.hold;
        return h('p.aftermath', t(`delivery.hold.${reason}`, { time: until && moment(until) }));
    }
    if (!isStuck(item)) return null;
    const { canResend, canDismiss } = choicesFor(item, id) ?? {};
    const again = item.kind === 'message' ? t('delivery.resend') : t('common.retry');
    const dismiss = () => call('POST', `/outbox/${item.outbox}/dismiss`, {});
    return h('p.aftermath', deliveryAdvice(item), ' ',
        canResend && decisionButton(id, again, () => resend(item), t('delivery.notResent')), ' ',
        canDismiss
            && decisionButton(id, t('delivery.dismiss'), dismiss, t('delivery.notDismissed')));
}
