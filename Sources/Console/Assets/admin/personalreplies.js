// The account page's card with the agent's own canned replies.

import { get, remove } from '../lib/api.js';
import { ask } from '../lib/dialog.js';
import { h, icon, reconcile } from '../lib/dom.js';
import { loadTexts, t } from '../lib/i18n.js';
import { inlineLines } from '../lib/lines.js';
import { alertOf, trouble } from '../lib/notice.js';
import { editPersonalReply, PATH } from '../lib/personalreply.js';
import { card } from './page.js';

await loadTexts('personal');

/** @param {number} limit How many replies the account may have. */
export function personalRepliesCard(limit) {
    const list = h('ul.accountreplies');
    const problem = h('div');
    const add = h('button', {
        type: 'button', onclick: () => editPersonalReply({}, { onSaved: load }),
    }, icon('plus'), t('personal.add'));

    async function load() {
        try {
            /** @type {API.PersonalReply[]} */
            const replies = (await get(PATH)).data.items;
            reconcile(list, replies.map((each) => (
                { ...each, key: each.id, stamp: JSON.stringify(each) })), row);
            problem.replaceChildren();
        } catch (failure) {
            problem.replaceChildren(trouble(failure, load));
        }
    }

    /** @param {API.PersonalReply} reply */
    async function discard({ id, name }) {
        if (!await ask(t('personal.delete', { name }), t('personal.deleteText'),
            t('common.delete'))) return;
        await remove(`${PATH}/${id}`)
            .catch((/** @type {Error} */ failure) => alertOf(failure, t('personal.notDeleted')));
        await load();
        add.focus();
    }

    /** @param {API.PersonalReply} reply */
    const row = (reply) => h('li',
        h('div', h('strong', { dir: 'auto' }, reply.name),
            h('p.hint', { dir: 'auto' }, inlineLines(reply.text))),
        h('button.quiet', {
            type: 'button', onclick: () => editPersonalReply(reply, { onSaved: load }),
        }, t('common.edit')),
        h('button.quiet', { type: 'button', onclick: () => discard(reply) }, t('common.delete')));

    load();
    return card(t('account.cannedReplies'), h('p.hint', t('personal.intro', { limit })), problem,
        list, h('footer', add));
}
