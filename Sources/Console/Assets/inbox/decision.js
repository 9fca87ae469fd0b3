// A routing decision: how the agent was chosen, and the reasons against each other member.

import { h, icon } from '../lib/dom.js';
import { full } from '../lib/format.js';
import { has, t } from '../lib/i18n.js';
import { causeText, modeName, reasonTexts } from '../lib/words.js';
import { state } from '../state/store.js';

/** Members beyond this many are behind a disclosure. */
const SHOWN = 8;

/** An agent's name, marked if it is the signed-in agent. */
export const nameOf = ({ id, name }) => (id === state.me.agent.id ? t('why.you', { name }) : name);

/** The members of a decision with their reasons: the chosen one, then the rest in list order. */
export function candidates(list) {
    const ordered = [...list.filter((each) => each.chosen), ...list.filter((each) => !each.chosen)];
    const rest = ordered.slice(SHOWN);
    const more = rest.length > 0 && h('details', {
        ontoggle: () => {
            if (more.children.length === 1) more.append(h('ul.candidates', rest.map(candidate)));
        },
    }, h('summary', t('why.moreAgents', { count: rest.length })));
    return [h('ul.candidates', ordered.slice(0, SHOWN).map(candidate)), more];
}

function candidate({ agent, chosen, reasons = [] }) {
    const isRefused = reasons.length > 0;
    return h(chosen ? 'li.chosen' : isRefused ? 'li.refused' : 'li.free',
        icon(chosen ? 'check' : isRefused ? 'close' : 'person'),
        h('div', h('span.name', nameOf(agent)),
            (chosen || !isRefused) && h('span.verdict', t(chosen ? 'why.chosen' : 'why.eligible')),
            isRefused && h('ul.reasons', reasonTexts(reasons).map((text) => h('li', text)))));
}

/** Why fair share chose or counted the agent, and how the agent stood before this lead. */
function fairShareLines({ fairShare: { weight, behind }, chosen, method, tier }) {
    const reason = { manual: 'claimed', offline: 'offline' }[method]
        ?? (tier === undefined ? 'next' : 'nextInTier');
    const standing = behind > 0 ? 'behind' : behind < 0 ? 'ahead' : 'level';
    const values = { name: chosen?.name, weight, count: Math.abs(behind) };
    return [h('p', t(`why.fairShare.${reason}`, values)),
        h('p.hint', t(`why.fairShare.${standing}`, values))];
}

/** A decision in full. */
export function decisionCard(decision) {
    const method = `why.method.${decision.method}`;
    // Of the general sentences, only that about phones adds to the fair share's own.
    const showsMethod = has(method) && (!decision.fairShare || decision.method === 'phone');
    return h('div.decision',
        h('p.cause', causeText(decision)),
        showsMethod && h('p', t(method, { mode: modeName(decision.mode) })),
        decision.fairShare && fairShareLines(decision),
        decision.customerTag && h('p.hint', t('why.customerTag', { tag: decision.customerTag })),
        decision.pool && h('p.hint', t('why.pool', { pool: decision.pool.name })),
        decision.tier !== undefined
            && h('p.hint', t(decision.customerTag ? 'why.tagPreference' : 'why.preference')),
        decision.override && h('p.hint', t('why.override')),
        candidates(decision.candidates ?? []),
        h('p.figures', h('time', {
            datetime: decision.at, title: t('why.logIndex', { index: decision.index }),
        }, full(decision.at))));
}
