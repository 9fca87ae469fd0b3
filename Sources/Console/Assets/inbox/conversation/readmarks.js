// Marks a Business chat as read in its owner's Telegram once the session's agent has seen it.

import { post } from '../../lib/api.js';
import { isMine, isUnanswered, isWritable, newsOf, talk } from '../../state/store.js';

/** Reports a session whose end is on the screen, once for each new message. */
export function markRead(each) {
    const one = talk(each.id);
    const hasNews = each.lastMessage?.from === 'customer' || isUnanswered(each);
    if (!hasNews || !isMine(each) || !isWritable() || one.markedRead === newsOf(each)) return;
    one.markedRead = newsOf(each);
    // Nothing depends on it, and the next message is reported again.
    post(`/sessions/${each.id}/read`).catch(() => {});
}
