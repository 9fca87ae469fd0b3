// Brings what the page shows: lists, conversations, and the live events that keep them current.

import { call, get, probe } from '../lib/api.js';
import { loadCounts } from './counts.js';
import { t } from '../lib/i18n.js';
import { Live } from './live.js';
import { conclusively } from './outcome.js';
import { inTurn, loadList, loadRestOfMine, watched } from './sessions.js';
import {
    absorbAgent, absorbItem, absorbMe, absorbProject, absorbSession, beginList, changed,
    clearSessions, dropOldItems, dropSessionsBefore, eraseSession, forgetSession, isAboutToIdle,
    isAlerted, isEdited, isEditedLate, isIdle, isMine, LISTS, newer, project, state, talk, unsentIn,
    watch, workOn,
} from './store.js';
import { Watching } from './watching.js';
import { alertsAbout } from './alerts.js';
import { markLost } from './composer/changes.js';

const PAGE = 50;
const MAX_EXTRA_PAGES = 20;
/** Conversations kept in memory for quick switching. */
const KEPT_TALKS = 30;
/** Pause before it is looked again whether a message arrived, in milliseconds. */
const SETTLE_AGAIN = 2_000;

let live = null;
let watching = null;
let detailTimer = null;
let wasLost = false;
let onArrival = () => {};

/** Names who is told of news for this agent: (kind of event, session). */
export function whenArrived(callback) {
    onArrival = callback;
}

/** Loads the account, the first rows and the counts in one round trip, then follows the log. */
export async function begin() {
    const chosen = state.project;
    const names = LISTS.filter((name) => name === 'mine' || name === state.route.area);
    const [{ data, index }, ...indexes] = await Promise.all([
        get('/me'), ...names.map((name) => loadList(name)), loadCounts(),
    ]).catch((problem) => {
        clearSessions();
        throw problem;
    });
    absorbMe(data);
    // The remembered project is no longer one of this agent's.
    if (state.project !== chosen) names.filter((name) => name !== 'mine').forEach(beginList);
    state.missesAfter = Math.min(index, ...indexes.filter(Number.isFinite));
    live = new Live({ message: received, state: linked, probe: check });
    watching = new Watching(live, refresh);
    live.start(state.missesAfter);
    loadRestOfMine();
    for (const name of watched()) if (!names.includes(name)) loadList(name);
}

/** Stops following. */
export function end() {
    live?.stop();
    live = null;
    watching = null;
    clearTimeout(detailTimer);
    detailTimer = null;
}

/** Follows the log at the node that the page has switched to. */
export function reconnect() {
    wasLost = true;
    live?.reopen();
}

/** Reads anew who we are and what we may do; gives the log index of it, NaN where it failed. */
export async function readMe() {
    const { data, index } = await get('/me').catch(() => ({}));
    // Somebody else may have signed in meanwhile.
    if (!data || data.agent.id !== state.me?.agent.id) return NaN;
    absorbMe(data);
    return Number(index);
}

/** Loads a conversation, or brings it up to date. */
export async function loadTalk(id) {
    const one = talk(id);
    // What is on its way may be older than what there is to be read now.
    one.isWantedAnew = one.isLoading;
    if (one.isLoading) return;
    one.isLoading = true;
    one.problem = null;
    trim(id);
    watching?.update();
    try {
        await Promise.all([loadDetail(one), loadHistory(one)]);
        one.isLoaded = true;
    } catch (problem) {
        one.problem = problem;
        if (isKept(one) && [403, 404].includes(problem.status)) forgetSession(id);
    } finally {
        loaded(one);
    }
}

/** Ends a reading of a conversation, and begins the next if one was asked for meanwhile. */
function loaded(one) {
    one.isLoading = false;
    changed();
    if (one.isWantedAnew && isKept(one)) loadTalk(one.id);
}

/** Whether a conversation is still that of this page: another agent may have signed in since. */
const isKept = (one) => state.talks.get(one.id) === one;

/**
 * Reads a page of a session's history. Translations are items without a row of their own, so a
 * page that mostly has those is extended backwards.
 */
export async function historyPage(id, query) {
    const read = async () => (await get(`/sessions/${id}/history?${query}`)).data;
    const page = await read();
    const isSparse = () => page.items.some((item) => item.translation)
        && page.items.filter((item) => !item.translation).length < PAGE / 2;
    for (let count = 0; count < MAX_EXTRA_PAGES && page.next && isSparse(); count += 1) {
        query.set('before', page.next);
        const { items, next } = await read();
        Object.assign(page, { items: [...items, ...page.items], next });
    }
    return page;
}

