// Settles a change whose response was lost. A frozen node may still hold the request, so the page
// cancels its idempotency key through the log, or learns that it has taken effect.

import { get, newKey, post, Problem } from '../lib/api.js';
import { markErased, wasErased } from '../lib/erasure.js';
import { t } from '../lib/i18n.js';
import { about, warn } from '../lib/notice.js';
import { shortened } from '../lib/text.js';
import { isErased, state, workOn } from './store.js';
import { customerName } from './alerts.js';
import { confirmUpload, removeNote } from './composer/changes.js';

const STORED = 'unsettled';
// Times are in milliseconds.
const RETRY_PAUSE = 500;
/** How long a sender waits for the outcome. After that, a notice reports it. */
const PATIENCE = 10_000;
const QUOTED_LENGTH = 80;

/** The changes whose outcome is not known yet: { key, name, session, kind, text }. */
const unsettled = new Set();
const cancelledKeys = new Set();

const pause = (time) => new Promise((done) => { setTimeout(done, time); });

/** Cancels a request. Returns { isCancelled, id }. */
export const cancelRequest = async (key) => (await post('/me/requests/cancel', { key })).data;

/** Repeats the cancellation until a node answers, or the agent is signed out. */
async function settle(change) {
    const agent = state.me?.agent.id;
    let outcome = null;
    unsettled.add(change);
    while (agent && state.me?.agent.id === agent) {
        try {
            outcome = await cancelRequest(change.key);
            break;
        } catch ({ status }) {
            if (status > 0 && status < 500 && status !== 429) break;
            await pause(RETRY_PAUSE);
        }
    }
    unsettled.delete(change);
    if (outcome?.isCancelled) cancelledKeys.add(change.key);
    return outcome;
}

/**
 * Makes a change with `request(key)` and returns its result. If the response is lost, this returns
 * { id } for a change that took effect, and otherwise throws a problem. Unless that `isUncertain`,
 * the change will never take effect. `signal` is the one with which the agent aborts the request.
 */
export async function conclusively({ key = newKey(), signal, ...facts }, request) {
    if (signal?.aborted) throw new Problem(0, { code: 'cancelled' });
    const change = { key, session: state.route.id, name: customerName(facts.session), ...facts };
    // A sender repeats its key after an uncertain result, which may have been cancelled since.
    while (cancelledKeys.has(change.key)) change.key += '+';
    unsettled.add(change);
    try {
        return await request(change.key);
    } catch (problem) {
        if (!problem.isUncertain) throw problem;
    } finally {
        unsettled.delete(change);
    }
    const settling = settle(change);
    const outcome = await Promise.race([settling, pause(PATIENCE)]);
    if (outcome === undefined) settling.then((late) => late && report(change, late));
    if (!outcome) throw new Problem(0, { code: 'mayArrive' });
    if (outcome.isCancelled) {
        throw new Problem(0, { code: signal?.aborted ? 'cancelled' : 'notArrived' });
    }
    return { id: outcome.id };
}

/** Reports an outcome that no sender waits for. Text that was sent is no longer a draft. */
function report({ key, name, session, kind, text = '' }, outcome) {
    const say = (title) => warn(about(name, title), shortened(text, QUOTED_LENGTH), session);
    if (!outcome) return say(t(`outcome.mayArrive.${kind}`));
    if (outcome.isCancelled) return say(t(`outcome.notSent.${kind}`));
    if (kind === 'note') workOn(session).apply(removeNote, key);
    else if (kind === 'file') workOn(session).apply(confirmUpload, key, text);
    return say(t(`outcome.sent.${kind}`));
}

/** Hands the unsettled changes over to the page that replaces this one. */
export function takeUnsettled() {
    const changes = [...unsettled].filter(({ session }) => !wasErased(session));
    unsettled.clear();
    return changes;
}

/** No event reports an erasure from before this page was loaded. */
async function checkErasure(id) {
    const answer = await get(`/sessions/${id}`).catch(() => null);
    if (answer && isErased(answer.data)) markErased(id);
}

/** Settles the changes of the previous page: those from another node, and those before a reload. */
export function resumeUnsettled(carried = []) {
    const stored = JSON.parse(sessionStorage.getItem(STORED)) ?? {};
    sessionStorage.removeItem(STORED);
    const own = stored.agent === state.me.agent.id ? stored.changes : [];
    for (const change of [...carried, ...own]) {
        Promise.all([settle(change), change.session && checkErasure(change.session)])
            .then(([outcome]) => state.me && report(change, outcome));
    }
}

// Not in localStorage: a second tab must not cancel what this one is still sending.
addEventListener('pagehide', () => {
    if (!unsettled.size || !state.me) return;
    const stored = { agent: state.me.agent.id, changes: takeUnsettled() };
    sessionStorage.setItem(STORED, JSON.stringify(stored));
});
