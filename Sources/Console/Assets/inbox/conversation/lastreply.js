// The Up key in an empty composer, which edits the agent's last reply.

import { isWritable, itemsOf, session, state, talk, unsentIn } from '../../state/store.js';
import { changeDialog, revisionsOf } from './messages.js';
import { canSend, isBeforeUpgrade } from './obstacles.js';

/** Handles a keydown. If the last reply cannot be edited now, no earlier one is opened instead. */
export function editLastReply(event, id) {
    const isModified = event.altKey || event.ctrlKey || event.metaKey || event.shiftKey;
    if (event.key !== 'ArrowUp' || isModified || event.repeat || !isWritable()) return;
    const pending = unsentIn(id).replies;
    const items = itemsOf(talk(id));
    const revisions = revisionsOf(items);
    const own = items.filter((item) => item.kind === 'message' && item.from === 'agent'
        && item.agent?.id === state.me.agent.id && !revisions.get(item.ordinal)?.isDeleted);
    // An album's caption is on its first file.
    const album = own.at(-1)?.album;
    const last = album ? own.find((item) => item.album === album) : own.at(-1);
    if (pending.length || !last?.outbox || !['sent', 'queued'].includes(last.delivery)) return;
    const revision = revisions.get(last.ordinal);
    if (revision?.isUnderWay || !canSend(session(id)) || isBeforeUpgrade(last, session(id))) return;
    event.preventDefault();
    changeDialog(last, revision?.shown ?? last, id);
}
