// The actions on a session: claim, take over, transfer, unassign, snooze, return to the bot,
// complete and reopen.

import { call, get, Problem } from '../lib/api.js';
import { cancel, defer, DEFERRED, deferred } from '../state/deferred.js';
import { ask } from '../lib/dialog.js';
import { leaveField } from '../lib/dom.js';
import { dayAndTime } from '../lib/format.js';
import { t } from '../lib/i18n.js';
import { longestWait } from './list.js';
import { loadTalk, refreshBlockers } from '../state/load.js';
import { queued } from '../lib/modules.js';
import { about, alertNotLoaded, alertOf, inform, tell } from '../lib/notice.js';
import { drawnAt, objectionTo, showNewest } from './onscreen.js';
import { conclusively } from '../state/outcome.js';
import { startRecording } from './outcomes/record.js';
import {
    absorbSession, changed, forgetSession, hasBot, isConnectedChat, isErased,
    isInUse, isMe, isMine, isWritable, listed, LISTS, may, maySee, project, session as latest,
    state, talk, unsentIn, workOn,
} from '../state/store.js';
import { fragment } from '../lib/typed.js';
import { afterSending, isSending, unsentParts } from '../state/unsent.js';
import { askAboutDrafts, draftsLeftBy, noteUnsent } from './leaving.js';
import { isMidText } from './straykeys.js';
import { noteSeen } from './unseen.js';
import { beginAction, go, offerComposer, openSession, openWhenLoaded } from '../state/focus.js';
import { preferReply } from '../state/composer/changes.js';

const ICONS = {
    claim: 'claim', 'take-over': 'person', transfer: 'transfer', 'give-back': 'back',
    complete: 'check', reopen: 'reopen', snooze: 'snooze', wake: 'bell', 'return-to-bot': 'bot',
};
/** Routing accepts no session whose customer is unreachable for one of these reasons. */
const OUT_OF_REACH = ['blockedBot', 'deactivated'];

/** After these actions, nobody reads the customer's messages any more. */
const ENDING = ['complete', 'return-to-bot'];
/** After these, the agent no longer works on the session. */
const LEAVING = [...ENDING, 'transfer', 'give-back', 'snooze'];
/** These open a dialog with fields. */
const ASKING = ['transfer', 'snooze', 'record-outcome'];

/**
 * A repeated key cannot end a session that opens by itself for this many milliseconds, which start
 * again when its history is drawn.
 */
const REPEAT_GUARD = 1_000;

/** The session that opened by itself: { id, at }. It is null once the agent has chosen one. */
let autoOpened = null;
/** The sessions with an action that has not finished. */
const busy = new Set();

addEventListener('click', ({ target }) => {
    if (target.closest?.('a.session, a.result')) autoOpened = null;
});
addEventListener('hashchange', () => {
    if (state.route.id !== autoOpened?.id) autoOpened = null;
});

const hasJustOpened = ({ id }) => id === autoOpened?.id
    && performance.now() - Math.max(autoOpened.at, drawnAt(id) ?? 0) < REPEAT_GUARD;

const isOnline = (agent) => state.agents.get(agent?.id)?.presence === 'receiving';

/** An action waits for a reply or file that is on its way, so that may be the first answer. */
function lacksAnswer({ id, awaitsFirstAnswer }) {
    return awaitsFirstAnswer
        && !unsentParts(id).requests.some((kind) => kind === 'reply' || kind === 'file')
        && !unsentIn(id).replies.some((reply) => !reply.problem);
}

/** The actions that this agent may take: [{ verb, name, icon, isMain, isOff, whyOff }]. */
export function actionsFor(session) {
    if (deferred(session.id)) return [];
    const mine = isMine(session);
    const manages = may(session.project, 'manage');
    const replies = may(session.project, 'reply')
        && project(session.project).members.some(({ id }) => id === state.me.agent.id);
    const action = (verb, more) => ({
        verb, name: t(`action.name.${verb}`), icon: ICONS[verb], ...more,
    });
    if (session.state === 'completed') {
        const mayReopen = replies && !isErased(session) && isInUse(project(session.project));
        return mayReopen ? [action('reopen', { isMain: true })] : [];
    }
    const take = manages && !session.canClaim ? action('take-over', { isMain: true })
        : action('claim', { isMain: true, isOff: !session.canClaim });
    const assign = manages && action('transfer', { name: t('action.name.assign') });
    if (session.state === 'bot') {
        const takeOver = { ...take, name: t('action.name.take-over'), icon: ICONS['take-over'] };
        return [assign, replies && takeOver].filter(Boolean);
    }
    const isReachable = !OUT_OF_REACH.includes(session.customer.unreachable);
    const toBot = (mine || manages) && isReachable && hasBot(session.project)
        && !isConnectedChat(session) && action('return-to-bot');
    if (session.state === 'unassigned') {
        return [assign, toBot, manages && action('complete'), replies && take].filter(Boolean);
    }
    const snoozing = action('snooze',
        lacksAnswer(session) && { isOff: true, whyOff: t('action.answerFirst') });
    return [
        (manages || (mine && may(session.project, 'transfer'))) && action('transfer'),
        mine && isReachable && action('give-back'),
        session.snoozedUntil ? (mine || manages) && action('wake') : mine && snoozing,
        toBot,
        (mine || manages) && action('complete', { isMain: mine }),
        !mine && manages && replies && action('take-over', { isMain: !isOnline(session.owner) }),
    ].filter(Boolean);
}

