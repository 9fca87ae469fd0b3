// The actions on a session: claim, take over, transfer, unassign, snooze, return to the bot,
// complete and reopen.

import { post } from '../lib/api.js';
import { cancel, defer, DEFERRED, deferred } from '../state/deferred.js';
import { ask } from '../lib/dialog.js';
import { dayAndTime } from '../lib/format.js';
import { t } from '../lib/i18n.js';
import { longestWait } from './list.js';
import { loadTalk, refreshBlockers } from '../state/load.js';
import { queued } from '../lib/modules.js';
import { alertNotLoaded, alertOf, inform, tell } from '../lib/notice.js';
import { startRecording } from './outcomes/record.js';
import {
    absorbSession, forgetSession, hasBot, hasWrittenSince, isErased, isInUse, isMine, isWritable,
    listed, LISTS, may, maySee, project, session as latest, state,
} from '../state/store.js';
import { afterReplies } from '../state/unsent.js';

const ICONS = {
    claim: 'claim', 'take-over': 'person', transfer: 'transfer', 'give-back': 'back',
    complete: 'check', reopen: 'reopen', snooze: 'snooze', wake: 'bell', 'return-to-bot': 'bot',
};
/** Routing accepts no session whose customer is unreachable for one of these reasons. */
const OUT_OF_REACH = ['blockedBot', 'deactivated'];

const isOnline = (agent) => state.agents.get(agent?.id)?.presence === 'receiving';

/** The actions that this agent may take: [{ verb, name, icon, isMain, isOff }]. */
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
        && action('return-to-bot');
    if (session.state === 'unassigned') {
        return [assign, toBot, manages && action('complete'), replies && take].filter(Boolean);
    }
    return [
        (manages || (mine && may(session.project, 'transfer'))) && action('transfer'),
        mine && isReachable && action('give-back'),
        session.snoozedUntil ? (mine || manages) && action('wake') : mine && action('snooze'),
        toBot,
        (mine || manages) && action('complete', { isMain: mine }),
        !mine && manages && replies && action('take-over', { isMain: !isOnline(session.owner) }),
    ].filter(Boolean);
}

/** Takes an action, if this agent may. */
export async function act(session, verb) {
    if (verb === 'record-outcome') return startRecording(session);
    const action = actionsFor(session).find((each) => each.verb === verb);
    if (!action || action.isOff || !isWritable()) return;
    try {
        if (verb === 'transfer') await transfer(session, action.name);
        else if (verb === 'snooze') await snooze(session);
        else if (verb === 'wake') await wake(session);
        else if (verb === 'complete' && isMine(session)) await complete(session);
        else if (DEFERRED.includes(verb)) actLater(session, verb);
        else await take(session, verb);
    } catch (problem) {
        refused(problem, verb, session);
    }
}

/** Sends an action for the session's version as shown; returns the new state, if visible. */
async function carryOut({ id, version }, verb, fields) {
    await afterReplies(id);
    const { data, index } = await post(`/sessions/${id}/${verb}`, { version, ...fields });
    if (data?.id && maySee(data)) absorbSession(data, index);
    else if (data?.id) forgetSession(data.id);
    refreshBlockers();
    return data;
}

function refused(problem, verb, session) {
    const { code, body } = problem;
    // A session that has gone to a colleague may no longer be visible.
    if (!['version_conflict', 'owned', 'not_found'].includes(code)) {
        alertOf(problem, t(`action.failed.${verb}`));
        return;
    }
    const agent = body.owner?.name ?? body.owner;
    inform(t(`action.failed.${verb}`), {
        detail: agent ? t('action.ownedBy', { agent }) : t('action.changed'),
    });
    loadTalk(session.id);
}

/** Shows a session, ready for a reply. */
function show(area, id) {
    location.hash = `#/${area}/${id}`;
    dispatchEvent(new CustomEvent('compose'));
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
    await carryOut(session, verb);
    if (state.route === route) show('mine', session.id);
    if (verb !== 'reopen') tell(t('action.taken', { name }));
}

