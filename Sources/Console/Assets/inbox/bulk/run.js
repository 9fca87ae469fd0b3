// Sends one request per session, exactly as for a single action, and collects the results.

import { call, newKey } from '../../lib/api.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { explain } from '../../lib/notice.js';
import { absorbSession, state } from '../../state/store.js';
import { afterSending, unsentParts } from '../../state/unsent.js';
import { noCandidateTexts, reasonTexts } from '../../lib/words.js';

await loadTexts('bulk');

/** Enough attempts and milliseconds between them to outlast a leader election. */
const ATTEMPTS = 5;
const PAUSE = 1_000;

const isOutage = (problem) => problem.isUncertain || problem.status === 503;

/**
 * Acts on the sessions in order. `requestOf(session)` returns { verb, body } or { failure }, and
 * `goesOn(count)` is asked before each session. Returns [{ session, failure }]; `failure` is a
 * text, or null after success.
 */
export async function runForEach(sessions, requestOf, goesOn) {
    const results = [];
    let isStopped = false;
    // A file may fail while the sessions before its own are handled.
    const sendFailures = new Map(sessions.map(({ id }) => (
        [id, afterSending(id).catch((problem) => explain(problem))])));
    for (const session of sessions) {
        const unsent = !isStopped && await sendFailures.get(session.id);
        isStopped ||= !goesOn(results.length);
        const request = isStopped ? { failure: t('bulk.failure.stopped') } : requestOf(session);
        const leavesDraft = request.verb !== 'tags' && unsentParts(session.id).drafts.length > 0;
        let failure = unsent || request.failure || (leavesDraft ? t('bulk.failure.draft') : null);
        try {
            if (!failure) await send(session, request);
        } catch (problem) {
            failure = describe(problem);
            isStopped = isOutage(problem);
        }
        results.push({ session, failure });
    }
    return results;
}

/** Every attempt has the same idempotency key, so the action takes effect at most once. */
async function send({ id }, { verb, body }) {
    const key = newKey();
    let uncertain = null;
    for (let attempt = 1; ; attempt++) {
        try {
            const { data, index } = await call('POST', `/sessions/${id}/${verb}`, body, { key });
            if (data && state.me) absorbSession(data, index);
            return;
        } catch (problem) {
            if (problem.isUncertain) uncertain = problem;
            if (!isOutage(problem)) throw problem;
            if (attempt === ATTEMPTS) throw uncertain ?? problem;
        }
        await new Promise((done) => { setTimeout(done, PAUSE); });
    }
}

function describe(problem) {
    const { code, body, field, isUncertain } = problem;
    if (isUncertain) return t('bulk.failure.uncertain');
    if (code === 'version_conflict') return t('bulk.failure.changed');
    if (code === 'customer_wrote') return t('bulk.failure.newMessage');
    if (code === 'wrong_state') return t('bulk.failure.wrongState');
    if (code === 'not_found') return t('bulk.failure.gone');
    if (code === 'forbidden' || code === 'owned') return t('bulk.failure.forbidden');
    if (code === 'no_candidate') {
        return `${t('bulk.failure.noCandidate')} ${noCandidateTexts(problem).join(' / ')}`.trim();
    }
    if (field === 'add' && body.rule === 'reference') return t('bulk.failure.unknownTag');
    if (!body?.reasons) return explain(problem);
    return t('bulk.failure.agent', { reasons: reasonTexts(body.reasons).join(' · ') });
}