/** Takes an action, if this agent may. */
export function act(session, verb) {
    const acting = tryAction(session, verb);
    // The keys that follow are meant for the dialog, even if it cannot open.
    if (ASKING.includes(verb) && !document.querySelector('dialog[open]')) leaveField();
    return acting;
}

async function tryAction(session, verb) {
    if (verb === 'record-outcome') return startRecording(session);
    if (verb === 'mark-unread') return markUnread(session);
    const action = actionsFor(session).find((each) => each.verb === verb);
    if (action?.whyOff) {
        return inform(t(`action.failed.${verb}`), { detail: action.whyOff, subject: session.id });
    }
    if (!action || action.isOff || busy.has(session.id)) return;
    if (!isWritable()) return inform(t(`action.failed.${verb}`), { detail: t('action.readOnly') });
    if (verb === 'reopen' && talk(session.id).reopening) return;
    // The other actions that open the next session ask in a dialog first.
    if (DEFERRED.includes(verb) && hasJustOpened(session)) return;
    if (ENDING.includes(verb) && warnIfUnseen(session, verb)) return;
    if (verb === 'wake') offerComposer();
    busy.add(session.id);
    try {
        // A message that arrives behind a dialog has not been seen.
        const marks = noteSeen(session);
        const hasDrafts = LEAVING.includes(verb) && draftsLeftBy(session.id, verb).length > 0;
        if (hasDrafts && !await askAboutDrafts(session, verb)) return;
        const checks = { ...marks, afterUnsent: noteUnsent(session) };
        if (verb === 'transfer') await transfer(session, action.name, checks);
        else if (verb === 'snooze') await snooze(session, checks);
        else if (verb === 'wake') await wake(session);
        else if (verb === 'complete' && isMine(session)) await complete(session, checks);
        else if (DEFERRED.includes(verb)) await actLater(session, verb, checks);
        else await take(session, verb);
    } catch (problem) {
        refused(problem, verb, session);
    } finally {
        busy.delete(session.id);
    }
}

/** Warns an agent who cannot have read the customer's newest message. Returns whether it did. */
function warnIfUnseen({ id, customer: { name } }, verb) {
    const objection = objectionTo(id);
    if (!objection) return false;
    inform(t(`action.failed.${verb}`),
        { detail: t(`action.objection.${objection}`, { name }), subject: id });
    if (objection === 'unseen') showNewest(id);
    return true;
}

/** Closes the conversation, because an open one counts as read. */
function markUnread({ id }) {
    go(`#/${state.route.area}`);
    state.seen.markUnread(id);
    changed();
}

/** Waits for a session's requests in a dialog. Returns false if the agent closed it meanwhile. */
async function isStillWanted(session, dialog, wait) {
    const isSlow = isSending(session.id);
    await wait(dialog);
    return dialog.open || !isSlow;
}

/**
 * Asks about the drafts before Block or Erase. Returns null if the agent keeps the session, and
 * otherwise the function that waits for its requests in the action's dialog.
 */
export async function prepareLeaving(session, verb) {
    if (draftsLeftBy(session.id).length && !await askAboutDrafts(session, verb)) return null;
    const afterUnsent = noteUnsent(session);
    return (dialog) => isStillWanted(session, dialog, afterUnsent);
}

const newMessage = () => new Problem(409, { code: 'customer_wrote' });

/** Sends an action for the session's version as shown; returns the new state, if visible. */
async function carryOut({ id, version }, verb, fields) {
    await afterSending(id);
    return request(id, verb, { version, ...fields });
}

/** The request has a key, because a browser repeats it by itself if its connection breaks. */
async function request(id, verb, body) {
    const path = `/sessions/${id}`;
    const result = await conclusively({ session: id, kind: 'action' },
        (key) => call('POST', `${path}/${verb}`, body, { key }));
    // After a lost response, the action has succeeded even if the session cannot be read.
    return absorbResult('data' in result ? result : await get(path).catch(() => ({})));
}