async function transfer(session, title) {
    const { openTransfer } = await import('./conversation/transfer.js');
    if (document.querySelector('dialog[open]')) return;
    openTransfer(session, title, async (fields) => {
        try {
            await carryOut(session, 'transfer', fields);
            return true;
        } catch (problem) {
            if (problem.code !== 'version_conflict') throw problem;
            refused(problem, 'transfer', session);
            return false;
        }
    });
}

/** Notes the session's place in the list; returns a function that opens the next one to work on. */
function moveOnFrom(session) {
    const { route } = state;
    const ids = LISTS.includes(route.area) ? listed(route.area).map(({ id }) => id) : [];
    const at = ids.indexOf(session.id);
    return () => {
        if (at < 0 || state.route.id !== session.id || state.route.area !== route.area) return;
        const open = new Set(listed(route.area)
            .filter((each) => each.state !== 'completed' && !deferred(each.id))
            .map(({ id }) => id));
        const next = longestWait(route.area, session.id)
            ?? [...ids.slice(at + 1), ...ids.slice(0, at).reverse(), ...open]
                .find((id) => id !== session.id && open.has(id));
        if (next) show(route.area, next);
    };
}

const offerUndo = (title, run) => tell(title, { action: { name: t('common.undo'), run } });

async function snooze(session) {
    const { openSnooze } = await queued(() => import('./conversation/snooze.js'))
        .catch(alertNotLoaded) ?? {};
    if (!openSnooze || document.querySelector('dialog[open]')) return;
    const { name } = session.customer;
    openSnooze(session, async (until) => {
        const moveOn = moveOnFrom(session);
        const snoozed = await carryOut(session, 'snooze', { until }).catch((problem) => {
            if (problem.code !== 'version_conflict') throw problem;
            refused(problem, 'snooze', session);
        });
        if (!snoozed) return;
        const undo = () => wake(snoozed).catch((problem) => refused(problem, 'wake', session));
        // A message that arrived while the dialog was open has not been read.
        if (hasWrittenSince(session, snoozed)) {
            inform(t('action.failed.snooze'), { detail: t('action.newMessage', { name }) });
            return undo();
        }
        moveOn();
        offerUndo(t('action.snoozed', { name, time: dayAndTime(until) }), undo);
    });
}

async function wake(session) {
    const { route } = state;
    await carryOut(session, 'wake').catch((problem) => {
        // It has woken by itself.
        if (problem.code !== 'wrong_state') throw problem;
    });
    if (isMine(session) && state.route === route) show('mine', session.id);
}

/** Completes the agent's own session at once, because reopening restores it. */
async function complete(session) {
    const moveOn = moveOnFrom(session);
    const completed = await carryOut(session, 'complete') ?? session;
    moveOn();
    offerUndo(t('action.completed', { name: session.customer.name }), async () => {
        try {
            if (!isMine(latest(session.id) ?? completed)) await carryOut(completed, 'reopen');
            show('mine', session.id);
        } catch (problem) {
            const isLate = ['version_conflict', 'wrong_state', 'not_found'].includes(problem.code);
            if (isLate) inform(t('action.tooLate'), { detail: t('action.tooLate.reopened') });
            else alertOf(problem, t('action.failed.reopen'));
        }
    });
}

/**
 * Unassigns a session, returns it to the bot, or completes somebody else's. No request could undo
 * these.
 */
function actLater(session, verb) {
    const { id, version, customer: { name } } = session;
    const { area } = state.route;
    const moveOn = moveOnFrom(session);
    // New messages do not change the version, and neither an agent nor the bot would answer them.
    const isObsolete = () => verb !== 'give-back'
        && hasWrittenSince(session, latest(id) ?? session);
    let isKept = false;
    const undo = () => {
        isKept ||= deferred(id)?.undo === undo && Boolean(cancel(id));
        if (isKept || isObsolete()) show(area, id);
        else inform(t('action.tooLate'), { detail: t(`action.tooLate.${verb}`) });
    };
    const send = async () => {
        if (isObsolete()) {
            inform(t(`action.failed.${verb}`), { detail: t('action.newMessage', { name }) });
            return;
        }
        await carryOut(session, verb).catch((problem) => {
            isKept = true;
            refused(problem, verb, session);
        });
    };
    defer(id, { verb, version, send, undo, isObsolete });
    moveOn();
    offerUndo(t(`action.deferred.${verb}`, { name }), undo);
}
