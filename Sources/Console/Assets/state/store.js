// What the page knows. Every object remembers the log index it is from, so that answers and live
// events may arrive in any order: the newer wins.

import {
    clearAbout, forgetErasures, lastingSubjects, markErased, personIn, wasErased,
} from '../lib/erasure.js';
import { t } from '../lib/i18n.js';
import { guarded } from '../lib/placeholder.js';
import { ReadMarks } from './seen.js';
import { SortedSessions } from './sorted.js';
import { BLANK, confirmReply, erase, hasContent } from './composer/changes.js';
import { WorkHolder } from './composer/holder.js';

/** The lists of sessions, in the order of their keys 1 to 8; `alerted` is for managers. */
export const LISTS = [
    'mine', 'waiting', 'completed', 'all', 'alerted', 'snoozed', 'bot', 'undelivered',
];

/** The lists that the console sorts by wait and the API does not, so all pages are loaded. */
export const BY_WAIT = ['mine', 'alerted'];

/** The state of the page; changed only through the functions below and then announced. */
export const state = {
    me: null,
    agents: new Map(),
    sessions: new Map(),
    lists: emptyLists(),
    counts: emptyCounts(),
    talks: new Map(),
    /** The `WorkHolder` of each session that was opened or has a draft. */
    work: new Map(),
    gone: new Map(),
    /** The customers' names of the last sessions that were this agent's, and are hidden now. */
    formerNames: new Map(),
    project: localStorage.getItem('project') ?? '',
    route: { area: 'mine', id: null, part: null, query: new URLSearchParams() },
    link: 'connecting',
    isReadOnly: false,
    seen: new ReadMarks(listChanged),
    /** Sessions whose missed reply target is new to this page, until notifications takes them. */
    misses: [],
    /** Likewise, sessions with news of an undelivered reply. */
    undelivered: [],
    /** Misses up to this log index happened before the agent opened the console. */
    missesAfter: Infinity,
    /** The log index of the latest miss that was announced. */
    lastMiss: 0,
    /** The selected sessions by ID, while several are being selected; otherwise null. */
    selection: null,
    /** Whether search results replace the list. */
    isSearching: false,
};

/** The sorted lists by name and project. Each is built on first use and then kept current. */
const orders = new Map();

/** `end` is the sort key up to which the list has no gap; null if it has none at all. */
function emptyList() {
    return { isLoaded: false, isLoading: false, next: null, end: null, problem: null };
}

/** `outdatedAt` is the log index at which a session last may have entered or left a list. */
function emptyCounts() {
    return { items: null, index: 0, outdatedAt: 0 };
}

function emptyLists() {
    return Object.fromEntries(LISTS.map((name) => [name, emptyList()]));
}

/** Begins a list anew and gives it; what is still on its way to the old one is passed over. */
export function beginList(name) {
    state.lists[name] = emptyList();
    return state.lists[name];
}

/** Forgets everything that belongs to who was signed in. */
export function reset() {
    state.me = null;
    const { agents, talks, work, seen, formerNames } = state;
    for (const map of [agents, talks, work, seen, formerNames]) map.clear();
    clearSessions();
    forgetErasures();
    state.misses = [];
    state.undelivered = [];
    state.missesAfter = Infinity;
    state.link = 'connecting';
    state.isReadOnly = false;
}

/** Empties the session lists and discards the responses that are under way. */
export function clearSessions() {
    for (const map of [state.sessions, state.gone, orders]) map.clear();
    state.lists = emptyLists();
    state.counts = emptyCounts();
}

const watchers = new Set();
let isAnnounced = false;
let isListOnly = true;

/**
 * Calls back once per turn in which something changed; gives the way to stop. The callback gets
 * `{ isListOnly }`, which is true if no change concerns the open session or its customer.
 */
export function watch(callback) {
    watchers.add(callback);
    return () => watchers.delete(callback);
}

/** Says that something changed. */
export function changed() {
    isListOnly = false;
    listChanged();
}