function absorbResult({ data, index }) {
    if (data?.id && maySee(data)) absorbSession(data, index);
    else if (data?.id) forgetSession(data.id);
    refreshBlockers();
    return data;
}

/** The reply box appears at once, so that no first words are lost. Sending awaits the result. */
function reopen({ id, version }) {
    const one = talk(id);
    const result = request(id, 'reopen', { version });
    one.reopening = Promise.allSettled([result]).then(() => {
        one.reopening = null;
        changed();
    });
    changed();
    return result;
}

function refused(problem, verb, session) {
    if (!state.me) return;
    const { code } = problem;
    const { id, customer: { name } } = session;
    const what = t(`action.failed.${verb}`);
    if (['stillWriting', 'stoppedWaiting', 'cancelled'].includes(code)) {
        inform(about(name, what), { detail: problem.title, subject: id });
        return;
    }
    // A session that has gone to a colleague may no longer be visible.
    if (!['version_conflict', 'owned', 'not_found', 'customer_wrote'].includes(code)) {
        alertOf(problem, what, name, id);
        return;
    }
    if (code === 'customer_wrote') {
        const run = () => openSession(`#/${isMine(session) ? 'mine' : 'all'}/${id}`);
        inform(what, {
            detail: t('action.newMessage', { name }), subject: id,
            action: id !== state.route.id && { name: t('notify.view'), run },
        });
    } else {
        const agent = ownerAfter(problem, session);
        inform(about(name, what),
            { detail: agent ? t('action.ownedBy', { agent }) : t('action.changed'), subject: id });
    }
    loadTalk(id);
    if (code === 'customer_wrote') showNewest(id);
}

/** The name of the colleague who has got the session in a conflict, if that was the change. */
const ownerAfter = ({ body: { owner } }, session) => (
    owner && !isMe(owner) && owner.id !== session.owner?.id && owner.name);

/** The route, or null if the address has changed and its `hashchange` event is still to come. */
const settledRoute = () => (fragment().path === state.route.path ? state.route : null);

/** Goes back to the list from a session that the agent has handed on and can no longer see. */
function leaveIfHidden(id, result) {
    const isHidden = !result?.id || !maySee(result);
    if (isHidden && settledRoute()?.id === id) location.replace(`#/${state.route.area}`);
}

/** Claims, takes over or reopens a session. */
async function take(session, verb) {
    const { route } = state;
    const { customer: { name }, owner } = session;
    if (verb === 'take-over' && isOnline(owner)) {
        const isSure = await ask(t('action.takeOver.title'),
            t('action.takeOver.text', { agent: owner.name }), t('action.name.take-over'));
        if (!isSure) return;
    }
    const result = verb === 'reopen' ? reopen(session) : carryOut(session, verb);
    workOn(session.id).apply(preferReply);
    offerComposer();
    const action = beginAction();
    await result;
    if (settledRoute() === route) go(`#/mine/${session.id}`);
    // After a take-over, the reply box appears only now.
    if (action.isPrompt()) offerComposer();
    if (verb !== 'reopen') tell(t('action.taken', { name }), { subject: session.id });
}

function transfer(session, title, { afterUnsent }) {
    let shown = session;
    const send = async (fields, dialog) => {
        // A manager who assigns other sessions stays with the one that they are looking at.
        const moveOn = isMine(shown) && state.route.area !== 'all' && moveOnFrom(shown, dialog);
        if (!await isStillWanted(shown, dialog, afterUnsent)) return false;
        const result = await carryOut(shown, 'transfer', fields).catch(async (problem) => {
            if (problem.code !== 'version_conflict' || !dialog.open) throw problem;
            // The dialog stays open with its note, and the next attempt is for the new version.
            const agent = ownerAfter(problem, shown);
            await loadTalk(session.id);
            shown = latest(session.id) ?? shown;
            throw new Problem(0,
                { title: agent ? t('action.ownedBy', { agent }) : t('action.changed') });
        });
        const isKept = result?.id && isMine(result);
        if (isKept || !moveOn || !moveOn()) leaveIfHidden(session.id, result);
        return true;
    };
    return openWhenLoaded(import('./conversation/transfer.js'), ({ openTransfer }) => (
        openTransfer(session, title, send, (problem) => refused(problem, 'transfer', session))));
}

/**
 * Notes the session's place in the list. Returns a function that opens the next one to work on, and
 * returns whether it did. It does not if the agent has typed in the meantime, so call this before
 * any wait.
 */
