// The agent's unread mentions. The account lists their IDs, and this module loads the notes.

import { get, remove } from '../lib/api.js';
import { t } from '../lib/i18n.js';
import { notify } from './notifications.js';
import { inTurn } from './sessions.js';
import { changed, state, watch } from './store.js';

/** Newest first. */
let unread = [];
/** The IDs for which the notes were last requested. */
let requested = '';
/** The newest mention that was announced. An ID is a log index. */
let announced = 0;
const marking = new Set();

const ids = () => state.me?.agent.mentions ?? [];

/** The unread mentions whose notes are loaded. */
export const unreadMentions = () => unread.filter(({ id }) => ids().includes(id));

/** The address of a mention's note. */
export const addressOf = ({ session, ordinal }) => `#/mine/${session}?item=${ordinal}`;

/** A mention's note, or the score of the poor rating that it reports. */
export const textOf = ({ text, rating }) => (rating ? t('notify.poorScore', rating) : text);

/** Loads the notes, and drops the mentions in sessions that the agent can no longer see. */
export async function loadMentions() {
    const [agent, asked] = [state.me.agent.id, ids()];
    requested = asked.join();
    const { data } = await get('/me/mentions');
    if (state.me?.agent.id !== agent) return;
    unread = data.items;
    if (ids().join() === asked.join()) setIDs(unread.map(({ id }) => id));
    // Mentions from before the page was loaded appear only in the list.
    announced = Math.max(announced, Number(state.me.index));
    for (const mention of unreadMentions().reverse()) {
        if (Number(mention.id) <= announced) continue;
        announced = Number(mention.id);
        const { session: id, project, customer: name, agent: author, rating } = mention;
        const text = `${author.name}:\n${textOf(mention)}`;
        notify(rating ? 'ratedPoor' : 'mentioned', {
            id, project, customer: { name }, lastMessage: { text },
            address: addressOf(mention),
        });
    }
    changed();
}

function setIDs(list) {
    state.me.agent.mentions = list;
    requested = list.join();
}

/** Marks a mention as read. After a failure it stays in the list. */
export async function markRead(id) {
    if (marking.has(id)) return;
    marking.add(id);
    try {
        await remove(`/me/mentions/${id}`);
        if (state.me) state.me.agent.mentions = ids().filter((each) => each !== id);
        changed();
    } finally {
        marking.delete(id);
    }
}

// After a failure, the next connection tries again.
const reload = inTurn(() => state.me && loadMentions().catch(() => {}));

function follow() {
    const isGone = ({ session }) => state.gone.has(session);
    if (!ids().length) unread = [];
    if (!ids().length || state.link !== 'live') requested = '';
    else if (ids().join() !== requested || unread.some(isGone)) {
        unread = unread.filter((each) => !isGone(each));
        requested = ids().join();
        reload();
    }
}

watch(follow);
follow();