async function loadHistory(one, more = {}) {
    const { before } = more;
    const query = new URLSearchParams({ limit: PAGE, ...more });
    const data = await historyPage(one.id, query);
    // Meanwhile it may have begun anew behind a gap.
    if (!isKept(one) || (before && before !== one.next)) return;
    const oldest = Math.min(...data.items.map((item) => Number(item.ordinal)));
    const older = [...one.items.keys()].filter((ordinal) => Number(ordinal) < oldest);
    // From `next` on all is here, unless something was missed; before it are single items at most.
    // What lies before a gap is read again when somebody goes back that far.
    const from = Number(one.next ?? 0);
    const isWhole = one.isLoaded
        && older.filter((ordinal) => Number(ordinal) >= from).length === oldest - from;
    if (data.next && !isWhole) {
        for (const ordinal of older) one.items.delete(ordinal);
        one.earlier = null;
    }
    if (!isWhole || !older.length) one.next = data.next;
    one.hasHistory = true;
    for (const item of data.items) absorbItem(one.id, item, Number(data.index));
    changed();
}

/** Loads the page of history before the oldest item shown. */
export async function loadOlder(id, limit = PAGE, onFailure = null) {
    const one = talk(id);
    if (!one.next || one.isLoading) return;
    const alert = alertsAbout(id);
    one.isLoading = true;
    changed();
    try {
        await loadHistory(one, { before: one.next, limit });
    } catch (problem) {
        onFailure?.();
        alert(problem, t('list.olderNotLoaded'));
    } finally {
        loaded(one);
    }
}

async function loadDetail(one) {
    const { data, index } = await get(`/sessions/${one.id}`);
    if (!isKept(one)) return;
    const { decision, blockers, ...rest } = data;
    absorbSession(rest, index);
    one.decision = newer(one.decision, decision ?? null);
    one.blockers = rest.state === 'unassigned' ? blockers ?? null : null;
    changed();
}

/** Reads anew why a session waits, a moment later: presence often changes in bursts. */
export function refreshBlockers() {
    if (detailTimer) return;
    detailTimer = setTimeout(async () => {
        detailTimer = null;
        const one = state.talks.get(state.route.id);
        // What fails here is read again at the next event or opening.
        if (one?.isLoaded) await loadDetail(one).catch(() => {});
    }, 400);
}

function trim(keep) {
    for (const [id, one] of state.talks) {
        if (state.talks.size <= KEPT_TALKS) return;
        if (id !== keep && isIdle(one)) state.talks.delete(id);
    }
}

watch(() => watching?.update());

function received(message) {
    watching.received(message);
    switch (message.type) {
    case 'hello':
        if (wasLost) catchUp();
        wasLost = false;
        break;
    case 'draining':
        // The next node replays no history items.
        wasLost = true;
        break;
    case 'session':
        sessionChanged(message.session, Number(message.index));
        break;
    case 'gone':
        forgetSession(message.session, Number(message.index));
        break;
    case 'erased':
        eraseSession(message.session);
        break;
    case 'item':
        absorbItem(message.session, message.item, Number(message.index));
        if (message.session !== state.route.id && state.talks.has(message.session)) {
            dropOldItems(talk(message.session));
        }
        break;
    case 'project':
        projectChanged(message.project, Number(message.index));
        break;
    case 'agent':
        // These fields are absent once they are empty.
        absorbAgent({
            mentions: undefined, phoneUntil: undefined, lostSessions: undefined, ...message.agent,
        });
        if (state.talks.get(state.route.id)?.blockers) refreshBlockers();
        break;
    case 'refresh':
        refresh();
        break;
    case 'signedOut':
        dispatchEvent(new CustomEvent('signedout'));
        break;
    }
}

function projectChanged(next, index) {
    const revision = () => project(next.id).replyTargetRevision;
    const before = revision();
    absorbProject(next, index);
    // No session event follows when the reply target or the business hours move the deadlines.
    if (revision() !== before) refresh();
}

/** What the customer has just done: 'message', 'edited' or null. */
function customerAction(before, after) {
    if (isEdited(after)) return after.editedAt === before?.editedAt ? null : 'edited';
    const last = after.lastMessage;
    const isNew = last?.at !== before?.lastMessage?.at || after.unread > before?.unread;
    return last?.from === 'customer' && isNew ? 'message' : null;
}