function moveOnFrom(session, dialog) {
    const { route } = state;
    const ids = LISTS.includes(route.area) ? listed(route.area).map(({ id }) => id) : [];
    const at = ids.indexOf(session.id);
    const action = beginAction();
    return () => {
        const isOpen = settledRoute()?.id === session.id && state.route.area === route.area;
        if (at < 0 || !isOpen || !action.isAwaited()) return false;
        const open = new Set(listed(route.area)
            .filter((each) => each.state !== 'completed' && !deferred(each.id))
            .map(({ id }) => id));
        const next = longestWait(route.area, session.id)
            ?? [...ids.slice(at + 1), ...ids.slice(0, at).reverse(), ...open]
                .find((id) => id !== session.id && open.has(id));
        if (!next) return false;
        // Even the space that pressed the button may have belonged to a sentence.
        const isPrompt = action.isPrompt() && !isMidText();
        dialog?.close();
        autoOpened = { id: next, at: performance.now() };
        go(`#/${route.area}/${next}`);
        if (isPrompt) offerComposer();
        return true;
    };
}

const tooLate = ({ id, customer }, detail) => (
    inform(about(customer.name, t('action.tooLate')), { detail, subject: id }));
const offerUndo = ({ id }, title, run) => tell(title, {
    detail: draftsLeftBy(id).length > 0 && t('unsent.left'),
    action: { name: t('common.undo'), run }, subject: id,
});

const snooze = (session, checks) => openWhenLoaded(queued(() => import('./conversation/snooze.js')),
    (loaded) => askSnooze(session, loaded, checks)).catch(alertNotLoaded);

function askSnooze(session, { openSnooze }, { seen, afterUnsent }) {
    const { name } = session.customer;
    openSnooze(session, async (until, dialog) => {
        const moveOn = moveOnFrom(session, dialog);
        if (!await isStillWanted(session, dialog, afterUnsent)) return;
        const snoozed = await carryOut(session, 'snooze', { until, seen }).catch((problem) => {
            if (!['version_conflict', 'customer_wrote'].includes(problem.code)) throw problem;
            refused(problem, 'snooze', session);
        });
        if (!snoozed) return;
        const undo = () => wake(snoozed).catch((problem) => refused(problem, 'wake', session));
        moveOn();
        offerUndo(session, t('action.snoozed', { name, time: dayAndTime(until) }), () => {
            openSession(`#/mine/${session.id}`);
            return undo();
        });
    }, (problem) => refused(problem, 'snooze', session));
}

async function wake(session) {
    const { route } = state;
    await carryOut(session, 'wake').catch((problem) => {
        // It has woken by itself.
        if (problem.code !== 'wrong_state') throw problem;
    });
    if (isMine(session) && settledRoute() === route && route.id === session.id) {
        go(`#/mine/${session.id}`);
    }
}

/** Completes the agent's own session at once, because reopening restores it. */
async function complete(session, { seen, hasNews, afterUnsent }) {
    const moveOn = moveOnFrom(session);
    const { name } = session.customer;
    await afterUnsent();
    if (hasNews()) throw newMessage();
    const completed = await carryOut(session, 'complete', { seen }) ?? session;
    moveOn();
    offerUndo(session, t('action.completed', { name }), async () => {
        // What the agent types next is for this customer, however long the request takes.
        const reopened = isMine(latest(session.id) ?? completed) || reopen(completed);
        openSession(`#/mine/${session.id}`);
        try {
            await reopened;
        } catch (problem) {
            const isLate = ['version_conflict', 'wrong_state', 'not_found'].includes(problem.code);
            if (isLate) tooLate(session, t('action.tooLate.reopened'));
            else alertOf(problem, t('action.failed.reopen'), name, session.id);
        }
    });
}

/**
 * Unassigns a session, returns it to the bot, or completes somebody else's. No request could undo
 * these.
 */
async function actLater(session, verb, checks) {
    const { id, version, customer: { name } } = session;
    const { area } = state.route;
    const moveOn = moveOnFrom(session);
    if (isSending(id)) await checks.afterUnsent();
    // New messages do not change the version, and neither an agent nor the bot would answer them.
    const { seen, hasNews } = verb === 'give-back' ? {} : checks;
    const isObsolete = () => Boolean(hasNews?.());
    let isKept = false;
    const keep = () => deferred(id)?.undo === undo && Boolean(cancel(id));
    const undo = () => {
        isKept ||= keep();
        if (isKept || isObsolete()) openSession(`#/${area}/${id}`);
        else tooLate(session, t(`action.tooLate.${verb}`));
    };
    const fail = (problem) => {
        isKept = true;
        closeUndo();
        refused(problem, verb, session);
    };
    // A note that is begun during the delay stops the action too.
    const send = () => checks.afterUnsent().then(async () => {
        if (isObsolete()) throw newMessage();
        leaveIfHidden(id, await carryOut(session, verb, { seen }));
    }).catch(fail);
    defer(id, { verb, version, seen, send, undo, isObsolete });
    moveOn();
    const closeUndo = offerUndo(session, t(`action.deferred.${verb}`, { name }), undo);
}
