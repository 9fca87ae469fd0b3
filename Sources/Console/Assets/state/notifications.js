// Notifies the agent of new sessions, transfers, messages, edits and alerts by sound, toast and
// desktop notification.

import { get } from '../lib/api.js';
import { leaveField } from '../lib/dom.js';
import { wasErased } from '../lib/erasure.js';
import { t } from '../lib/i18n.js';
import { toast } from '../lib/notice.js';
import { canPlay, isSoundBlocked, play, watchSound } from '../lib/sound.js';
import { EVENTS, choice } from '../lib/theme.js';
import './lostsessions.js';
import { hidesText } from './push.js';
import {
    changed, hasEnded, hasTargets, isMine, manages, project, state, watch,
} from './store.js';
import { closeNotification, sessionTag, showNotification } from './systemnotifications.js';
import { go, openSession } from './focus.js';

export { forgetDevice, resumePush } from './push.js';

/** Events closer together than this many milliseconds share one notification. */
const BURST = 3_000;
/** A click this many milliseconds after a toast has appeared may be meant for what it covers. */
const SURPRISE = 1_000;
/** In a burst, only this many assignments are looked up to find their cause. */
const MAX_LOOKUPS = 4;
/** Keys in localStorage: the time of any tab's last sound, and the focused tab's open session. */
const LAST_SOUND = 'notifications.lastSound';
const READING = 'notifications.reading';

/** The kinds of notification that share the preference and the sound of another event. */
const SHARED = {
    edited: 'message', woke: 'message', mentioned: 'message', overdue: 'alerted',
    ratedPoor: 'alerted', undelivered: 'message', reassignSoon: 'assigned', idleSoon: 'assigned',
};
/** The most missed reply targets that are remembered as announced. */
const KEPT_MISSES = 5000;

const announcedMisses = new Set();
/** The current notification of each visual channel: { events by session, at, close }. */
const bursts = { toast: null, desktop: null };
let lookups = 0;
/** The open session's ID, or '' for none, while this tab has the focus. Otherwise null. */
let reading = null;

const wants = (event, channel) => choice(`${event}-${channel}`) === 'yes';

/** The events that can occur for this agent. */
export const ownEvents = () => EVENTS.filter((event) => event !== 'alerted' || manages());

/** An event's name in the settings. */
export const eventName = (event) => t(
    `notify.event.${event === 'alerted' && hasTargets() ? 'overdue' : event}`);

/** 'granted', 'denied', 'default' or 'unsupported'. */
export const permission = () => (globalThis.Notification && isSecureContext
    ? Notification.permission : 'unsupported');

/** The channels that the agent has switched on and the browser blocks. */
export function blockedChannels() {
    return [isSoundBlocked() && 'sound', permission() !== 'granted' && 'desktop']
        .filter((channel) => channel && ownEvents().some((event) => wants(event, channel)));
}

/** Asks the browser for permission to show desktop notifications. */
export async function askPermission() {
    if (permission() === 'default') await Notification.requestPermission();
    changed();
}

/** Handles an event from `whenArrived`. */
export async function notify(kind, session) {
    // An inactive agent is not reading the open session, whose header has the warning.
    if (kind === 'idleSoon' && isRead(session) && wants(SHARED[kind], 'sound')) {
        soundOnce(SHARED[kind]);
    }
    if (!state.me || isRead(session)) return;
    const cause = kind === 'assigned' ? await causeOf(session) : kind;
    if (!cause) return;
    const title = t(`notify.title.${cause}`, { name: session.customer.name });
    announce(SHARED[cause] ?? cause, session, title);
}

const isRead = ({ id }) => [reading, localStorage.getItem(READING)].includes(id);

/** Notifies on the channels that the agent wants for an event, unless the session is being read. */
export function announce(event, session, title, { hasToast = true } = {}) {
    if (!state.me || isRead(session) || wasErased(session.id)) return;
    if (wants(event, 'sound')) soundOnce(event);
    if (hasToast && wants(event, 'toast') && !document.hidden) add('toast', event, session, title);
    const isElsewhere = reading === null && localStorage.getItem(READING) === null;
    if (wants(event, 'desktop') && isElsewhere) add('desktop', event, session, title);
}

/** Tells a manager of each missed reply target once, whether an event or a list brought it. */
function announceMisses() {
    if (!state.me) return;
    for (const session of state.misses.splice(0)) {
        const miss = `${session.id} ${session.overdueIndex}`;
        const isOld = Number(session.overdueIndex) <= state.missesAfter;
        if (isOld || announcedMisses.has(miss) || !manages(session.project)) continue;
        if (announcedMisses.size >= KEPT_MISSES) announcedMisses.delete([...announcedMisses][0]);
        announcedMisses.add(miss);
        state.lastMiss = Math.max(state.lastMiss, Number(session.overdueIndex));
        notify('overdue', session);
    }
}

/** Tells the author and the session's agent of a reply that did not arrive. */
function announceUndelivered() {
    if (!state.me) return;
    for (const session of state.undelivered.splice(0)) {
        const { index, author, agent } = session.undelivered;
        const isOwn = [author.id, agent?.id].includes(state.me.agent.id);
        if (!isOwn || Number(index) <= state.missesAfter) continue;
        const title = t('notify.title.undelivered', { name: session.customer.name });
        // It has a toast of its own, because in a burst the session's assignment would replace it.
        // An agent who has finished with the session is about to leave it if it is still open.
        if (hasEnded(session) || (!isRead(session) && wants(SHARED.undelivered, 'toast'))) {
            const hash = `#/${areaOf('undelivered', session)}/${session.id}`;
            SHOW.toast({ title, hash, subject: session.id });
        }
        announce(SHARED.undelivered, session, title, { hasToast: false });
    }
}

