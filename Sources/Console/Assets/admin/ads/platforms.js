// The platforms that a conversion destination can start from.

import { loadTexts, t } from '../../lib/i18n.js';

await loadTexts('ads');

const TRACKER_EVENTS = {
    started: 'started', reachedPerson: 'contact', lead: 'lead', sale: 'sale', refund: 'rejected',
};

/** `events` has the platform's usual name for each trigger, and for each kind of outcome. */
export const PLATFORMS = {
    keitaro: {
        type: 'postback', name: 'Keitaro',
        events: { ...TRACKER_EVENTS, started: 'lead', reachedPerson: 'lead' },
        url: 'https://TRACKER/KEY/postback?subid={click_id}&status={status}&payout={net_amount}'
            + '&currency={net_currency}&tid={order_id}',
    },
    binom: {
        type: 'postback', name: 'Binom', events: TRACKER_EVENTS,
        url: 'https://TRACKER/click.php?cnv_id={click_id}&cnv_status={click_status}'
            + '&payout={click_net_amount}&cnv_currency={click_net_currency}',
    },
    postback: { type: 'postback', name: t('ads.type.postback'), events: TRACKER_EVENTS },
    meta: {
        type: 'meta', name: 'Meta',
        events: {
            started: 'StartBot', reachedPerson: 'Contact', lead: 'Lead', sale: 'Purchase',
            refund: 'Refund',
        },
    },
    google: { type: 'google', name: 'Google Ads', events: {} },
};

/** Whether a URL still has a part of a preset that the manager must replace. */
export const isUnfinished = (url) => /\/\/TRACKER\/|\/KEY\/postback/.test(url);

/** The name of an event's trigger. `types` are the project's outcome types. */
export function triggerName({ on, outcome }, types) {
    if (on !== 'outcome') return t(`ads.trigger.${on}`);
    return types.find(({ key }) => key === outcome)?.name ?? t('ads.removedType', { outcome });
}
