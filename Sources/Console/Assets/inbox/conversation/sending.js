// Sends a reply, with the confirmation that a moderation rule may require, and sends again or
// discards one that failed.

import { call, newKey } from '../../lib/api.js';
import { ask } from '../../lib/dialog.js';
import { t } from '../../lib/i18n.js';
import { withCodeOf } from '../../lib/richtext/entities.js';
import { ruleName } from '../../lib/words.js';
import { loadTalk, settle } from '../../state/load.js';
import { about, warn } from '../../lib/notice.js';
import { cancelRequest, conclusively } from '../../state/outcome.js';
import { itemsOf, session, state, talk } from '../../state/store.js';
import { afterReplies, trackRequest, whenWritable } from '../../state/unsent.js';
import { alertsAbout, customerName } from '../../state/alerts.js';
import { beginAction } from '../../state/focus.js';
import {
    addReply, countEdit, discardReply, removeReply, restoreReply, updateReply,
} from '../../state/composer/changes.js';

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
    const action = beginAction();
    return async (problem) => {
        if (problem?.code !== 'confirm_text') return false;
        problem.wasAsked = id === state.route.id && action.isAwaited();
        return problem.wasAsked
            && ask(t('composer.rule.title'), ruleWarning(problem), t('composer.rule.send'));
    };
}

/**
 * Shows a reply at once, and posts it as soon as there is a connection. Returns { key, problem }.
 * A reply that may have arrived is posted again under its old key, so that it arrives once.
 */
async function reply(work, body, oldKey) {
    const [{ id }, key] = [work, oldKey ?? newKey()];
    const one = talk(id);
    const earlier = afterReplies(id);
    work.apply(addReply, {
        ...body, key, state: 'waiting', isInDoubt: Boolean(oldKey),
        at: new Date().toISOString(), after: Number(itemsOf(one).at(-1)?.ordinal ?? -1),
    });
    try {
        if (one.reopening) await one.reopening;
        // A reply claims a waiting session only in the version that the agent saw.
        const etag = session(id)?.version;
        await earlier;
        await whenWritable();
        // It was discarded or erased while it waited.
        if (!work.state.replies.some((each) => each.key === key)) return { key };
        work.apply(updateReply, key, { state: 'posting' });
        const { outbox } = (await call('POST', `/sessions/${id}/reply`, body, { etag, key })).data;
        if (itemsOf(one).some((item) => item.outbox === outbox)) work.apply(removeReply, key);
        else work.apply(updateReply, key, { state: 'accepted', outbox });
        return { key };
    } catch (problem) {
        const pending = work.state.replies.find((each) => each.key === key);
        // The agent has taken it back, and `cancel` reports the outcome.
        if (pending?.isCancelling || (!pending && !work.state.isErased)) {
            work.apply(updateReply, key, { state: 'unknown', isInDoubt: true });
            return { key };
        }
        work.apply(updateReply, key, problem.isUncertain
            ? { state: 'unknown', problem, isInDoubt: true } : { state: 'refused', problem });
        if (problem.isUncertain && state.link === 'live') settle(one);
        return { key, problem };
    }
}

/** Sends a reply; returns the { key, problem } of its last attempt. */
export async function answer(work, body, oldKey) {
    const isSureOf = prepareQuestion(work.id);
    const first = await reply(work, body, oldKey);
    if (!await isSureOf(first.problem)) return first;
    work.apply(removeReply, first.key);
    return reply(work, { ...body, confirm: true });
}

/** Edits a session's message or note at an API path, or without a body deletes it. */
export const revise = (id, path, body) => new Promise((resolve) => {
    trackRequest(id, 'edit', (signal) => {
        const result = conclusively({ kind: body ? 'edit' : 'deletion', text: body?.text, signal },
            (key) => call(body ? 'PUT' : 'DELETE', path, body, { key, signal }));
        resolve(result);
        return result.then(() => true, () => false);
    });
});

/** Removes a failed reply. True if it was not sent, and the agent may write it again. */
export async function discard(work, pending) {
    // A waiting reply can leave between the press and the release of its button.
    if (pending.state === 'waiting' && !work.state.replies.includes(pending)) return false;
    const isGivenUp = !pending.isInDoubt || await cancel(work, pending);
    if (isGivenUp) work.apply(discardReply, pending.key);
    return isGivenUp;
}

/** Returns an unsent reply to the composer. Resolves to whether it did. */
export async function takeBack(work, pending) {
    work.apply(countEdit);
    if (!await discard(work, pending)) return false;
    const sent = { text: pending.text, entities: pending.entities ?? [] };
    const reply = pending.original ? withCodeOf(sent, pending.original.text) : sent;
    work.apply(restoreReply, { reply });
    return true;
}

/** Takes back the replies that are on their way, the last one first so that none overtakes. */
export function takeBackAll(work) {
    for (const each of [...work.state.replies].reverse()) {
        if (each.state === 'waiting') takeBack(work, each);
        else if (each.state === 'posting') takeBack(work, { ...each, isInDoubt: true });
    }
}

/** Sends a failed reply again, under a new key only if the old one can no longer take effect. */
export async function sendAgain(work, pending) {
    const { text, entities, original, replyTo, confirm, problem } = pending;
    let key = pending.isInDoubt ? pending.key : undefined;
    // The cluster may remember a rejection under the old key.
    if (key && pending.state === 'refused' && problem.status < 500) {
        const outcome = await cancel(work, pending);
        if (outcome === 'sent' || outcome === 'failed') return;
        if (outcome === 'cancelled' || problem.status !== 429) key = undefined;
    }
    work.apply(removeReply, pending.key);
    const alert = alertsAbout(work.id);
    const next = (await answer(work, { text, entities, original, replyTo, confirm }, key)).problem;
    // In the open conversation, the reply's bubble shows the problem.
    if (next && work.id !== state.route.id) {
        alert(next, next.isUncertain ? null : t('composer.notSent'));
    }
}

/** Cancels a reply that a node may still hold. Resolves to whether it was cancelled. */
async function cancel(work, pending) {
    const [name, alert] = [customerName(work.id), alertsAbout(work.id)];
    work.apply(updateReply, pending.key, { isCancelling: true });
    try {
        const outcome = await cancelRequest(pending.key);
        if (outcome.isCancelled) return true;
        work.apply(removeReply, pending.key);
        loadTalk(work.id);
        warn(about(name, t('delivery.alreadySent.title')), t('delivery.alreadySent.text'), work.id);
        return false;
    } catch (problem) {
        alert(problem, t('delivery.notCancelled'));
        return false;
    } finally {
        work.apply(updateReply, pending.key, { isCancelling: false });
    }
}
