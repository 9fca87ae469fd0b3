// Session actions that the API cannot reverse. They are sent after a delay, so that Undo works.

import { post } from '../lib/api.js';
import { credentials, nodeURL } from '../lib/node.js';
import { changed, isWritable, state, watch } from './store.js';
import { alertsAbout } from './alerts.js';
import { isSending } from './unsent.js';

/** How long an action can be undone, in milliseconds. The toast with Undo stays as long. */
const DELAY = 6_000;

/** The actions that can be delayed. */
export const DEFERRED = ['give-back', 'complete', 'return-to-bot'];

/** The actions that are not sent yet, by session ID. */
const waiting = new Map();
/** The requests in flight. */
const running = new Set();

/** The action that waits for a session: { verb, undo }, or undefined. */
export const deferred = (id) => waiting.get(id);

/**
 * Delays `action`: { verb, version, seen, send, undo, isObsolete }. `send` makes the request and
 * reports its own errors. It is replaced by a bare request if the page closes first.
 */
export function defer(id, action) {
    const timer = setTimeout(() => run(id), DELAY);
    waiting.set(id, { ...action, timer, agent: state.me.agent.id });
    changed();
}

/** Removes a session's waiting action and returns it, unless its agent has been signed out. */
export function cancel(id) {
    const action = waiting.get(id);
    if (!action) return null;
    clearTimeout(action.timer);
    waiting.delete(id);
    changed();
    return action.agent === state.me?.agent.id ? action : null;
}

function run(id) {
    const request = cancel(id)?.send().finally(() => running.delete(request));
    if (request) running.add(request);
}

/** Sends all waiting actions now, and waits for the responses. */
export async function flushDeferred() {
    for (const id of [...waiting.keys()]) run(id);
    await Promise.all(running);
}

/** Whether an action may outlive the page. A reply or file that it waits for would be lost. */
const mayOutlive = (id, action) => !action.isObsolete() && !isSending(id);

/** The waiting actions, for a page that moves to another node. */
export const unsentActions = () => [...waiting].filter(([id, action]) => mayOutlive(id, action))
    .map(([id, { verb, version, seen }]) => ({ id, verb, version, seen }));

/** Sends the result of `unsentActions` as soon as this node accepts changes. */
export function resumeActions(actions) {
    const known = actions.filter(({ verb }) => DEFERRED.includes(verb));
    const unwatch = watch(() => {
        if (!isWritable()) return;
        unwatch();
        for (const { id, verb, version, seen } of known) {
            const alert = alertsAbout(id);
            // A conflict means that the previous node applied it, or that the session moved on.
            post(`/sessions/${encodeURIComponent(id)}/${verb}`, { version, seen })
                .catch((problem) => [404, 409].includes(problem.status) || alert(problem));
        }
    });
}

/** Sends all waiting actions in requests that outlive the page. */
function flushOnExit() {
    for (const id of [...waiting.keys()]) {
        const action = cancel(id);
        if (!action || !mayOutlive(id, action)) continue;
        // After a failure the session stays as it is, and no page is left to report that.
        fetch(nodeURL(`/api/v1/sessions/${id}/${action.verb}`), {
            method: 'POST', keepalive: true,
            headers: { 'Content-Type': 'application/json', ...credentials() },
            body: JSON.stringify({ version: action.version, seen: action.seen }),
        }).catch(() => {});
    }
}

addEventListener('pagehide', flushOnExit);
// Phones freeze or discard a hidden page without a `pagehide` event.
document.addEventListener('visibilitychange', () => {
    if (document.hidden) flushDeferred();
});
