// The button that saves a sent reply as one of the agent's own canned replies.

import { iconButton } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { queued } from '../../lib/modules.js';
import { alertNotLoaded } from '../../lib/notice.js';
import { openWhenLoaded } from '../../state/focus.js';
import { isMe, session } from '../../state/store.js';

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
 * A canned reply is plain text, so each link's address follows its label. `adapt` changes the rest.
 * @type {(reply: API.HistoryItem, adapt: (text: string) => string) => string}
 */
function withAddresses({ text = '', entities = [], original }, adapt) {
    const links = entities.filter(({ type }) => type === 'text_link')
        .sort((a, b) => a.offset - b.offset);
    // A translated reply is saved in the agent's language, in which its links have no position.
    if (original) {
        const missing = links.map(({ url = '' }) => url)
            .filter((url) => !original.text.includes(url));
        return [adapt(original.text), ...new Set(missing)].join('\n');
    }
    let [result, from] = ['', 0];
    for (const { offset, length, url } of links) {
        const end = offset + length;
        const goesOn = links.some((next) => next.offset === end && next.url === url);
        if (goesOn || text.slice(offset, end) === url) continue;
        // Telegram would take adjacent characters for a part of the address.
        const gap = /^[.,;:!?]?(\s|$)/.test(text.slice(end)) ? '' : ' ';
        result += `${adapt(text.slice(from, end))}: ${url}${gap}`;
        from = end;
    }
    return result + adapt(text.slice(from));
}

/**
 * Null unless the item is the agent's own reply. `shown` is its latest version.
 * @type {(item: API.HistoryItem, shown: API.HistoryItem, id: string) => HTMLElement | null}
 */
export function saveReplyButton(item, shown, id) {
    if (item.from !== 'agent' || !isMe(item.agent) || !shown.text) return null;
    const text = () => withAddresses(shown, (part) => withPlaceholder(part, session(id)));
    const save = () => openWhenLoaded(queued(() => import('../../lib/personalreply.js')),
        ({ editPersonalReply }) => editPersonalReply({ text: text() }, { subject: id }),
    ).catch(alertNotLoaded);
    return iconButton('bolt', t('canned.save'),
        (/** @type {MouseEvent} */ { detail }) => detail > 1 || save(), { class: 'quiet' });
}
