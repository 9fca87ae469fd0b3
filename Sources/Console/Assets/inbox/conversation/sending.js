// Sends a reply, with the confirmation that a moderation rule may require, and sends again or
// discards one that failed.

import { call, newKey } from '../../lib/api.js';
import { ask } from '../../lib/dialog.js';
import { t } from '../../lib/i18n.js';
import { noteMovingOn } from '../latedialog.js';
import { ruleName } from '../../lib/words.js';
import { loadTalk, settle } from '../../state/load.js';
import { about, warn } from '../../lib/notice.js';
import { cancelRequest, conclusively } from '../../state/outcome.js';
import { changed, isErasedSession, itemsOf, session, state, talk } from '../../state/store.js';
import { afterReplies } from '../../state/unsent.js';
import { alertsAbout, customerName } from '../../state/alerts.js';

/** Describes a `confirm_text` problem. */
export function ruleWarning(problem) {
    return t('composer.rule.text', { rule: ruleName(problem.body.moderation?.rule) });
}

/**
 * Call this before sending. It returns a function that asks whether to send a text that matches a
 * moderation rule, and sets the problem's `wasAsked`. An agent who has moved on is not asked,
 * because the question would seem to be about the text that they are typing.
 */
export function prepareQuestion(id) {
    const hasMovedOn = noteMovingOn(id);
    return async (problem) => {
        problem.wasAsked = !hasMovedOn();
        return problem.wasAsked
            && ask(t('composer.rule.title'), ruleWarning(problem), t('composer.rule.send'));
    };
}

/**
 * Shows a reply at once and posts it; `more` is { entities, original, replyTo, confirm }.
 * A reply that may have arrived is posted again under its old `key`, so that it arrives once.
 */
async function reply(id, text, { key: oldKey, ...more } = {}) {
    const key = oldKey ?? newKey();
    const one = talk(id);
    const earlier = afterReplies(id);
    const pending = {
        key, text, state: 'posting', isInDoubt: Boolean(oldKey), ...more,
        at: new Date().toISOString(), after: Number(itemsOf(one).at(-1)?.ordinal ?? -1),
    };
    one.pending.push(pending);
    changed();
    try {
        if (one.reopening) await one.reopening;
        // A reply claims a waiting session only in the version that the agent saw.
        const etag = session(id)?.version;
        await earlier;
        const words = { text, ...more };
        const { data } = await call('POST', `/sessions/${id}/reply`, words, { etag, key });
        pending.outbox = data.outbox;
        pending.state = 'accepted';
        const isShown = itemsOf(one).some((item) => item.outbox === pending.outbox);
        if (isShown) one.pending = one.pending.filter((each) => each !== pending);
    } catch (problem) {
        pending.state = problem.isUncertain ? 'unknown' : 'refused';
        pending.problem = problem;
        pending.isInDoubt ||= problem.isUncertain;
        if (problem.isUncertain && state.link === 'live') settle(one);
    }
    changed();
    return pending.problem ?? null;
}

/** Sends a reply; returns the final problem, or null. */
export async function answer(id, text, more) {
    const isSureOf = prepareQuestion(id);
    const problem = await reply(id, text, more);
    if (problem?.code !== 'confirm_text' || !await isSureOf(problem)) return problem;
    if (isErasedSession(id)) return problem;
    takeOff(id, problem);
    return reply(id, text, { ...more, key: undefined, confirm: true });
}

/** Removes a rejected reply from the conversation. */
export function takeOff(id, problem) {
    const one = talk(id);
    one.pending = one.pending.filter((each) => each.problem !== problem);
    changed();
}

/** Edits the message at an API path, or without a body deletes it. */
export const revise = (path, body) => conclusively(
    { kind: body ? 'edit' : 'deletion', text: body?.text },
    (key) => call(body ? 'PUT' : 'DELETE', path, body, { key }));

function drop(id, pending) {
    const one = talk(id);
    one.pending = one.pending.filter((each) => each !== pending);
    changed();
}

/** Removes a failed reply. True if it was not sent, and the agent may write it again. */
export async function discard(id, pending) {
    const outcome = pending.isInDoubt ? await cancel(id, pending) : 'cancelled';
    const isGivenUp = outcome === 'cancelled' || (outcome === 'unsupported' && await ask(
        t('delivery.mayArrive.title'), t('delivery.mayArrive.text'), t('delivery.mayArrive.verb')));
    if (isGivenUp) drop(id, pending);
    return isGivenUp;
}

/** Sends a failed reply again, under a new key only if the old one can no longer take effect. */
export async function sendAgain(id, pending) {
    const { text, entities, original, replyTo, confirm, problem } = pending;
    let key = pending.isInDoubt ? pending.key : undefined;
    // The cluster may remember a rejection under the old key.
    if (key && pending.state === 'refused' && problem.status < 500) {
        const outcome = await cancel(id, pending);
        if (outcome === 'sent' || outcome === 'failed') return;
        if (outcome === 'cancelled' || problem.status !== 429) key = undefined;
    }
    drop(id, pending);
    const alert = alertsAbout(id);
    const next = await answer(id, text, { entities, original, replyTo, confirm, key });
    // In the open conversation, the reply's bubble shows the problem.
    if (next && id !== state.route.id) {
        alert(next, next.isUncertain ? null : t('composer.notSent'));
    }
}

/** Cancels a reply that a node may still hold: 'cancelled', 'sent', 'unsupported' or 'failed'. */
async function cancel(id, pending) {
    const [name, alert] = [customerName(id), alertsAbout(id)];
    pending.isCancelling = true;
    changed();
    try {
        const outcome = await cancelRequest(pending.key);
        if (!outcome) return 'unsupported';
        if (outcome.isCancelled) return 'cancelled';
        drop(id, pending);
        loadTalk(id);
        warn(about(name, t('delivery.alreadySent.title')), t('delivery.alreadySent.text'));
        return 'sent';
    } catch (problem) {
        alert(problem, t('delivery.notCancelled'));
        return 'failed';
    } finally {
        pending.isCancelling = false;
        changed();
    }
}
