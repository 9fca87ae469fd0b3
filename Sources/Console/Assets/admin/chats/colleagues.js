// The people whose messages in groups count as the team's answers.

import { get, remove } from '../../lib/api.js';
import { ask } from '../../lib/dialog.js';
import { h, icon } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { drawEach } from '../../lib/placeholder.js';
import { state } from '../../state/store.js';
import { pill } from '../page.js';
import { section } from '../projects/form.js';
import { cardButtons, liveList } from '../projects/livelist.js';
import { identity } from './dialogs.js';

await loadTexts('chats');

function colleagueRow(path, colleague, refresh) {
    const { telegramId, source, isActive } = colleague;
    const name = colleague.name || t('privacy.user', { id: telegramId });
    const agent = state.agents.get(colleague.agent)?.name;
    const unlist = async () => {
        if (await ask(t('chats.unlist.title', { name }), t('chats.unlist.text'),
            t('chats.unlist'))) await remove(`${path}/${telegramId}`);
    };
    return h('div', { role: 'group', 'aria-label': name },
        h('div',
            h('p.title', icon('person'), h('bdi', name),
                !isActive && pill(t('chats.colleague.inactive'), 'warn')),
            h('p.hint', [identity(colleague), t(`chats.colleague.${source}`),
                agent && t('chats.colleague.agent', { agent })].filter(Boolean).join(' · '))),
        source === 'listed'
            && cardButtons(telegramId, refresh).button('unlist', t('chats.unlist'), unlist));
}

export async function colleaguesCard(project) {
    const path = `/projects/${project}/colleagues`;
    const { list } = await liveList(async () => (await get(path)).data.items, (items, refresh) => [
        section(t('chats.colleagues'), t('chats.colleaguesText'),
            h('div.chats-list',
                drawEach(items, (each) => colleagueRow(path, each, refresh), 'DIV')),
            !items.length && h('p.chats-none', t('chats.none'))),
    ]);
    return list;
}
