// Whether a customer gets broadcasts, and the button with which staff change that.

import { put } from '../../lib/api.js';
import { formDialog } from '../../lib/dialog.js';
import { h } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { alertOf } from '../../lib/notice.js';
import { loadTalk } from '../../state/load.js';
import {
    isConnectedChat, isErased, isWritable, manages, may, project,
} from '../../state/store.js';

/** Whether the button is offered. A project without broadcasts offers only to undo. */
export function mayChangeSubscription(each) {
    if (isConnectedChat(each)) return false;
    const visible = Object.values(project(each.project).visibleFeatures ?? {}).flat();
    return (visible.includes('broadcasts') || Boolean(each.customer.isUnsubscribed))
        && !isErased(each) && isWritable() && (manages(each.project) || may(each.project, 'reply'));
}

/** The value of the panel's Broadcasts row, or false if there is nothing to show. */
export function subscriptionFact(each) {
    const by = each.customer.unsubscribedBy;
    if (by === 'customer') {
        return [t('panel.subscription.customer'), h('p.hint', t('panel.subscription.ownChoice'))];
    }
    const verb = by ? 'resubscribe' : 'unsubscribe';
    const button = mayChangeSubscription(each) && h('button.quiet', {
        type: 'button', onclick: () => confirm(each, verb),
    }, t(`panel.${verb}`));
    return (by || button) && h('span.panel-subscription',
        h('span', t(`panel.subscription.${by ?? 'subscribed'}`)), button);
}

function confirm(each, verb) {
    const { customer } = each;
    const text = customer.unsubscribedBy === 'import' ? t('panel.resubscribeImportedText')
        : t(`panel.${verb}Text`);
    formDialog(t(`panel.${verb}Title`, customer), h('p', text), {
        verb: t(`panel.${verb}`), subject: each.id,
        late: (problem) => alertOf(problem, null, customer.name, each.id),
        submit: async () => {
            await put(`/projects/${each.project}/customers/${customer.id}/subscription`,
                { isUnsubscribed: verb === 'unsubscribe' });
            loadTalk(each.id);
        },
    });
}
