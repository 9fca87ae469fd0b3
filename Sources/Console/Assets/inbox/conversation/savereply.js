// The button that saves a sent reply as one of the agent's own canned replies.

import { iconButton } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { queued } from '../../lib/modules.js';
import { alertNotLoaded } from '../../lib/notice.js';
import { openWhenLoaded } from '../../state/focus.js';
import { isMe, session, state } from '../../state/store.js';

/** A letter of a script that puts spaces between words. */
const LETTER = String.raw`(?![\p{sc=Han}\p{sc=Hira}\p{sc=Kana}])[\p{L}\p{N}]`;

/**
 * The text with a placeholder for the customer's name, so that it greets the next one correctly.
 * @type {(text: string, each: API.Session | undefined) => string}
 */
function withPlaceholder(text, each) {
    if (!each || each.customer.kind === 'group') return text;
    const { name } = each.customer;
    const names = [name, name.split(' ')[0]].filter((one) => one.length > 1)
        .map((one) => one.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&'));
    const pattern = new RegExp(`(?<!${LETTER})(?:${names.join('|')})(?!${LETTER})`, 'gu');
    return names.length ? text.replace(pattern, '{customer}') : text;
}

/**
 * Null unless the item is the agent's own reply. `shown` is its latest version.
 * @type {(item: API.HistoryItem, shown: API.HistoryItem, id: string) => HTMLElement | null}
 */
export function saveReplyButton(item, shown, id) {
    // A translated reply is saved in the agent's language.
    const text = shown.original?.text ?? shown.text;
    if (!state.me.maxCannedReplies || item.from !== 'agent' || !isMe(item.agent) || !text) {
        return null;
    }
    const save = () => openWhenLoaded(queued(() => import('../../lib/personalreply.js')),
        ({ editPersonalReply }) => (
            editPersonalReply({ text: withPlaceholder(text, session(id)) }, { subject: id })),
    ).catch(alertNotLoaded);
    return iconButton('bolt', t('canned.save'),
        (/** @type {MouseEvent} */ { detail }) => detail > 1 || save(), { class: 'quiet' });
}
