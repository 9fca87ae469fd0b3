// The cards of the right column.

import { h, reconcile } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { isErased, state, talk } from '../../state/store.js';
import { decisionCard } from '../decision.js';
import { customerCards } from './customer.js';
import { aboutRow } from './notes.js';
import { waitingCard } from './waiting.js';

/** Returns a function that draws a session, or null, into `body`. `redraw` asks for a call. */
export function openDetails(body, redraw) {
    let shown = null;
    return (each) => {
        if (shown?.id !== each?.id) {
            shown?.waiting.stop();
            reconcile(body, [], null);
            body.scrollTop = 0;
            shown = each && {
                id: each.id, customer: customerCards(redraw), waiting: waitingCard(body, redraw),
            };
        }
        if (!each) return;
        const one = talk(each.id);
        const { profile, earlier, privacy } = shown.customer(each);
        reconcile(body, [
            shown.waiting.row(each), profile,
            !one.isGone && !isErased(each) && aboutRow(each), earlier,
            one.decision && {
                key: 'decision', part: () => decisionPart(each, one.decision),
                stamp: JSON.stringify([one.decision.index, each.owner, each.state]),
            },
            privacy,
        ].filter(Boolean), (row) => row.part(row));
    };
}

function decisionPart(each, decision) {
    const { chosen } = decision;
    const isCurrent = chosen && each.state !== 'unassigned'
        && (each.owner ?? chosen).id === chosen.id;
    if (!isCurrent) {
        return h('section.card', h('details', h('summary', h('h2', t('why.lastDecision'))),
            decisionCard(decision)));
    }
    const title = chosen.id === state.me.agent.id
        ? t('why.titleYou') : t('why.title', { name: chosen.name });
    return h('section.card', h('h2', title), decisionCard(decision));
}