/** Says that only the session lists changed. A microtask, because a hidden page draws no frames. */
export function listChanged() {
    if (isAnnounced) return;
    isAnnounced = true;
    queueMicrotask(() => {
        const scope = { isListOnly };
        isAnnounced = false;
        isListOnly = true;
        for (const callback of watchers) guarded(() => callback(scope));
    });
}

/** Takes what /me says, if that is no old news; a project that was told of since stays so. */
export function absorbMe(me) {
    const index = Number(me.index);
    if (Number(state.me?.index) > index) return;
    const told = (state.me?.projects ?? []).filter((each) => each.index > index);
    const others = me.projects.filter(({ id }) => !told.some((each) => each.id === id));
    const projects = [...others.map((each) => ({ ...each, index })), ...told]
        .sort((a, b) => Number(a.id) - Number(b.id));
    const left = (state.me?.projects ?? []).filter(
        ({ id }) => !projects.some((each) => each.id === id));
    state.me = { ...me, projects };
    if (left.length) leaveProjects(left.map(({ id }) => id));
    state.seen.open(me.agent.id);
    // Permissions decide which sessions a list includes.
    orders.clear();
    for (const agent of state.agents.values()) agent.phoneUntil = undefined;
    for (const project of me.projects) project.members?.forEach(absorbAgent);
    absorbAgent(me.agent);
    if (!projects.some((each) => each.id === state.project && isInUse(each))) state.project = '';
    changed();
}

/** The node reports no erasure in a project that the agent has left, so nothing of it may stay. */
function leaveProjects(ids) {
    state.formerNames.clear();
    for (const one of state.talks.values()) {
        if (ids.includes(session(one.id)?.project ?? one.project)) dropMessages(one);
    }
    for (const subject of lastingSubjects()) {
        const known = session(subject)?.project ?? state.talks.get(subject)?.project;
        if (!known || ids.includes(known)) clearAbout(subject);
    }
}

/** Takes one of this agent's projects as of a log index. */
export function absorbProject(project, index) {
    const { projects } = state.me;
    const at = projects.findIndex((each) => each.id === project.id);
    if (projects[at]?.index > index) return;
    projects.splice(at < 0 ? projects.length : at, 1, { ...project, index });
    project.members.forEach(absorbAgent);
    if (project.id === state.project && !isInUse(project)) state.project = '';
    orders.clear();
    changed();
}

/** Takes an agent's name and presence. */
export function absorbAgent(agent) {
    state.agents.set(agent.id, { ...state.agents.get(agent.id), ...agent });
    if (agent.id === state.me?.agent.id) state.me.agent = { ...state.me.agent, ...agent };
    changed();
}

/** Whether translation is on in a session's project. */
export const translates = (id) => Boolean(session(id) && project(session(id).project).translation);

/** Whether a session's customer was erased: a pseudonym is a negative number. */
export function isErased(session) {
    return Number(session.customer?.id) < 0;
}

/** The same by session ID, also for a session that this agent no longer sees. */
export const isErasedSession = wasErased;

/** Whether a session is in a Business account's chat or a group, not in the bot's own chat. */
export const isConnectedChat = ({ customer }) => (customer.kind ?? 'private') !== 'private';

/** Gives a name to a customer who was erased, or whom the API knows only by ID. */
export function nameCustomer(each) {
    if (isErased(each)) each.customer.name = t('list.erasedCustomer');
    each.customer.name ||= t('privacy.user', { id: each.customer.telegramId ?? each.customer.id });
}

/** Takes a session as of a log index; gives what was known before, or null if this is old news. */
export function absorbSession(session, index) {
    const known = state.sessions.get(session.id);
    if (known && known.index > index) return null;
    // A list that was asked for before it went may arrive after the word that it is gone.
    if (state.gone.get(session.id) > index) return null;
    state.gone.delete(session.id);
    guarded(() => nameCustomer(session));
    state.sessions.set(session.id, { session, index });
    const before = known?.session ?? null;
    for (const order of orders.values()) order.replace(before, session);
    if (!before || standing(before) !== standing(session)) outdateCounts(index);
    if (session.isOverdue && session.overdueIndex !== before?.overdueIndex) {
        state.misses.push(session);
    }
    if (session.undelivered && session.undelivered.index !== before?.undelivered?.index) {
        state.undelivered.push(session);
    }
    const talk = state.talks.get(session.id);
    if (talk) talk.isGone = false;
    if (isErased(session)) absorbErasure(session.id, before);
    if (concernsOpenSession(session)) changed();
    else listChanged();
    return { before };
}

