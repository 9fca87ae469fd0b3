// Failover to another node. Another address shares no cookie or storage with this one, so the page
// keeps a sign-in ticket and takes its drafts and preferences along.

import { hasSeen, post, seenIndex } from '../lib/api.js';
import { h } from '../lib/dom.js';
import { withLuggage } from '../lib/luggage.js';
import { choices } from '../lib/theme.js';
import { unsentActions } from './deferred.js';
import { drafts, releaseDrafts } from './drafts.js';
import { hiddenSeconds, isSilent, wasHidden, whenDraining } from './live.js';
import { unsaved } from './preferences.js';
import { isWritable, state, watch } from './store.js';

// Times are in milliseconds.
const CHECK_EVERY = 200;
/** How long the connection must be lost before the page leaves a node that does not respond. */
const DEAD_AFTER = 800;
/** How long the page stays on a node that responds but is of no use, as in an election. */
const UNUSABLE_AFTER = 8_000;
/** The least time that this node gets for its last chance to respond. */
const LAST_CHANCE = 700;
const PROBE_TIMEOUT = 3_000;
/** The head start of each node over the next. A frozen node must not delay the others. */
const PROBE_STAGGER = 150;
const PROBE_PAUSE = 400;
/** A ticket is valid for 15 minutes. */
const TICKET_EVERY = 240_000;
const TICKET_RETRY = 5_000;
const ARRIVAL_ATTEMPTS = 4;
const ARRIVAL_PAUSE = 300;
/** The most characters of drafts in a URL. Further drafts stay in this node's storage. */
const MAX_DRAFTS_LENGTH = 60_000;

let ticket = null;
let ticketDueAt = 0;
/** The nodes that accept the ticket. There are none behind a load balancer. */
let nodes = [];
let lostAt = null;
let isChecking = false;
let timer = null;

const pause = (time) => new Promise((done) => { setTimeout(done, time); });
const isTroubled = () => Boolean(state.me) && (!isWritable() || isSilent());

/** From now on the page moves to another node if this one fails. */
export function standBy() {
    [ticket, ticketDueAt, nodes, lostAt] = [null, 0, [], null];
    timer ??= setInterval(check, CHECK_EVERY);
}

async function renewTicket() {
    if (!timer || !state.me || !isWritable() || performance.now() < ticketDueAt) return;
    ticketDueAt = performance.now() + TICKET_EVERY;
    try {
        ({ ticket, nodes } = (await post('/me/move')).data);
    } catch (problem) {
        if (isTemporary(problem)) ticketDueAt = performance.now() + TICKET_RETRY;
    }
}
watch(renewTicket);

const isTemporary = ({ status }) => status === 0 || status >= 500;

async function check() {
    renewTicket();
    if (!isTroubled()) {
        lostAt = null;
        return;
    }
    lostAt ??= performance.now();
    if (isChecking || (!isSilent() && performance.now() - lostAt < DEAD_AFTER)) return;
    isChecking = true;
    const url = await destination();
    if (url) leaveFor(url);
    await pause(url ? UNUSABLE_AFTER : PROBE_PAUSE);
    isChecking = false;
}

/** Whether a reply or a file is on its way. Leaving the page would abort it. */
const isSending = () => [...state.talks.values()].some(({ files, pending }) => (
    files.some((file) => file.isSending) || pending.some((each) => each.state === 'posting')));

/** Moves to another node before this one stops. False behind a load balancer. */
async function leaveDrainingNode() {
    ticketDueAt = 0;
    await renewTicket();
    if (!otherNodes(nodes).length) return false;
    while (state.me && state.link === 'live') {
        const url = isSending() ? null : await firstReady();
        if (url && state.me && !isSending()) {
            leaveFor(url);
            break;
        }
        await pause(PROBE_PAUSE);
    }
    return true;
}
whenDraining(leaveDrainingNode);

