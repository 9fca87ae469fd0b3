// The sentences that describe the events in a session's history.

import { h } from '../../lib/dom.js';
import { labelled } from '../../lib/format.js';
import { parts, t } from '../../lib/i18n.js';
import { state } from '../../state/store.js';
import { kindName, reachOf } from '../../lib/words.js';

/** An agent's name inside a sentence. */
export function nameOf(agent) {
    if (!agent) return '';
    const id = agent.id ?? agent;
    if (id === state.me.agent.id) return t('event.you');
    if (agent.name !== undefined) return labelled(agent);
    return state.agents.get(id)?.name ?? t('event.agentNumber', { id });
}

/** The sentence for a history item. */
export function sentence(item) {
    const agent = nameOf(item.agent) || t('event.someone');
    const to = nameOf(item.kind === 'assigned' && item.decision?.chosen) || nameOf(item.to);
    const values = { agent, to, text: item.text, link: item.source };
    const say = (name) => t(`event.kind.${name}`, values);
    switch (item.kind) {
    case 'opened': return say(item.source ? 'openedByLink' : 'opened');
    case 'assigned': return say(to ? 'assigned' : 'unassigned');
    case 'transferred': return say(to ? 'transferredTo' : 'transferred');
    case 'completed': return say(item.agent ? 'completedBy' : 'completed');
    case 'reopened': return say(item.agent ? 'reopenedBy' : 'reopened');
    case 'rerouted': return say(item.text === 'gone' ? 'reroutedOffline' : 'rerouted');
    case 'tookOver': return say(item.text ? 'tookOverFrom' : 'tookOver');
    case 'handedOver': return say(to ? 'handedOver' : 'requeued');
    case 'noted': return say(item.text ? 'notedByYou' : 'noted');
    case 'edited': return say(item.location ? 'moved' : 'edited');
    case 'unreachable': return reachOf(item.text || 'notAllowed').event;
    case 'tagged': return t('event.tagged', { agent, changes: tagChanges(item) });
    case 'moderated': return moderated(item);
    case 'message':
        return parts('event.unsupported', { kind: h('span.unsupported', item.messageKind) });
    case 'claimed': case 'gaveBack': case 'requeued': case 'barred': case 'unbarred':
    case 'flooded': case 'alerted': case 'autoCompleted': case 'blocked': case 'unblocked':
    case 'remarked': case 'reaction': case 'revised': case 'deleted': case 'callback':
        return say(item.kind);
    // A newer node may send other kinds.
    default: return [kindName(item.kind), item.text].filter(Boolean).join(': ');
    }
}

function moderated({ agent, moderation: { action, rule } }) {
    const values = { agent: nameOf(agent), rule };
    if (action === 'block') {
        return agent ? t('event.rule.blockedReply', values) : t('event.rule.blocked', values);
    }
    return action === 'confirm' && agent
        ? t('event.rule.confirmed', values) : t('event.rule.flagged', values);
}

function tagChanges({ added = [], removed = [] }) {
    return [...added.map((tag) => `+ ${tag}`), ...removed.map((tag) => `− ${tag}`)].join(', ');
}