function sessionChanged(session, index) {
    const wasGone = state.talks.get(session.id)?.isGone;
    const told = absorbSession(session, index);
    if (!told) return;
    // Nothing of its history arrived while the agent could not see it.
    if (wasGone && session.id === state.route.id) loadTalk(session.id);
    const { before } = told;
    if (isAlerted(session) && !before?.isAlerted) onArrival('alerted', session);
    const action = customerAction(before, session);
    // After an edit of an earlier message, the preview does not show the edited text.
    const isOtherText = action === 'edited'
        && session.lastMessage?.text === before?.lastMessage?.text;
    const news = isOtherText ? { ...session, lastMessage: null } : session;
    if (action === 'edited' && isEditedLate(session)) onArrival(action, news);
    if (isMine(session) && !session.snoozedUntil) {
        // While pages of the agent's own list are missing, an unknown session need not be new.
        const isNew = before ? !isMine(before) : !state.lists.mine.next;
        const warning = isAboutToIdle(session) ? 'idleSoon' : 'reassignSoon';
        if (isNew) onArrival('assigned', session);
        else if (session.reassignAt && !before?.reassignAt) onArrival(warning, session);
        else if (action) onArrival(action, news);
        else if (before?.snoozedUntil && session.wokeAt) onArrival('woke', session);
    }
    const isTurned = before?.state !== session.state || before?.owner?.id !== session.owner?.id;
    if (session.id === state.route.id && isTurned) refreshBlockers();
}

/** Everything anew: the node no longer has what we missed, or we may see other sessions now. */
const refresh = inTurn(async () => {
    const me = live ? await readMe() : NaN;
    if (!live) return;
    const isBegun = ({ isLoaded, isLoading, problem }) => isLoaded || isLoading || problem;
    const names = LISTS.filter((each) => watched().includes(each) || isBegun(state.lists[each]));
    const indexes = [me, ...await Promise.all([
        ...names.map((name) => loadList(name)), loadCounts(),
    ])];
    await loadRestOfMine();
    // The old rows stayed until now, so the list did not flicker. The open session stays until it
    // is read again: somebody may be writing there.
    dropSessionsBefore(Math.min(...indexes.filter(Number.isFinite)));
    if (indexes.every(Number.isFinite)) live?.didRead(Math.min(...indexes));
    for (const [id, one] of state.talks) {
        if (id !== state.route.id && isIdle(one)) state.talks.delete(id);
    }
    if (state.route.id) await loadTalk(state.route.id);
});

/** After an interruption: the node tells which sessions changed, their histories are read. */
function catchUp() {
    if (LISTS.some((name) => state.lists[name].problem)) refresh();
    for (const one of state.talks.values()) {
        // A group's member may have been erased meanwhile.
        if (state.sessions.get(one.id)?.session.customer.kind === 'group') one.earlier = null;
        if (unsentIn(one.id).replies.length) settle(one);
        else if (one.id === state.route.id) loadTalk(one.id);
    }
}

/** Looks whether what was sent arrived, where that is not known: with all that was decided. */
export async function settle(one) {
    if (one.isSettling) return;
    one.isSettling = true;
    // A page that was left, or has been signed out, looks no more.
    while (state.talks.get(one.id) === one) {
        try {
            await loadHistory(one, { fresh: 1 });
            break;
        } catch (problem) {
            if (problem.status === 403 || problem.status === 404) break;
            await new Promise((done) => { setTimeout(done, SETTLE_AGAIN); });
        }
    }
    one.isSettling = false;
    if (isKept(one)) workOn(one.id).apply(markLost);
}

function linked(next) {
    // A refused handshake looks like a broken one; only a call tells whether the sign-in ended.
    if (next === 'lost') {
        wasLost = true;
        get('/me').catch(() => {});
    }
    if (state.link === next) return;
    state.link = next;
    changed();
    if (next === 'live') check();
}

async function check() {
    const answer = await probe();
    if (!live) return;
    if (answer === 'unreachable') live.fail();
    const isReadOnly = answer === 'readOnly';
    if (answer !== 'unreachable' && state.isReadOnly !== isReadOnly) {
        state.isReadOnly = isReadOnly;
        changed();
    }
}

/** Asks for a message to be sent again; its new state comes with the events. */
export const resend = ({ outbox, text }) => conclusively({ kind: 'resend', text },
    (key) => call('POST', `/outbox/${outbox}/resend`, {}, { key }));