/** The node to move to now, or null to stay. */
async function destination() {
    const began = performance.now();
    const url = await firstReady();
    if (!url) return null;
    // This node is asked last: after a gap in the agent's own network it responds, too.
    const timeout = Math.max(LAST_CHANCE, Math.round(2 * (performance.now() - began)));
    const status = await readiness(location.origin, timeout);
    if (!isTroubled() || lostAt === null) return null;
    if (!status || status === 502 || status === 504) return url;
    const hasRecovered = status === 200 && state.link === 'live';
    return !hasRecovered && performance.now() - lostAt >= UNUSABLE_AFTER ? url : null;
}

/** The base URLs of the other nodes in a list. */
export const otherNodes = (urls) => urls.map((url) => url.replace(/\/$/, ''))
    .filter((url) => /^https?:/.test(url) && new URL(url).origin !== location.origin);

/** Each agent starts at a different node, to spread the load. */
function firstReady() {
    const list = otherNodes(nodes);
    const first = Number(state.me.agent.id) % (list.length || 1);
    return Promise.any([...list.slice(first), ...list.slice(0, first)].map(async (url, place) => {
        await pause(place * PROBE_STAGGER);
        if (await readiness(url) !== 200) throw new Error('not ready');
        return url;
    })).catch(() => null);
}

/** The HTTP status of a node's readiness check, or 0 if the node does not respond. */
export function readiness(url, timeout = PROBE_TIMEOUT) {
    return fetch(`${url}/readyz`, {
        cache: 'no-store', credentials: 'omit', signal: AbortSignal.timeout(timeout),
    }).then(({ status }) => status, () => 0);
}

/** Opens the same view on another node. */
export function leaveFor(url) {
    const talks = draftsToTake();
    const hash = withLuggage(location.hash || '#/mine', {
        ticket, agent: state.me.agent.id, index: seenIndex(), talks, hidden: hiddenSeconds(),
        choices: choices(), unsaved: unsaved(), project: state.project, actions: unsentActions(),
        lastMiss: Math.max(state.missesAfter, state.lastMiss),
    });
    // The agent may cancel the navigation, and a later reload must then keep the drafts.
    addEventListener('pagehide', () => releaseDrafts(Object.keys(talks)),
        { once: true, signal: AbortSignal.timeout(UNUSABLE_AFTER) });
    // The referrer proves to the next node that the luggage comes from a console.
    h('a', { href: `${url}/${hash}`, referrerpolicy: 'origin' }).click();
}

/** The drafts that fit into a URL, the open conversation's first. */
function draftsToTake() {
    const isOpen = ([id]) => id === state.route.id;
    let left = MAX_DRAFTS_LENGTH;
    return Object.fromEntries(drafts().sort((a, b) => isOpen(b) - isOpen(a)).filter(([, draft]) => {
        const { length } = JSON.stringify(draft);
        if (length > left) return false;
        left -= length;
        return true;
    }));
}

const referrer = () => document.referrer && new URL(document.referrer).origin;

/** Signs in with the ticket in the luggage. Throws if the node cannot check the ticket now. */
export async function arrive(luggage) {
    hasSeen(Number.isSafeInteger(luggage.index) ? luggage.index : 0);
    wasHidden(Number(luggage.hidden));
    luggage.isAccepted = false;
    for (let attempt = 1; luggage.ticket && !luggage.isAccepted; attempt += 1) {
        try {
            await post('/sign-in/move', { ticket: luggage.ticket, from: referrer() });
            luggage.isAccepted = true;
        } catch (problem) {
            // Another tab may have just used the sign-in, and its new cookie is on the way.
            if (!isTemporary(problem) && attempt > 1) break;
            if (attempt === ARRIVAL_ATTEMPTS) throw problem;
            await pause(ARRIVAL_PAUSE);
        }
    }
}

/** Whether the luggage is the signed-in agent's own. Any site can forge a link. */
export const isOwn = (luggage) => luggage.isAccepted || (luggage.agent === state.me.agent.id
    && otherNodes(state.me.nodes).some((url) => new URL(url).origin === referrer()));
