// The WebSocket: what happens in the cluster, from the log index last seen. It reconnects with
// growing, random pauses and asks for what it missed.

import { currentTicket, guestAt, nodeURL } from '../lib/node.js';
import { guarded } from '../lib/placeholder.js';
import { activity, listenForInput } from './activity.js';
import { state } from './store.js';

const FIRST_PAUSE = 400;
const LONGEST_PAUSE = 15_000;
/** The consoles of a draining node reconnect at random moments within this time. */
const RECONNECT_WITHIN = 500;
const PROBE_EVERY = 20_000;
const SHOWN_EVERY = 5_000;
/** Silence is counted in ticks of a timer, so that a busy or suspended page blames no node. */
const TICK = 250;
const PING_AFTER_TICKS = 4;
const SILENT_AFTER_TICKS = 9;
const READ_ONLY_PROBE_TICKS = 4;

listenForInput();

let quietTicks = 0;

/** Whether the node has left a ping unanswered although the connection is open. */
export const isSilent = () => quietTicks >= SILENT_AFTER_TICKS;

let hiddenAt = document.hidden ? Date.now() : null;

document.addEventListener('visibilitychange', () => {
    hiddenAt = document.hidden ? hiddenAt ?? Date.now() : null;
});

/** For how long the page has been hidden, so that a grace goes on where it was; null: it is not. */
export function hiddenSeconds() {
    return hiddenAt === null ? null : Math.max(0, Math.floor((Date.now() - hiddenAt) / 1000));
}

/** The page goes on for one at another node, which had been hidden for so long. */
export function wasHidden(seconds) {
    if (hiddenAt !== null && seconds > 0) hiddenAt = Date.now() - seconds * 1000;
}

let leavesNode = async () => false;

/** Names who is asked when the node drains; it resolves to true if it finds another node. */
export function whenDraining(callback) {
    leavesNode = callback;
}

/** One page's live connection. */
export class Live {
    /** `on` has message(object), state('connecting'|'live'|'lost') and probe(). */
    constructor(on) {
        this.on = on;
        this.after = 0;
        this.newest = 0;
        this.pause = FIRST_PAUSE;
        this.socket = null;
        this.isDraining = false;
        this.timer = null;
        this.isStopped = true;
        this.ticks = 0;
        this.shown = 0;
        this.reportedShown = 0;
        this.arrived = [];
        // Unlike a timer, a channel is not slowed down in a hidden tab.
        this.nextTask = new MessageChannel();
        this.nextTask.port1.onmessage = () => this.handleArrived();
        this.wake = () => this.hurry();
        this.page = () => this.report();
    }

    /** Opens the connection; everything after this log index is wanted. */
    start(after) {
        this.after = after;
        this.newest = after;
        this.isStopped = false;
        window.addEventListener('online', this.wake);
        window.addEventListener('offline', this.wake);
        document.addEventListener('visibilitychange', this.page);
        this.heartbeat = setInterval(() => this.on.probe(), PROBE_EVERY);
        this.ticker = setInterval(() => this.tick(), TICK);
        this.shownTimer = setInterval(() => {
            if (this.shown > this.reportedShown && !document.hidden) this.report();
        }, SHOWN_EVERY);
        this.open();
    }

    /** Closes for good. */
    stop() {
        this.isStopped = true;
        window.removeEventListener('online', this.wake);
        window.removeEventListener('offline', this.wake);
        document.removeEventListener('visibilitychange', this.page);
        clearInterval(this.heartbeat);
        clearInterval(this.ticker);
        clearInterval(this.shownTimer);
        this.nextTask.port1.close();
        clearTimeout(this.timer);
        this.drop();
    }

    /** Reports activity. Detects the end of an election, and a frozen node if there are others. */
    tick() {
        if (!this.isOpen) return;
        this.ticks += 1;
        if (activity.takeReport(Date.now())) this.send({ type: 'active' });
        if (state.isReadOnly && this.ticks % READ_ONLY_PROBE_TICKS === 0) this.on.probe();
        if (!(state.me?.nodes.length > 1)) return;
        quietTicks += 1;
        if (quietTicks === PING_AFTER_TICKS) this.send({ type: 'ping' });
        if (quietTicks === SILENT_AFTER_TICKS) this.on.probe();
    }

