// Tells the server that the agent has opened a session that was assigned to their phone.

import { post } from '../../lib/api.js';
import { changed, isWritable, state } from '../../state/store.js';

/** The pause before a session that is still unopened is reported again, in milliseconds. */
const RETRY = 2000;

const reported = new Set();

/** Reports a displayed session, if it is the agent's own and the page is visible. */
export async function markOpened({ id, owner }) {
    if (owner?.id !== state.me.agent.id || document.hidden || !isWritable()) return;
    if (reported.has(id)) return;
    reported.add(id);
    // After a failure the session stays unopened, so the next draw tries again.
    await post(`/sessions/${id}/opened`, {}).catch(() => {});
    setTimeout(() => {
        reported.delete(id);
        changed();
    }, RETRY);
}
