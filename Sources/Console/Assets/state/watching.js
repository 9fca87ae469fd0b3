// Tells the node what the page displays, so that it sends nothing else.

import { hasSeen } from '../lib/api.js';
import { seesAll, state } from './store.js';

/** The node's limit of sessions in a `watch` message. */
const MAX_SESSIONS = 200;

/** The conversations in memory, the open one first. An address may contain any text as an ID. */
function named() {
    const ids = new Set([state.route.id, ...[...state.talks.keys()].reverse()]);
    return [...ids].filter((id) => /^\d{1,18}$/.test(id)).slice(0, MAX_SESSIONS).sort();
}

/** Whether the page shows the latest messages of colleagues' sessions. */
function showsAll() {
    const { area } = state.route;
    return seesAll() && (area === 'all' || (area !== 'admin' && state.isSearching));
}

/** The `watch` state of a page, across its connections. An older node ignores the message. */
export class Watching {
    #live;
    #reload;
    #sent = null;
    /** The node withholds colleagues' messages, and sends them when the page shows them. */
    #isPartial = false;
    /** An earlier connection withheld changes, which only a reload brings. */
    #hasGaps = false;

    constructor(live, reload) {
        this.#live = live;
        this.#reload = reload;
    }

    /** Call it for every message, before the message is handled. */
    received({ type, all }) {
        if (type === 'watching') this.#isPartial = !all;
        if (type === 'refresh') this.#hasGaps = false;
        if (type !== 'hello') return;
        this.#hasGaps ||= this.#isPartial;
        this.#isPartial = false;
        this.#sent = '';
        this.update();
    }

    /** Sends `watch` if it has changed. Call it before requesting a conversation's history. */
    update() {
        if (this.#sent === null || !this.#live.isOpen || !state.me) return;
        const [sessions, all] = [named(), showsAll()];
        const stamp = `${all} ${sessions}`;
        if (stamp === this.#sent) return;
        this.#sent = stamp;
        // The node replays only later items, so the history must not come from a node that lags.
        hasSeen(this.#live.newest);
        this.#live.send({ type: 'watch', sessions, all, after: String(this.#live.newest) });
        if (!all || !this.#hasGaps) return;
        this.#hasGaps = false;
        this.#reload();
    }
}