    /** The log index that the page has drawn. */
    didShow(index) {
        this.shown = Math.max(this.shown, index);
    }

    /** Everything up to this log index was read anew: what came later is wanted. */
    didRead(index) {
        this.after = Math.max(this.after, index);
        this.newest = Math.max(this.newest, index);
        this.didShow(index);
    }

    /** Tells the node whether the page is visible; it alone decides what follows from that. */
    report() {
        if (!document.hidden && !this.isOpen) this.hurry();
        this.reportedShown = this.shown;
        this.send({
            type: 'page',
            visible: !document.hidden,
            notifications: globalThis.Notification?.permission ?? 'denied',
            shown: String(this.shown),
        });
    }

    /** Sends if connected; what was not sent is reported afresh after the next hello. */
    send(message) {
        if (this.isOpen) this.socket.send(JSON.stringify(message));
    }

    /** Gives the connection up as dead and tries again soon. */
    fail() {
        if (this.isStopped) return;
        this.drop();
        this.retry();
    }

    get isOpen() {
        return this.socket?.readyState === WebSocket.OPEN;
    }

    open() {
        clearTimeout(this.timer);
        this.timer = null;
        // The newest batch may have been cut short, so the replay must not confirm it.
        this.newest = this.after;
        const hidden = hiddenSeconds() === null ? '' : `&hidden=${hiddenSeconds()}`;
        const url = nodeURL(`/api/v1/live?after=${this.after}${hidden}`).replace('http', 'ws');
        // A WebSocket takes no Authorization header, and a URL would put the ticket into logs.
        const socket = new WebSocket(url, guestAt() ? ['roundhouse-ticket', currentTicket()] : []);
        this.socket = socket;
        this.deadline = setTimeout(() => this.fail(), 10_000);
        socket.addEventListener('message', (event) => {
            if (this.socket !== socket) return;
            quietTicks = 0;
            this.arrived.push(JSON.parse(event.data));
            if (this.arrived.length === 1) this.nextTask.port2.postMessage(null);
        });
        socket.addEventListener('close', () => {
            this.handleArrived();
            if (this.socket !== socket) return;
            // A busy page may not have left before its draining node closes the connection.
            if (this.isDraining) this.reopen();
            else this.fail();
        });
    }

    /** Handles a burst of messages in one task, so that the page is drawn once for all of them. */
    handleArrived() {
        const { socket } = this;
        for (const message of this.arrived.splice(0)) {
            if (this.socket === socket) this.received(message);
        }
    }

    received(message) {
        if (message.type === 'pong') return;
        if (message.type === 'hello') {
            clearTimeout(this.deadline);
            this.pause = FIRST_PAUSE;
            this.on.state('live');
            this.report();
        }
        if (message.type === 'draining') this.leaveNode();
        guarded(() => this.on.message(message));
        if (message.type !== 'hello' && message.index !== undefined) {
            const index = Number(message.index);
            // Much may have one index: only a later one shows that all of it has come.
            if (index > this.newest) [this.after, this.newest] = [this.newest, index];
            this.didShow(index);
        }
    }

    /** Behind a load balancer, a new connection reaches another node. No outage is shown. */
    async leaveNode() {
        const { socket } = this;
        this.isDraining = true;
        if (await leavesNode()) return;
        setTimeout(() => {
            if (this.socket === socket) this.reopen();
        }, RECONNECT_WITHIN * Math.random());
    }

    /** Replaces the connection without showing an outage. */
    reopen() {
        this.drop();
        this.open();
    }

    retry() {
        this.on.state('lost');
        if (this.timer) return;
        const pause = this.pause * (0.7 + 0.6 * Math.random());
        this.pause = Math.min(this.pause * 1.8, LONGEST_PAUSE);
        this.timer = setTimeout(() => this.open(), pause);
    }

    hurry() {
        if (this.isStopped) return;
        if (!navigator.onLine) this.fail();
        else if (!this.isOpen && this.timer) this.open();
        else if (this.isOpen) this.on.probe();
    }

    drop() {
        // The next connection asks for these again.
        this.arrived = [];
        this.isDraining = false;
        quietTicks = 0;
        clearTimeout(this.deadline);
        const socket = this.socket;
        this.socket = null;
        socket?.close();
    }
}
