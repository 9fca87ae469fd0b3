// Tells the node what the page displays, so that it sends nothing else.

import { hasSeen } from '../lib/api.js';
import { lastingSubjects } from '../lib/erasure.js';
import { loadList } from './sessions.js';
import { beginList, dropBotSessionsBefore, seesAll, state } from './store.js';

/** The node's limit of sessions in a `watch` message. */
const MAX_SESSIONS = 200;

/** The bot's ended sessions are dropped from memory after about this many have arrived. */
const KEPT_ENDED = 500;

/**
 * The conversations in memory, the open one first, the earlier sessions that they show, and the
 * sessions of warnings and dialogs. The node reports any of them that was erased while the page was
 * disconnected. An address may contain any text as an ID.
 */
function named() {
    const talks = [...state.talks.values()].reverse();
    const shown = [state.route, ...talks, ...talks.flatMap((one) => one.earlier ?? [])];
    const ids = new Set([...shown.map(({ id }) => id), ...lastingSubjects()]);
    return [...ids].filter((id) => /^\d{1,18}$/.test(id)).slice(0, MAX_SESSIONS).sort();
}

/** Whether the page shows the latest messages of colleagues' sessions. */
function showsAll() {
    const { area } = state.route;
    return seesAll() && (area === 'all' || (area !== 'admin' && state.isSearching));
}

/** Loads the list of the bot's sessions, or empties it once it is no longer kept current. */
async function followBot(isFollowed) {
    if (!isFollowed) beginList('bot');
    dropBotSessionsBefore(isFollowed ? await loadList('bot') : Infinity);
}

/** The `watch` state of a page, across its connections. */
export class Watching {
    #live;
    #reload;
    #sent = null;
    /** The node withholds colleagues' messages, and sends them when the page shows them. */
    #isPartial = false;
    /** An earlier connection withheld changes, which only a reload brings. */
    #hasGaps = false;
    /** The node sends the bot's sessions only on request, and replays none. */
    #bot = { isAsked: false, isConfirmed: true };
    #ended = { count: 0, index: 0 };

    constructor(live, reload) {
        this.#live = live;
        this.#reload = reload;
    }

    /** Call it for every message, before the message is handled. */
    received({ type, all, session, index }) {
        if (session?.botOnly && session.state === 'completed') this.#noteEnded(Number(index));
        if (type === 'watching') {
            this.#isPartial = !all;
            if (!this.#bot.isConfirmed) followBot(this.#bot.isAsked);
            this.#bot.isConfirmed = true;
        }
        if (type === 'refresh') this.#hasGaps = false;
        if (type !== 'hello') return;
        this.#hasGaps ||= this.#isPartial;
        this.#isPartial = false;
        if (this.#bot.isAsked) this.#bot.isConfirmed = false;
        this.#sent = '';
        this.update();
    }

    /** The newest ones stay, because a list in flight may still have them as open. */
    #noteEnded(index) {
        if (++this.#ended.count < KEPT_ENDED) return;
        dropBotSessionsBefore(this.#ended.index, { endedOnly: true });
        this.#ended = { count: 0, index };
    }

    /** Sends `watch` if it has changed. Call it before requesting a conversation's history. */
    update() {
        if (this.#sent === null || !this.#live.isOpen || !state.me) return;
        const [sessions, all] = [named(), showsAll()];
        const bot = state.route.area === 'bot';
        const stamp = `${all} ${bot} ${sessions}`;
        if (stamp === this.#sent) return;
        this.#sent = stamp;
        if (bot !== this.#bot.isAsked) this.#bot = { isAsked: bot, isConfirmed: false };
        // The node replays only later items, so the history must not come from a node that lags.
        hasSeen(this.#live.newest);
        this.#live.send({ type: 'watch', sessions, all, bot, after: String(this.#live.newest) });
        if (!all || !this.#hasGaps) return;
        this.#hasGaps = false;
        this.#reload();
    }
}
