// Customers' messages that stay hidden until the agent reveals them: those that a moderation rule
// holds back, and those that the bot program or a side of a Business chat has deleted.

import { h } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { changed, itemsOf, session, state } from '../../state/store.js';

/** The revealed ordinals of each history, which is a conversation or an earlier session. */
const revealed = new WeakMap();

/** The ordinals of a history's hidden items that the agent has opened. */
export function revealedIn(history) {
    if (!revealed.has(history)) revealed.set(history, new Set());
    return revealed.get(history);
}

/** In a Business chat, either side can delete any message. Telegram reports it only there. */
const isBusiness = () => session(state.route.id)?.customer.kind === 'business';

function deletedNumbers({ kind, numbers, bot }) {
    if (kind === 'messagesDeleted') return numbers ?? [];
    return bot?.action === 'deleted' ? [bot.messageId] : [];
}

/**
 * When each Telegram ID was last deleted. The API marks deleted messages when they are loaded, and
 * this covers those that were on the page already, also in an earlier session.
 */
function deletionTimes(history) {
    const open = state.talks.get(state.route.id);
    const histories = open?.earlier?.includes(history) ? [...open.earlier, open] : [history];
    return new Map(histories.flatMap(itemsOf)
        .flatMap((item) => deletedNumbers(item).map((number) => [number, item.at])));
}

function isDeleted(item, times) {
    if (item.deleted) return true;
    if (item.kind === 'edited') return Boolean(item.ofNumber) && times.has(item.ofNumber);
    // A program can delete an ID before any message has it.
    return (item.from === 'customer' || isBusiness()) && Boolean(item.number)
        && times.get(item.number) >= item.at;
}

/** Why each hidden item of a history is hidden, by ordinal: 'rule' or 'deletion'. */
export function hiddenIn(history, times = deletionTimes(history)) {
    const causes = new Map();
    // A rule's mark arrives after its message, but the session's preview before it.
    const preview = session(history.id)?.lastMessage;
    const newest = itemsOf(history).at(-1);
    if (preview?.kind === 'withheld' && newest?.from === 'customer' && newest.at === preview.at) {
        causes.set(newest.ordinal, 'rule');
    }
    for (const item of itemsOf(history)) {
        if (isDeleted(item, times)) causes.set(item.ordinal, 'deletion');
        if (item.moderation?.action !== 'confirm' || item.agent) continue;
        const before = String(Number(item.ordinal) - 1);
        if (!causes.has(before)) causes.set(before, 'rule');
    }
    return causes;
}

/**
 * A history's items. A hidden one has `hiddenBy` and the function `revealed`, and none quotes a
 * deleted message.
 */
export function withHiding(history, items) {
    const times = deletionTimes(history);
    const causes = hiddenIn(history, times);
    return items.map((item) => {
        const shown = (item.quote || item.repliedText) && times.get(item.replyToNumber) >= item.at
            ? { ...item, quote: undefined, repliedText: undefined } : item;
        const hiddenBy = causes.get(item.ordinal);
        return hiddenBy ? { ...shown, hiddenBy, revealed: () => revealedIn(history) } : shown;
    });
}

/** What a quotation shows instead of a hidden message. */
export function hiddenQuote(cause) {
    if (cause !== 'deletion') return t('message.hiddenQuote');
    return t(isBusiness() ? 'message.deletedInTelegramQuote' : 'message.deletedByBotQuote');
}

/** A hidden item's content behind its label. It stays open when its row is drawn again. */
export function concealed(item, content) {
    const opened = item.revealed();
    const ontoggle = ({ target: { open } }) => {
        if (open === opened.has(item.ordinal)) return;
        if (open) opened.add(item.ordinal);
        else opened.delete(item.ordinal);
        changed();
    };
    const deleted = isBusiness() ? 'message.deletedInTelegram' : 'message.deletedByBot';
    const label = t(item.hiddenBy === 'deletion' ? deleted : 'message.hidden');
    return h('details', { open: opened.has(item.ordinal), ontoggle }, h('summary', label), content);
}