/** Removes the unsent work, notices and dialogs of a session, and its messages if it is hidden. */
export function eraseSession(id) {
    const isNews = !wasErased(id);
    state.work.get(id)?.apply(erase);
    state.formerNames.delete(id);
    markErased(id);
    if (isNews && id === state.route.id) clearAbout('editor');
    const one = state.talks.get(id);
    if (one?.person) markErased(one.person);
    if (one?.isGone) dropMessages(one);
    if (one) changed();
    else listChanged();
}

/** Removes a conversation's history. It is loaded again if the agent regains the session. */
function dropMessages(one) {
    one.items.clear();
    Object.assign(one, { hidesMessages: true, earlier: null, next: null });
}

/** Takes the erasure of a session that this agent sees. Its earlier sessions are erased with it. */
function absorbErasure(id, before) {
    eraseSession(id);
    if (!before || isErased(before)) return;
    markErased(personIn(before.project, before.customer.id));
    if (state.talks.has(id)) Object.assign(talk(id), { earlier: [], hasNoEarlier: true });
}

/** A group's session outlasts an erased member, and so do its forms and warnings. */
function noteErasedAuthor(id, before, { author }) {
    if (author?.id !== '0' || !before?.author || before.author.id === '0') return;
    markErased(personIn(session(id)?.project, before.author.id));
    clearAbout(id, '.toast, dialog:not(:has(form))');
}

/** The fields that decide which lists include a session. */
const standing = (each) => (
    `${each.state} ${each.owner?.id} ${each.isAlerted || each.isOverdue} ${!each.snoozedUntil}`
    + ` ${!each.undelivered}`);

function outdateCounts(index) {
    if (index > state.counts.outdatedAt) state.counts.outdatedAt = index;
}

function concernsOpenSession({ id, customer }) {
    return id === state.route.id || customer?.id === session(state.route.id)?.customer?.id;
}

/** Drops the sessions that were last confirmed before a log index, except the open one. */
export function dropSessionsBefore(index) {
    for (const [id, known] of state.sessions) {
        if (known.index < index && id !== state.route.id) state.sessions.delete(id);
    }
    orders.clear();
    changed();
}

/** Whether a session is with the bot, or has ended without a person. Other lists exclude it. */
const isOfBot = (each) => each.state === 'bot' || Boolean(each.botOnly);

/** Whether a session was never open and has no messages, because it only holds a profile. */
export const isProfileOnly = (each) => each.state === 'completed' && Boolean(each.botOnly)
    && each.version === 1 && !each.lastMessage;

/** Drops the bot's sessions that were last confirmed before a log index, unless one is in use. */
export function dropBotSessionsBefore(index, { endedOnly = false } = {}) {
    for (const [id, known] of state.sessions) {
        const isKept = state.talks.has(id) || known.session.undelivered
            || (endedOnly && known.session.state === 'bot');
        if (isKept || !isOfBot(known.session) || !(known.index < index)) continue;
        for (const order of orders.values()) order.replace(known.session, null);
        state.sessions.delete(id);
    }
    listChanged();
}

/** Sessions of which is remembered when they went. */
const KEPT_GONE = 2000;
const KEPT_NAMES = 50;

/** The sessions that timers have lately taken from this agent, each with the reason. */
export const lostSessions = () => state.me?.agent.lostSessions ?? [];

