// Tells the server that the agent has opened a reminder, or a session assigned to their phone.

import { post } from '../../lib/api.js';
import { activity } from '../../state/activity.js';
import { changed, isWritable, state } from '../../state/store.js';

/** The pause before a session that is still unopened is reported again, in milliseconds. */
const RETRY = 2000;

const reported = new Set();

/** Reports a displayed session, if it is the agent's own and the agent is at the page. */
export async function markOpened({ id, owner }) {
    if (owner?.id !== state.me.agent.id || document.hidden || !isWritable()) return;
    if (reported.has(id)) return;
    // A snooze can end while its session is open on an unattended screen.
    if (!activity.isRecent(Date.now())) return activity.whenTouched(changed);
    reported.add(id);
    // After a failure the session stays unopened, so the next draw tries again.
    await post(`/sessions/${id}/opened`, {}).catch(() => {});
    setTimeout(() => {
        reported.delete(id);
        changed();
    }, RETRY);
}
