// Decides where a conversation is shown: at a wanted item, at the first unread message or at the
// end. Loads older history until that place is there.

import { loadOlder, loadTalk } from '../../state/load.js';
import { changed, itemsOf, state } from '../../state/store.js';
import { isFromCustomer } from '../unseen.js';

/** History items per request while going back. It is the API's limit. */
const PAGE = 200;
/** The most items that are loaded in search of the first unread message. */
const UNREAD_ITEMS = 1000;
/** The pixels of earlier content that stay visible above the unread messages. */
const UNREAD_MARGIN = 48;

/**
 * The ordinal of the customer's first message or edit after the read mark and the last reply. It is
 * null if there is none, and undefined if older history is needed to tell. A handover counts like
 * the customer's message, and the bot's messages count as replies only while it had the session.
 */
function firstUnread(one, mark, isWithBot) {
    let first = null;
    let hadBot = isWithBot;
    for (const item of itemsOf(one).reverse()) {
        if (Number(item.ordinal) < Number(one.next ?? 0)) break;
        const isReply = (item.kind === 'message' && item.from === 'agent') || (item.bot && hadBot)
            || item.staff?.isAnswer;
        if (isReply || Date.parse(item.at) <= Date.parse(mark)) return first;
        if (isFromCustomer(item) || (item.handover && !item.agent)) first = item.ordinal;
        if (item.handover || item.kind === 'returnedToBot') hadBot = Boolean(item.handover);
    }
    return one.next && one.items.size < UNREAD_ITEMS ? undefined : first;
}

/** Whether a conversation in memory has missed messages, as it does during a reconnection. */
function isStale(one, each) {
    const at = Date.parse(each?.lastMessage?.at);
    return one.isLoaded && itemsOf(one).every((item) => Date.parse(item.at) < at);
}

/** The position in the session `id`, from when it is opened until another one is. */
export class Position {
    /** The ordinal above which the divider for unread messages stands, or null. */
    unread = null;
    /** True until the conversation has been shown at its first position. */
    isOpening = true;
    #id;
    #mark;
    #scroller;
    #log;
    /** The item to go to, and the item that is outlined: { id, ordinal, takesFocus }. */
    #wanted = null;
    #outlined = null;
    #isReady = false;
    #hasFailed = false;
    #wasStale = null;
    /** The last ordinal that was loaded at the opening, or later with the end in view. */
    #passed = Infinity;

    constructor(id, scroller, log) {
        this.#id = id;
        this.#mark = state.seen.get(id);
        this.#scroller = scroller;
        this.#log = log;
    }

    /** Asks for an item of this session, or of an earlier one that is shown above it. */
    want(item) {
        this.#wanted = item;
        this.#hasFailed = false;
    }

    /** Goes to the end, in place of any item that is still being loaded. */
    toEnd() {
        if (this.isOpening || this.#wanted) changed();
        this.isOpening = false;
        this.#wanted = null;
        this.#outlined = null;
        this.#scroller.toEnd();
    }

    /** Call it before drawing. Returns false while older history is loaded for the position. */
    prepare(one, each) {
        if (this.#wasStale === null) {
            this.#wasStale = isStale(one, each);
            if (this.#wasStale) loadTalk(this.#id);
        }
        const isArriving = this.isOpening && one.isLoading && (this.#wasStale || !each);
        this.#isReady = one.hasHistory && !isArriving;
        if (!this.#isReady) return true;
        let isMissing = this.#wanted?.id === this.#id
            && Number(this.#wanted.ordinal) < Number(one.next ?? 0);
        if (this.isOpening) {
            const first = each?.state === 'completed' ? null
                : firstUnread(one, this.#mark, each?.state === 'bot');
            this.unread = first ?? null;
            isMissing ||= first === undefined && !this.#wanted;
        }
        if (!isMissing || this.#hasFailed || one.isGone) return true;
        this.#isReady = false;
        if (!one.isLoading) {
            loadOlder(this.#id, PAGE, () => { this.#hasFailed = true; });
        }
        return false;
    }

    /** Call it after drawing. */
    apply(one) {
        if (this.#isReady && (this.#wanted || this.isOpening)) {
            this.#go();
            if (this.isOpening) this.#pass(one);
            this.isOpening = false;
        }
        const node = this.#outlined && this.#rowOf(this.#outlined);
        for (const old of this.#log.querySelectorAll('.shown')) old.classList.remove('shown');
        node?.classList.add('shown');
    }

    /** The number of customer messages that arrived while the agent was reading further up. */
    missed(one) {
        if (this.isOpening) return 0;
        if (this.#scroller.isAtEnd()) this.#pass(one);
        let count = 0;
        for (const { item } of one.items.values()) {
            if (Number(item.ordinal) > this.#passed && isFromCustomer(item)) count += 1;
        }
        return count;
    }

    /** Whether the view stays at the end, so that nobody is reading the oldest items. */
    isFollowing() {
        return !this.isOpening && !this.#wanted && this.#scroller.isAtEnd();
    }

    /** Whether the end of an item of this session is in view or above it. */
    hasReached(ordinal) {
        if (this.#scroller.isAtEnd()) return true;
        const row = this.#rowOf({ id: this.#id, ordinal });
        return Boolean(row) && this.#scroller.hasReached(row.querySelector('.bubble') ?? row);
    }

    #pass(one) {
        this.#passed = -1;
        for (const key of one.items.keys()) this.#passed = Math.max(this.#passed, Number(key));
    }

    #go() {
        const wanted = this.#wanted && this.#rowOf(this.#wanted);
        const divider = this.isOpening && this.#log.querySelector('.first-unread');
        if (wanted) {
            this.#outlined = this.#wanted;
            this.#scroller.show(wanted);
            if (this.#wanted.takesFocus) wanted.focus({ preventScroll: true });
        } else if (divider) this.#scroller.show(divider, UNREAD_MARGIN);
        else if (this.isOpening) this.#scroller.toEnd();
        this.#wanted = null;
    }

    /** A message shares its ordinal with the lines about the opening and the assignment. */
    #rowOf({ id, ordinal }) {
        const item = `[data-session="${Number(id)}"][data-ordinals~="${Number(ordinal)}"]`;
        return this.#log.querySelector(`.message${item}`) ?? this.#log.querySelector(item);
    }
}
