// An outcome in words, for history items, notices and the customer panel.

import { full } from '../../lib/format.js';
import { t } from '../../lib/i18n.js';
import { moneyText } from '../../lib/money.js';

/** "Sale, 19.90 USD". */
export const outcomeText = ({ name, amount, currency }) => (amount
    ? t('event.outcomeAmount', { name, amount: moneyText(amount, currency) }) : name);

/** The sentence of a history item. `agent` is the name of the agent who acted. */
export function outcomeSentence(outcome, agent) {
    const change = outcome.voided ? 'voided' : 'corrected';
    const [text, time] = [outcomeText(outcome), outcome.happenedAt];
    return t(`event.outcome.${outcome.corrected ? change : outcome.source}`,
        { agent, outcome: time ? t('event.outcomeDated', { text, time: full(time) }) : text });
}
