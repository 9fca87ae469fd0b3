// The bot's messages in a conversation: their buttons, edits, deletions and refusals.

import { h, icon, loadStyles } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { bubble, messageContent } from './bubble.js';
import { eventLine } from './events.js';
import { link } from '../../lib/richtext/format.js';
import { readableData } from './miniapp.js';
import { quoteOf } from './quotes.js';

await Promise.all([loadTexts('bot'), loadStyles('/assets/inbox/conversation/botmessages.css')]);

/**
 * A history as it is shown. An edit that directly follows its message replaces it, because below
 * feature level 5 each edit of a streamed answer is an item. A later edit, such as the next page of
 * a menu, keeps its place in the dialogue. A deletion marks its message in `revisions`, and a press
 * gets its button's label.
 */
export function withBotMessages(items, revisions) {
    const shown = [];
    /** The shown versions of each message, by its Telegram ID. */
    const versions = new Map();
    /** The latest label of each callback data. */
    const labels = new Map();

    function add(item) {
        const { messageId, action, buttons } = item.bot;
        const earlier = versions.get(messageId) ?? [];
        const isLast = earlier.length > 0 && earlier.at(-1) === shown.at(-1);
        for (const { text, data } of buttons.flat()) if (data) labels.set(data, text);
        if (action === 'deleted') {
            for (const { ordinal } of earlier) revisions.set(ordinal, { isDeleted: true });
            // A message further up would change unnoticed.
            if (!isLast) shown.push({ ...item, ofNumber: messageId });
            return;
        }
        const isReplacing = action === 'edited' && isLast;
        if (isReplacing) earlier.pop();
        shown.push(isReplacing ? replacing(shown.pop(), item)
            : { ...item, kind: 'message', isUpdate: action === 'edited' });
        // An erasure removes the ID.
        if (messageId) versions.set(messageId, [...earlier, shown.at(-1)]);
    }

    for (const item of items) {
        const label = item.kind === 'callback' && labels.get(item.text);
        if (item.bot && item.kind !== 'refused') add(item);
        else if (item.messageKind === 'web_app_data' && item.text) {
            shown.push({ ...item, text: readableData(item.text) });
        } else shown.push(label ? { ...item, text: label } : item);
    }
    return shown;
}

/** An edit in the place of the version before it. Links to either ordinal lead to it. */
function replacing(before, edit) {
    const { at, isUpdate, ordinal, ordinals = [ordinal] } = before;
    return {
        ...edit, kind: 'message', at, isUpdate, changed: true,
        ordinals: [...ordinals, edit.ordinal],
    };
}

/** The element of an item of the bot, a Mini App's data or an automatic message with buttons. */
export function renderBotItem(row) {
    const { item, quote, id, revision } = row;
    if (item.bot?.action === 'deleted') {
        return eventLine(row, 'close', t('bot.deleted'), quoteOf(quote, id, t('message.original')));
    }
    if (item.kind === 'refused') return refusal(row);
    const buttons = revision?.isDeleted ? [] : (item.bot ?? item).buttons ?? [];
    const note = item.isUpdate && h('p.origin', t('bot.edited'));
    const node = bubble(row, [note, messageContent(row)]);
    if (buttons.length) node.querySelector('.bubble').after(buttonList(buttons));
    return node;
}

/** A message that the customer did not get. It is no bubble, so that it does not look sent. */
function refusal(row) {
    const { buttons, lastRefusal } = row.item.bot;
    return eventLine(row, 'warn', t('event.kind.refused'), [
        h('div.change', messageContent(row), buttons.length > 0 && buttonList(buttons)),
        lastRefusal && h('p', t('bot.lastRefusal')),
    ]);
}

function buttonList(buttons) {
    return h('ul.bot-buttons', { 'aria-label': t('bot.buttons') },
        buttons.map((line) => h('li', line.map(button))));
}

/** Only the customer can press a button. One with a web address is a link that names its host. */
function button({ text, url = '' }) {
    const label = h('bdi', text);
    const host = /^https?:/i.test(url) && URL.canParse(url) && new URL(url).host;
    return host ? link(url, [label, h('small', icon('link'), host)]) : h('span', label);
}
