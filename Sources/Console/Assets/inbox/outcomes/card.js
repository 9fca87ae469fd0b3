// The card of the customer panel with the customer's outcomes from all sessions.

import { h, icon, reconcile, set, setText } from '../../lib/dom.js';
import { calendarDate, full, labelled } from '../../lib/format.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { moneyText } from '../../lib/money.js';
import { retryButton } from '../../lib/notice.js';
import { updateGuarded } from '../../lib/placeholder.js';
import { changed, isWritable, itemsOf, state, talk } from '../../state/store.js';
import { changes, correctOutcome, recordOutcome, seen, toggleVoided } from './dialogs.js';
import { mayCorrect, mayRecord } from './permissions.js';
import { readOutcomes } from './read.js';
import { outcomeText } from './words.js';

export { recordOutcome };

await loadTexts('sales');

/** Older outcomes are collapsed. */
const ALWAYS_SHOWN = 3;
const MORE = 20;

/** A row's buttons stay in place when it changes, so that a closing dialog returns the focus. */
function outcomeRow(current) {
    let outcome = null;
    const button = (run) => h('button.quiet', { type: 'button', onclick: run });
    const correct = button(() => correctOutcome(current().session, outcome, current().types));
    const refundTypes = () => current().types.filter(({ kind }) => kind === 'refund');
    const refund = button(() => recordOutcome(current().session, refundTypes(),
        { transactionId: outcome.transactionId, currency: outcome.currency }, current().outcomes));
    const toggle = button(() => toggleVoided(outcome));
    const buttons = h('div.outcome-buttons', correct, toggle, refund);
    const text = h('div');
    const node = h('li', text, buttons);

    function draw(next, isEditable) {
        if (next !== outcome) text.replaceChildren(...description(next));
        outcome = next;
        correct.hidden = !isEditable || outcome.voided;
        toggle.hidden = !isEditable;
        // A refund finds its sale by the transaction ID.
        refund.hidden = outcome.kind !== 'sale' || outcome.voided || !outcome.transactionId
            || !refundTypes().length || !mayRecord(current().session);
        buttons.hidden = toggle.hidden && refund.hidden;
        const verb = t(outcome.voided ? 'sales.restore.verb' : 'sales.void.verb');
        const names = [[correct, t('sales.correct')], [toggle, verb], [refund, t('sales.refund')]];
        for (const [control, name] of names) {
            setText(control, name);
            set(control,
                { disabled: !isWritable(), 'aria-label': `${name}: ${outcomeText(outcome)}` });
        }
    }

    return { node, draw };
}

function description({ name, kind, amount, currency, source, agent, voided, ...rest }) {
    const at = rest.happenedAt ?? rest.at;
    const sign = kind === 'refund' && /[1-9]/.test(amount) ? '-' : '';
    const by = source === 'agent' ? agent && labelled(agent) : t(`sales.source.${source}`);
    return [
        h('p.outcome-head', { 'data-voided': voided }, h('bdi', name), ' ',
            amount && h('span', moneyText(sign + amount, currency))),
        h('p.hint', voided && [h('span.pill', t('sales.voided')), ' '],
            h('time', { datetime: at, title: full(at) }, calendarDate(at)),
            [by, rest.transactionId, rest.refundId].filter(Boolean)
                .map((each) => [' · ', h('bdi', each)])),
    ];
}

/** The card of a session's customer. Returns { node, draw(session, configuration) }. */
export function outcomesCard({ id, project: projectID }) {
    let [outcomes, current, requested] = [null, null, null];
    let hasFailed = false;
    let limit = ALWAYS_SHOWN;
    let turn = 0;
    const rows = new WeakMap();
    const add = h('button.quiet', {
        type: 'button', onclick: () => recordOutcome(current.session, current.types),
    }, icon('plus'), t('talk.recordOutcome'));
    const failure = h('p.said', t('panel.outcomesNotLoaded'), ' ', retryButton(load));
    const none = h('p.hint', t('sales.none'));
    const list = h('ul');
    const more = h('button.quiet', {
        type: 'button',
        onclick: () => {
            limit = outcomes.length > limit ? limit + MORE : ALWAYS_SHOWN;
            changed();
        },
    });
    const node = h('section.card.outcomes', h('header', h('h2', t('sales.title')), add),
        failure, none, list, more);

    async function load() {
        const mine = ++turn;
        const answer = await readOutcomes(current.session, limit).catch(() => null);
        if (mine !== turn) return;
        outcomes = answer ?? outcomes;
        for (const each of answer ?? []) seen.set(each.id, each);
        hasFailed = !answer;
        changed();
    }

    function draw(session, { types, etag }) {
        current = { session, types, outcomes };
        const latest = itemsOf(talk(id)).findLast((item) => item.outcome)?.ordinal;
        const wanted = [latest, changes.count, limit, etag, state.link].join();
        if (requested !== wanted && (!requested || state.link === 'live')) load();
        requested = wanted;
        const shown = (outcomes ?? []).slice(0, limit);
        reconcile(list, shown.map((each) => ({ key: each.id })), () => {
            const row = outcomeRow(() => current);
            rows.set(row.node, row);
            return row.node;
        });
        for (const [at, each] of shown.entries()) {
            const row = rows.get(list.children[at]);
            updateGuarded(row.node, () => row.draw(each, mayCorrect(each, projectID)));
        }
        set(node, { 'aria-busy': String(!outcomes && !hasFailed) });
        set(add, { hidden: !mayRecord(session), disabled: !isWritable() });
        failure.hidden = !hasFailed;
        none.hidden = outcomes?.length !== 0;
        more.hidden = !(outcomes?.length > ALWAYS_SHOWN);
        setText(more, t(outcomes?.length > limit ? 'sales.more' : 'sales.fewer'));
    }

    return { node, draw };
}