/** Forgets a session that this agent no longer sees, as of a log index if one is known. */
export function forgetSession(id, index) {
    const last = session(id);
    for (const order of orders.values()) order.replace(last, null);
    state.sessions.delete(id);
    outdateCounts(index);
    if (index) state.gone.set(id, index);
    if (state.gone.size > KEPT_GONE) state.gone.delete(state.gone.keys().next().value);
    if (last && isMine(last)) state.formerNames.set(id, last.customer.name);
    if (state.formerNames.size > KEPT_NAMES) {
        state.formerNames.delete(state.formerNames.keys().next().value);
    }
    const talk = state.talks.get(id);
    if (talk) talk.isGone = true;
    if (talk && last) hideTalk(talk, last);
    if (wasErased(id)) eraseSession(id);
    for (const later of state.talks.values()) {
        if (!later.earlier?.some((part) => part.id === id)) continue;
        later.earlier = later.earlier.filter((part) => part.id !== id);
        later.hasNoEarlier = true;
    }
    changed();
}

/** Keeps of a hidden session only what the node will report the erasure of. */
function hideTalk(one, last) {
    const person = isErased(last) ? null : personIn(last.project, last.customer.id);
    Object.assign(one, { lastState: last.state, project: last.project, person });
    // Another person's erasure redacts single messages of a group or Business chat.
    if (isConnectedChat(last)) {
        clearAbout(one.id, '.toast, dialog:not(:has(form))');
        for (const { author } of itemsOf(one)) {
            if (author) clearAbout(personIn(last.project, author.id), 'dialog');
        }
    }
    // Retention deletes completed sessions, and their messages must not stay on the screen.
    if (isConnectedChat(last) || last.state === 'completed') dropMessages(one);
}

/** A session by id, or undefined. */
export const session = (id) => state.sessions.get(id)?.session;

/** The project of a session, with this agent's permissions in it. */
export function project(id) {
    return state.me.projects.find((each) => each.id === id)
        ?? { id, name: t('common.projectNumber', { id }), permissions: [], members: [] };
}

/** Whether a project is neither archived nor deleted. */
export const isInUse = ({ status = 'active' }) => status === 'active';

/** Whether this agent has one of the permissions in a project. */
export function may(projectID, ...permissions) {
    const own = project(projectID).permissions;
    return permissions.some((permission) => own.includes(permission));
}

/** Whether an account is the one that is signed in. */
export const isMe = (agent) => agent?.id === state.me.agent.id;

/** Whether the session is this agent's own. */
export const isMine = (each) => each.owner?.id === state.me.agent.id && each.state === 'assigned';

/** Whether the agent's own session is about to move, although their console is online. */
export const isAboutToIdle = (each) => Boolean(each.reassignAt) && isMine(each)
    && state.me.agent.presence === 'receiving';

/** Whether this agent still finds the session after handing it on. */
export const maySee = (each) => each.state !== 'assigned' || isMine(each)
    || may(each.project, 'view', 'manage') || state.me.agent.isAdmin;

/** Whether the customer waits for words that nobody has answered. */
export const isUnanswered = (each) => Boolean(each.unansweredSince);

/**
 * Since when a session needs its agent, for a reply or after a snooze; null if it does not. A
 * reminder that a colleague left while it was snoozed has no time of waking.
 */
export const waitOf = (each) => each.unansweredSince ?? each.wokeAt
    ?? (each.isUnopened ? each.lastMessage?.at ?? each.openedAt : null);

/**
 * The time of the last message or of a later edit by the customer, which read marks store. A
 * session that a button opened has no message.
 */
export function newsOf({ lastMessage, editedAt, openedAt }) {
    const at = lastMessage?.at ?? openedAt;
    return editedAt > at ? editedAt : at;
}

/** Whether the customer's latest action is an edit that nobody has answered. */
export const isEdited = (each) => Boolean(each.editedAt) && newsOf(each) === each.editedAt;

/** Whether the customer wrote or edited a message between two copies of a session. */
export const hasWrittenSince = (before, now) => now.editedAt > (before.editedAt ?? '')
    || (now.lastMessage?.from === 'customer'
        && (now.unread > before.unread || now.lastMessage.at !== before.lastMessage?.at));

/** Whether the customer edited a message after this agent's session was completed. */
export const isEditedLate = (each) => each.lastOwner?.id === state.me.agent.id;

/** Whether any of this agent's projects has a reply target. */
export const hasTargets = () => state.me.projects.some((each) => each.replyTargetRevision);

