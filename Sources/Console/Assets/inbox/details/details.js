// The cards of the right column.

import { h, reconcile } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { brokenRow, guarded } from '../../lib/placeholder.js';
import { causeText, modeName } from '../../lib/words.js';
import { state, talk } from '../../state/store.js';
import { decisionCard } from '../decision.js';
import { customerCards } from './customer.js';
import { outcomesRow, profileRow } from './featurerow.js';
import { tagsRow } from './tags.js';
import { waitingCard } from './waiting.js';

/** Returns a function that draws a session, or null, into `body`. `redraw` asks for a call. */
export function openDetails(body, redraw) {
    let shown = null;
    return (each) => {
        if (shown?.id !== each?.id) {
            shown?.waiting.stop();
            reconcile(body, [], null);
            shown?.fields.stop();
            body.scrollTop = 0;
            shown = each && {
                id: each.id, customer: customerCards(redraw), waiting: waitingCard(body, redraw),
                fields: profileRow(), outcomes: outcomesRow(),
            };
        }
        if (!each) return;
        const one = talk(each.id);
        const card = (key, rowOf) => guarded(() => rowOf(each), () => brokenRow(key));
        const { profile, earlier, privacy } = guarded(
            () => shown.customer(each), () => ({ profile: brokenRow('customer') }));
        reconcile(body, [
            card('waiting', shown.waiting.row), profile, card('outcomes', shown.outcomes.row),
            card('profile', shown.fields.row), card('tags', tagsRow), earlier,
            one.decision && {
                key: 'decision', part: () => decisionPart(each, one.decision, shown),
                stamp: JSON.stringify([one.decision.index, each.owner, each.state]),
            },
            privacy,
        ].filter(Boolean), (row) => row.part(row));
    };
}

/** One line that opens the decision. `shown` remembers whether it is open. */
function decisionPart(each, decision, shown) {
    const { chosen } = decision;
    const isCurrent = chosen && !['unassigned', 'bot'].includes(each.state)
        && (each.owner ?? chosen).id === chosen.id;
    const title = !isCurrent ? t('why.lastDecision') : chosen.id === state.me.agent.id
        ? t('why.titleYou') : t('why.title', { name: chosen.name });
    const reason = {
        mode: modeName(decision.mode), previousAgent: t('why.previousAgent'),
        phone: t('status.onPhone'), dedicatedAgent: t('common.dedicatedAgent'),
    }[decision.method] ?? causeText(decision);
    return h('section.card.why-card', h('details', {
        open: shown.isDecisionOpen,
        ontoggle: ({ target }) => { shown.isDecisionOpen = target.open; },
    }, h('summary', h('h2', title), isCurrent && [' ', reason]), decisionCard(decision)));
}
