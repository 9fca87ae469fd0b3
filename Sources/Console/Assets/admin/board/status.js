// A board member's status and load in words.

import { duration } from '../../lib/format.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { isOnPhone } from '../../lib/words.js';
import { pill } from '../page.js';

await loadTexts('board');

/** The one status of a member. Absence takes precedence over capacity. */
export function statusPill({ agent, reasons }) {
    if (isOnPhone(agent)) return pill(t('status.onPhone'), 'warn');
    if (agent.presence === 'away') return pill(t('status.away'), 'warn');
    if (agent.presence === 'idle') return pill(t('status.idle'), 'warn');
    if (agent.presence === 'hidden') return pill(t('status.hidden'), 'warn');
    if (agent.presence !== 'receiving') return pill(t('status.offline'));
    const isFull = reasons.some(({ code }) => ['atCapacity', 'rateLimited'].includes(code));
    return isFull ? pill(t('status.atCapacity'), 'bad') : pill(t('status.online'), 'good');
}

/** The time from one moment to another, such as "12 min". */
export const age = (since, at) => duration(Math.max(0, Date.parse(at) - Date.parse(since)) / 1000);

/** "3 of 6". */
export const loadText = ({ load, limit }) => (limit
    ? t('board.ofTotal', { count: load, total: limit }) : t('board.noLimit', { count: load }));
