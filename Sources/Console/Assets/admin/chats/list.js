// A project's Business accounts and groups: the requests, the approved and the declined ones.

import { get, post, remove } from '../../lib/api.js';
import { ask } from '../../lib/dialog.js';
import { h, icon } from '../../lib/dom.js';
import { full } from '../../lib/format.js';
import { loadTexts, locale, t } from '../../lib/i18n.js';
import { tell } from '../../lib/notice.js';
import { drawEach } from '../../lib/placeholder.js';
import { chatKindIcon, chatKindName } from '../../lib/words.js';
import { pill } from '../page.js';
import { section } from '../projects/form.js';
import { cardButtons, liveList } from '../projects/livelist.js';
import { approveDialog, chatName, identity, inviter, optionsDialog } from './dialogs.js';

await loadTexts('chats');

const STATUSES = ['requested', 'approved', 'declined'];
/** The chats of each status that are shown at first, and the most. The search finds the others. */
const PAGE = 25;
const MAX_SHOWN = 200;
/** The rights of a Business account that Roundhouse uses. */
const RIGHTS = ['reply', 'read', 'deleteSent'];
const LIST = new Intl.ListFormat(locale, { type: 'conjunction', style: 'narrow' });

const isKindOn = ({ chats }, { kind }) => chats[kind === 'group' ? 'groups' : 'business'];

/** Whether an approved chat works, as the name and tone of a pill. */
function standing(project, chat) {
    if (!isKindOn(project, chat)) return ['off', 'plain'];
    if (!chat.connected) return [chat.kind === 'group' ? 'removed' : 'disconnected', 'bad'];
    if (chat.membership === 'restricted' || chat.rights?.reply === false) return ['mute', 'bad'];
    return ['connected', 'good'];
}

function requestFacts(chat) {
    return [t('chats.requestedAt', { time: full(chat.requestedAt) }), inviter(chat)];
}

function approvedFacts(project, chat) {
    const rights = (isGiven) => LIST.format(RIGHTS.filter((name) => chat.rights[name] === isGiven)
        .map((name) => t(`chats.right.${name}`)));
    const hasRights = chat.connected && chat.rights;
    return [
        hasRights && rights(true) && t('chats.rights', { rights: rights(true) }),
        hasRights && rights(false) && t('chats.missingRights', { rights: rights(false) }),
        chat.forum && t('chats.forum'),
        chat.membership === 'administrator' && t('chats.administrator'),
        chat.automaticMessages && t('chats.automatic'),
        chat.signsReplies && t('chats.signed'),
        chat.mentionsOnly && t('chats.mentionsOnly'),
        chat.anonymousAdministrators === 'staff' && t('chats.anonymousStaff'),
        project.botProgram.enabled && t(`chats.answeredBy.${chat.answeredBy}`),
    ];
}

function chatRow(project, chat, refresh) {
    const path = `/projects/${project.id}/chats/${chat.id}`;
    const name = chatName(chat);
    const { button } = cardButtons(chat.id, refresh);
    const isApproved = chat.status === 'approved';
    const [state, tone] = standing(project, chat);
    const facts = isApproved ? approvedFacts(project, chat) : requestFacts(chat);

    async function decline() {
        if (isApproved && !await ask(t('chats.revoke.title', { name }), t('chats.revoke.text'),
            t('chats.revoke'))) return;
        await post(`${path}/decline`);
        tell(t(isApproved ? 'chats.revokedChat' : 'chats.declinedChat', { name }));
    }

    return h('div', { role: 'group', 'aria-label': name },
        h('div',
            h('p.title', icon(chatKindIcon(chat.kind)), h('bdi', name),
                (isApproved || state === 'off') && pill(t(`chats.state.${state}`), tone)),
            h('p.hint', `${chatKindName(chat.kind)} · ${identity(chat)}`),
            h('p.hint', facts.filter(Boolean).join(' · '))),
        h('div.ps-inline',
            isApproved
                ? button('options', t('chats.options'), () => optionsDialog(project, chat, refresh))
                : button('approve', t('chats.approve'),
                    () => approveDialog(project, chat, refresh)),
            chat.status === 'declined'
                ? chat.customers === 0 && button('forget', t('chats.forget'), () => remove(path))
                : button('decline', t(isApproved ? 'chats.revoke' : 'chats.decline'), decline)));
}

/** The cards of the three lists, below a search field that appears once a list is long. */
export async function chatCards(view) {
    const limits = Object.fromEntries(STATUSES.map((status) => [status, PAGE]));
    const search = h('input', {
        type: 'search', hidden: true, 'aria-label': t('chats.search'),
        placeholder: t('chats.search'), oninput: () => refresh(),
    });

    async function read() {
        const text = search.value.trim();
        const pages = await Promise.all(STATUSES.map(async (status) => {
            const query = new URLSearchParams(
                { status, limit: limits[status], ...(text && { q: text }) });
            const { data } = await get(`/projects/${view.project.id}/chats?${query}`);
            return { status, items: data.items, hasMore: Boolean(data.next) };
        }));
        // The rows also show the switches, so a change of those must redraw them.
        return { pages, text, switches: view.project.chats };
    }

    function card({ status, items, hasMore }, text, again) {
        const more = () => { limits[status] = Math.min(MAX_SHOWN, limits[status] * 2); };
        const node = section(t(`chats.title.${status}`), t(`chats.text.${status}`),
            h('div.chats-list',
                drawEach(items, (chat) => chatRow(view.project, chat, again), 'DIV')),
            !items.length && h('p.chats-none', t(text ? 'chats.noMatch' : 'chats.none')),
            hasMore && (items.length < MAX_SHOWN
                ? cardButtons(status, again).button('more', t('common.loadMore'), more)
                : h('p.hint', t('chats.searchForMore'))));
        node.hidden = status === 'declined' && !items.length;
        if (hasMore) search.hidden = false;
        return node;
    }

    const { list, refresh } = await liveList(read,
        ({ pages, text }, again) => pages.map((page) => card(page, text, again)));
    return [search, list];
}
