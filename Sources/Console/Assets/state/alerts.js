// Errors that may arrive when the agent has gone on to another customer.

import { alertOf } from '../lib/notice.js';
import { session, state } from './store.js';

/** The name of a session's customer, if the session is known. */
export const customerName = (id = state.route.id) => session(id)?.customer?.name;

/**
 * Returns an `alertOf` that names the customer of a session, by default the open one. Call this
 * before the request: by the time of the response, the session may be hidden. After the agent has
 * signed out, the function shows nothing.
 */
export function alertsAbout(id = state.route.id) {
    const [agent, name] = [state.me?.agent.id, customerName(id)];
    return (problem, what) => {
        if (!state.me || state.me.agent.id !== agent) return;
        alertOf(problem, what, name, id);
    };
}
