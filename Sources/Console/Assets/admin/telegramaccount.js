// The account page's card in which an agent links their own Telegram account.

import { get, post, remove } from '../lib/api.js';
import { ask, copy } from '../lib/dialog.js';
import { h, icon, reconcile } from '../lib/dom.js';
import { clock } from '../lib/format.js';
import { loadTexts, t } from '../lib/i18n.js';
import { alertOf, tell } from '../lib/notice.js';
import { card, pollWhileShown } from './page.js';

await loadTexts('telegramAccount');

const PATH = '/me/telegram-account';

/** Builds the card, which is hidden unless the agent has a link or a project in which it counts. */
export function telegramAccountCard() {
    const body = h('div.accounttelegram');
    const node = card(t('telegramAccount.title'), h('p.hint', t('telegramAccount.intro')), body);
    node.hidden = true;
    let status = null;
    /** The unused link: { url, expires }. */
    let link = null;

    async function load() {
        const { data } = await get(PATH);
        if (link && data.account && data.account.linkedAt !== status.account?.linkedAt) {
            link = null;
            tell(t('telegramAccount.linked', data.account));
        }
        if (link && Date.parse(link.expires) < Date.now()) link = null;
        status = data;
        node.hidden = !data.account && !data.projects.length;
        reconcile(body, [{ key: 'content', stamp: JSON.stringify([data, link]) }], content);
    }

    const button = (text, run) => h('button', {
        type: 'button', onclick: () => run().then(load).catch(alertOf),
    }, text);

    async function create() {
        link = (await post(`${PATH}/link`)).data;
    }

    async function unlink() {
        if (await ask(t('telegramAccount.unlinkTitle'), t('telegramAccount.unlinkText'),
            t('telegramAccount.unlink'))) await remove(PATH);
    }

    function content() {
        const { account } = status;
        if (link) return linkSteps(link);
        if (!account) return h('div', button(t('telegramAccount.link'), create));
        const name = [account.name, account.username && `@${account.username}`].filter(Boolean);
        return h('div', h('p', t('telegramAccount.linked', { name: name.join(' ') })),
            button(t('telegramAccount.unlink'), unlink));
    }

    // The connection banner already reports an unreachable node, and the next poll tries again.
    load().catch(() => {});
    pollWhileShown(node, async () => (link || !status) && load());
    return node;
}

function linkSteps({ url, expires }) {
    const address = h('input',
        { value: url, readonly: true, 'aria-label': t('telegramAccount.address') });
    return h('div', h('p', t('telegramAccount.steps', { time: clock(expires) })),
        h('a.button.primary', { href: url, target: '_blank', rel: 'noopener noreferrer' },
            t('telegramAccount.open')),
        address,
        h('button', { type: 'button', onclick: () => copy(address) }, icon('copy'),
            t('common.copy')));
}
