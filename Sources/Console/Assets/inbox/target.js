// The time that is left of a session's reply target.

import { h, setText } from '../lib/dom.js';
import { duration, full } from '../lib/format.js';
import { nodeTime } from '../lib/node.js';
import { t } from '../lib/i18n.js';

/** The countdown is highlighted in the last fifth of a wait, or at least in its last minute. */
const SOON_SHARE = 0.2;
const SOON = 60_000;

let timer = null;

function update(node) {
    const due = Date.parse(node.dateTime);
    const left = due - nodeTime();
    // Only the server decides that a target was missed.
    setText(node, left < 500
        ? t('target.dueNow') : t('target.dueIn', { time: duration(left / 1000) }));
    const whole = due - Date.parse(node.dataset.from);
    node.classList.toggle('soon', left <= Math.max(SOON, whole * SOON_SHARE));
    return node;
}

function tick() {
    const nodes = document.querySelectorAll('time.target');
    nodes.forEach(update);
    if (nodes.length) return;
    clearInterval(timer);
    timer = null;
}

/** A countdown that keeps itself current, or "Overdue"; null if no target applies. */
export function targetMark({ isOverdue, replyDueAt, unansweredSince }) {
    if (isOverdue) return h('span.target.overdue', t('target.overdue'));
    if (!replyDueAt) return null;
    timer ??= setInterval(tick, 1000);
    return update(h('time.target', {
        datetime: replyDueAt, 'data-from': unansweredSince,
        title: t('target.dueAt', { time: full(replyDueAt) }),
    }));
}
