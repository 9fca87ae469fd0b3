// The board's list of sessions that were completed or returned to the bot with a reply that did
// not arrive.

import { h, set, setText } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { inlineLines } from '../../lib/lines.js';
import { said } from '../../lib/words.js';
import { pill } from '../page.js';
import { updateChildren, updateRows } from '../refresh.js';

await loadTexts('board');

/** Returns { node, update(board) }. The panel is hidden while there is no such session. */
export function undeliveredPanel() {
    const list = h('ul.boardundelivered');
    const shown = h('p.hint');
    const node = h('section.card', { hidden: true }, h('h2', t('board.undelivered')),
        h('p.hint', t('board.undeliveredHint')), list, shown);

    function update({ undelivered: total = 0, undeliveredSessions: sessions = [] }) {
        node.hidden = !total;
        updateRows(list, sessions, ({ id }) => id, row);
        shown.hidden = sessions.length >= total;
        setText(shown, t('board.showing', { count: sessions.length, total }));
    }

    return { node, update };
}

function row() {
    const link = h('a.title');
    const marks = h('span.boardmarks');
    const preview = h('p.hint', { dir: 'auto' });

    function update({ id, customer, state, lastMessage, undelivered }) {
        setText(link, customer.name);
        set(link, { href: `#/undelivered/${id}` });
        updateChildren(marks, pill(t(state === 'bot' ? 'list.tab.bot' : 'list.tab.completed')),
            pill(undelivered.author.name));
        const isReply = lastMessage?.from === 'agent';
        updateChildren(preview, ...inlineLines(isReply ? said(lastMessage) : ''));
    }

    return { node: h('li', h('div', h('p', link, marks), preview)), update };
}
