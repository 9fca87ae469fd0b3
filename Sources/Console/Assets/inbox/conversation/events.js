// An event in a session's history, drawn as one line.

import { decisionCard } from '../decision.js';
import { h, icon } from '../../lib/dom.js';
import { labelled } from '../../lib/format.js';
import { t } from '../../lib/i18n.js';
import { state } from '../../state/store.js';
import { origins, time, words } from './content.js';
import { delivery, trouble } from './delivery.js';

/** An agent's name inside a sentence. */
export function nameOf(agent) {
    if (!agent) return '';
    const id = agent.id ?? agent;
    if (id === state.me.agent.id) return t('event.you');
    if (agent.name !== undefined) return labelled(agent);
    return state.agents.get(id)?.name ?? t('event.agentNumber', { id });
}

/** What an item has to do with a broadcast, whose name is null once it is deleted. */
export function broadcastLabel({ agent, broadcast: { event, name } }) {
    if (agent && event.endsWith('subscribed')) {
        return t(`event.subscription.${event}`, { agent: nameOf(agent) });
    }
    const label = t(`event.broadcast.${event}`);
    return name ? t('event.broadcastNamed', { label, name }) : label;
}

/** A line with an icon, a sentence and the time, and `below` under it. */
export function eventLine({ item, id, isHidden, from }, mark, sentence, below) {
    const line = [icon(mark), h('span', sentence, ' ', time(item),
        item.override && h('span.override', t('event.override')),
        item.delivery && item.delivery !== 'sent' && delivery(item.delivery))];
    const remark = item.remark && h('p.remark', { dir: 'auto' }, item.remark);
    const place = { 'data-session': id, 'data-ordinals': item.ordinal };
    if (item.decision?.candidates && !item.unsupported) {
        return h('li.event', place, h('details',
            h('summary', line, h('span.why', t('event.why'))),
            decisionCard(item.decision)), remark, below);
    }
    return h('li.event', place,
        h('p', line), remark, below,
        item.unsupported && [origins(item, isHidden), item.text && words(item, isHidden, null)],
        !from && trouble(item, id));
}
