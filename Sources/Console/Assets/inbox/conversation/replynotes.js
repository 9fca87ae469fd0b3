// The notes above the composer in a Business chat or a group: who reads a reply, how long one is
// possible, and what holds it back.

import { h, icon, reconcile } from '../../lib/dom.js';
import { full } from '../../lib/format.js';
import { nodeTime } from '../../lib/node.js';
import { parts, t } from '../../lib/i18n.js';
import { changed } from '../../state/store.js';
import { obstacleOf } from './obstacles.js';

const MINUTE = 60_000;

const isAhead = (at) => Date.parse(at) > nodeTime();

function timeLeft(closesAt) {
    const minutes = Math.ceil((Date.parse(closesAt) - nodeTime()) / MINUTE);
    const text = minutes < 60 ? t('sending.minutesLeft', { minutes })
        : t('sending.hoursLeft', { hours: Math.floor(minutes / 60), minutes: minutes % 60 });
    return h(minutes < 60 ? 'time.soon' : 'time',
        { datetime: closesAt, title: t('sending.closesAt', { time: full(closesAt) }) }, text);
}

function identity({ account, windowClosesAt, isSigned }) {
    if (!account) return h('p', icon('people'), t(isSigned ? 'sending.signed' : 'sending.group'));
    const name = h('bdi', account.name, account.username && ` (@${account.username})`);
    return h('p', icon('person'), h('span', parts('sending.account', { name }),
        isAhead(windowClosesAt) && [' · ', timeLeft(windowClosesAt)]));
}

/** Returns { node, draw(session, isWriting) }. `isWriting` is whether the agent has a reply box. */
export function replyNotes() {
    const alerts = h('div', { role: 'status' });
    const facts = h('div');
    const node = h('div.reply-notes', { hidden: true }, alerts, facts);
    let timer = null;

    function draw(each, isWriting) {
        clearTimeout(timer);
        const sending = each?.sending;
        node.hidden = !sending;
        if (!sending) return;
        const obstacle = each.state !== 'completed' && obstacleOf(each);
        const { windowClosesAt } = sending;
        const warning = obstacle && { key: 'warn', stamp: `${obstacle.text} ${obstacle.advice}` };
        reconcile(alerts, warning ? [warning] : [],
            ({ stamp }) => h('p.confirm', icon('warn'), h('span', stamp)));
        const line = isWriting && identity(sending);
        reconcile(facts, line ? [{ key: 'identity', stamp: line.textContent }] : [], () => line);
        if (!isAhead(windowClosesAt)) return;
        timer = setTimeout(changed, ((Date.parse(windowClosesAt) - nodeTime()) % MINUTE) + 1);
    }

    return { node, draw };
}