/** Whether a bot answers first in a project; without one, in any of this agent's. */
export const hasBot = (projectID) => state.me.projects.some((each) => each.hasBot
    && isInUse(each) && (!projectID || each.id === projectID));

/** Whether this agent manages a project; without one, any. */
export const manages = (projectID) => state.me.agent.isAdmin || (projectID
    ? may(projectID, 'manage') : state.me.projects.some((each) => may(each.id, 'manage')));

/** Whether the navigation has a project's optional feature. An unknown project has all. */
export const listsFeature = ({ visibleFeatures }, feature) => !visibleFeatures
    || Object.values(visibleFeatures).some((features) => features.includes(feature));

/** The projects in use in which this agent may send broadcasts. */
export const broadcastProjects = () => state.me.projects.filter((each) => isInUse(each)
    && (state.me.agent.isAdmin || each.permissions.includes('broadcast')));

/** Whether sending broadcasts is this account's only permission, which leaves its inbox empty. */
export const onlyBroadcasts = () => !state.me.agent.isAdmin && broadcastProjects().length > 0
    && state.me.projects.every((each) => each.permissions.every((name) => name === 'broadcast'));

/** Whether this agent sees colleagues' sessions in any project. */
export const seesAll = () => state.me.agent.isAdmin
    || state.me.projects.some((each) => may(each.id, 'view', 'manage'));

/** Whether it got no first reply, which a manager of its project is told. */
export const isAlerted = (each) => Boolean(each.isAlerted) && each.state !== 'completed'
    && manages(each.project);

/** Whether a session is completed or with the bot. */
export const hasEnded = (each) => each.state === 'completed' || each.state === 'bot';

/** Whether a session has undelivered replies that this agent may resend or dismiss. */
export const needsDecision = (each) => Boolean(each.undelivered)
    && (each.undelivered.agent?.id === state.me.agent.id || manages(each.project));

const belongs = {
    mine: (each) => isMine(each) && !each.snoozedUntil,
    snoozed: (each) => isMine(each) && Boolean(each.snoozedUntil),
    waiting: (each) => each.state === 'unassigned',
    completed: (each) => each.state === 'completed' && !each.botOnly,
    all: (each) => !isOfBot(each),
    bot: (each) => each.state === 'bot',
    undelivered: needsDecision,
    alerted: (each) => isAlerted(each) || (each.isOverdue && manages(each.project)),
};

const lastAt = (each) => Date.parse(each.lastMessage?.at ?? each.openedAt);
const activeAt = (each) => Math.max(lastAt(each), Date.parse(each.openedAt));
const queuedAt = (each) => (
    Date.parse(each.waitingSince ?? each.openedAt) - (each.headStartSeconds ?? 0) * 1000);
const queueKey = (each) => [0, queuedAt(each), Number(each.id)];
const wakeKey = (each) => [0, Date.parse(each.snoozedUntil), Number(each.id)];
const activityKey = (each) => [1, -activeAt(each), -Number(each.id)];
const ownKey = (each) => (
    waitOf(each) ? [0, Date.parse(waitOf(each)), Number(each.id)] : activityKey(each));
/** A session can wait in the queue although its last message has an answer. */
const alertKey = (each) => (!waitOf(each) && each.waitingSince
    ? [0, Date.parse(each.waitingSince), Number(each.id)] : ownKey(each));

/**
 * A list as `SortedSessions`, within the chosen project or `everywhere`. Sessions that wait, in the
 * queue or for a reply, come first and longest wait first; the others by last activity.
 */
export function orderOf(name, { everywhere = false } = {}) {
    const only = everywhere ? '' : state.project;
    const id = `${name} ${only}`;
    if (!orders.has(id)) {
        orders.set(id, new SortedSessions(
            Array.from(state.sessions.values(), (known) => known.session),
            (each) => (!only || each.project === only) && belongs[name](each),
            { mine: ownKey, alerted: alertKey, waiting: queueKey, snoozed: wakeKey }[name]
                ?? activityKey));
    }
    return orders.get(id);
}