/** The list in which the agent finds a session that a notification is about. */
function areaOf(event, session) {
    if (event === 'alerted') return 'alerted';
    if (session.undelivered && hasEnded(session)) return 'undelivered';
    if (session.state === 'completed') return 'completed';
    if (session.state === 'unassigned') return 'waiting';
    if (session.state === 'bot') return 'bot';
    return isMine(session) ? 'mine' : 'all';
}

/** The event behind an assignment, or null if the agent took the session themselves. */
async function causeOf({ id }) {
    if (lookups >= MAX_LOOKUPS) return 'assigned';
    lookups += 1;
    const cause = await get(`/sessions/${id}`).then(({ data }) => data.decision?.cause, () => null);
    lookups -= 1;
    if (cause === 'claim' || cause === 'reopenByHand') return null;
    return cause === 'transfer' ? 'transferred' : 'assigned';
}

/** Plays a sound unless any tab has just played one. */
async function soundOnce(event) {
    const playIfDue = () => {
        if (Math.abs(Date.now() - Number(localStorage.getItem(LAST_SOUND))) < BURST) return null;
        localStorage.setItem(LAST_SOUND, Date.now());
        return play(event);
    };
    if (!await canPlay()) return;
    // The lock covers the time until other tabs see the stored value. It needs HTTPS or localhost.
    if (!navigator.locks) playIfDue();
    else navigator.locks.request('sound', { ifAvailable: true }, (lock) => lock && playIfDue());
}

/** Adds an event to a channel's current notification, or starts a new one. */
function add(channel, event, session, title) {
    const last = bursts[channel];
    const isBurst = last && Date.now() - last.at < BURST;
    const events = isBurst ? last.events : new Map();
    // A session's first message belongs to its assignment.
    const known = events.get(session.id);
    if (event !== 'message' || !['assigned', 'transferred'].includes(known?.event)) {
        events.set(session.id, { event, title, area: areaOf(event, session) });
    }
    last?.close();
    const { name } = session.customer;
    const areas = new Set([...events.values()].map((each) => each.area));
    const [area] = areas.size > 1 ? ['mine'] : areas;
    const shown = events.get(session.id);
    const content = events.size > 1
        ? {
            title: t('notify.several', { count: events.size }),
            body: t('notify.latest', { name }), hash: `#/${area}`,
        }
        : {
            title: shown.title, body: session.lastMessage?.text || project(session.project).name,
            hash: session.address ?? `#/${area}/${session.id}`, tag: sessionTag(session.id),
        };
    // The page's own notifications reach the same lock screen as pushes.
    if (channel === 'desktop' && hidesText()) {
        if (events.size === 1) content.title = eventName(shown.event);
        content.body = project(session.project).name;
    }
    const close = SHOW[channel](content);
    bursts[channel] = { events, at: Date.now(), close };
}

/** Each shows a notification and returns the function that closes it. */
const SHOW = {
    toast({ title, body, hash, subject }) {
        const run = () => openSession(hash);
        const action = hash && { name: t('notify.view'), run };
        const shownAt = performance.now();
        const open = () => {
            leaveField();
            if (performance.now() - shownAt > SURPRISE) run();
            else go(hash);
        };
        return toast(title, { detail: body, action, open: hash && open, subject });
    },
    desktop: (content) => (permission() === 'granted' ? showNotification(content) : () => {}),
};

/** Shows a sample on every channel that is switched on for any event. */
export async function testNotifications() {
    const isOn = (channel) => ownEvents().some((event) => wants(event, channel));
    const sample = { title: t('notify.test.title'), body: t('notify.test.body') };
    if (isOn('toast')) SHOW.toast(sample);
    if (isOn('sound')) canPlay().then((can) => can && play('assigned'));
    if (!isOn('desktop')) return;
    await askPermission();
    SHOW.desktop(sample);
}

/** Tells the other tabs what this one shows, and closes notifications that are out of date. */
function noteReading({ type } = {}) {
    const isFocused = state.me && type !== 'pagehide' && !document.hidden && document.hasFocus();
    const now = isFocused ? state.route.id ?? '' : null;
    if (now !== reading) {
        if (now !== null) localStorage.setItem(READING, now);
        else if (localStorage.getItem(READING) === reading) localStorage.removeItem(READING);
        reading = now;
        if (now) closeNotification(sessionTag(now));
    }
    closeBursts(reading);
}

/** Closes the current notifications that include a session, or all after a sign-out. */
function closeBursts(id) {
    for (const [channel, burst] of Object.entries(bursts)) {
        if (!burst || (state.me && !burst.events.has(id))) continue;
        burst.close();
        bursts[channel] = null;
    }
}

addEventListener('erased', ({ detail: id }) => {
    closeBursts(id);
    closeNotification(sessionTag(id));
});
watch(noteReading);
watch(announceMisses);
watch(announceUndelivered);
for (const type of ['focus', 'blur', 'pagehide']) addEventListener(type, noteReading);
document.addEventListener('visibilitychange', noteReading);
// The agent may return from the browser's site settings.
addEventListener('focus', changed);
watchSound(changed);
changed();