/** The known sessions of a list, in order. Callers must not change the array. */
export const listed = (name, options) => orderOf(name, options).sessions;

/** How many of the agent's own sessions need a reply. */
export const unansweredCount = (options) => orderOf('mine', options).countBefore([1, -Infinity, 0]);

/** The sort key just past a page of the API that ends with this session. */
export function keyAfterPage(name, last) {
    if (BY_WAIT.includes(name)) return null;
    if (name === 'snoozed') return [0, Date.parse(last.snoozedUntil), Number(last.id) + 1];
    // The API returns the other lists by ID, which follows the time of opening.
    if (name !== 'waiting') return [1, -Date.parse(last.openedAt), Infinity];
    const [group, since, id] = queueKey(last);
    return [group, since, id + 1];
}

/** How many sessions of a list to show: those beyond the loaded pages would follow a gap. */
export function shownCount(name) {
    const { end } = state.lists[name];
    return end ? orderOf(name).countBefore(end) : listed(name).length;
}

/** What the page has loaded of a conversation. It can be dropped, and loaded again. */
export function talk(id) {
    if (!state.talks.has(id)) {
        state.talks.set(id, {
            id, items: new Map(), next: null, isLoaded: false, isLoading: false, isGone: false,
            problem: null, decision: null, blockers: null, markedRead: null, reopening: null,
        });
    }
    return state.talks.get(id);
}

/** The holder of the agent's unsent work in a session. */
export function workOn(id) {
    if (!state.work.has(id)) {
        state.work.set(id, new WorkHolder(id, changed));
        if (isErasedSession(id)) state.work.get(id).applyQuietly(erase);
    }
    return state.work.get(id);
}

/** The same work, to read it. */
export const unsentIn = (id) => state.work.get(id)?.state ?? BLANK;

/** Whether a conversation may be dropped. Its events confirm replies and report an erasure. */
export const isIdle = ({ id }) => !hasContent(unsentIn(id));

/** Takes one item of a conversation as of a log index. */
export function absorbItem(id, item, index) {
    updateEarlier(id, item, index);
    const one = state.talks.get(id);
    if (!one) return;
    const known = one.items.get(String(item.ordinal));
    if (known && known.index > index) return;
    noteErasedAuthor(id, known?.item, item);
    one.items.set(String(item.ordinal), { item, index });
    if (item.outbox && !known) state.work.get(id)?.apply(confirmReply, item, state.me.agent.id);
    if (item.decision) one.decision = newer(one.decision, item.decision);
    changed();
}

/** Replaces an item that is shown above a later session, such as one of an erased author. */
function updateEarlier(id, item, index) {
    const key = String(item.ordinal);
    for (const { id: later, earlier } of state.talks.values()) {
        const items = earlier?.find((part) => part.id === id)?.items;
        if (!items?.has(key) || items.get(key).index > index) continue;
        noteErasedAuthor(later, items.get(key).item, item);
        items.set(key, { item, index });
        changed();
    }
}

/** A conversation that has more items than the first number is cut to the second. */
const [MAX_ITEMS, KEPT_ITEMS] = [400, 200];

/** Forgets the oldest items of a long conversation. Scrolling up loads them again. */
export function dropOldItems(one) {
    if (one.items.size <= MAX_ITEMS || !one.isLoaded || one.isLoading || one.isReadingBack) return;
    const ordinals = itemsOf(one).map((item) => item.ordinal);
    for (const ordinal of ordinals.slice(0, -KEPT_ITEMS)) one.items.delete(String(ordinal));
    one.next = String(Math.max(ordinals.at(-KEPT_ITEMS), one.next ?? 0));
    one.earlier = null;
    changed();
}

/** The later of two decisions. */
export function newer(a, b) {
    if (!a || !b) return a ?? b;
    return Number(b.index) >= Number(a.index) ? b : a;
}

/** The items in order. */
export function itemsOf(one) {
    return [...one.items.values()].map(({ item }) => item)
        .sort((a, b) => Number(a.ordinal) - Number(b.ordinal));
}

/** Whether this page may change anything now. */
export const isWritable = () => state.link === 'live' && !state.isReadOnly;
