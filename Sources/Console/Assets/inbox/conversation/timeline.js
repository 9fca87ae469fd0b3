// The rows of a conversation: its history in order, day dividers, and replies that are being sent.

import { h, set } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { clock, day } from '../../lib/format.js';
import { withHiding } from './hiding.js';
import { renderItem } from './kinds.js';
import { canDelete, canSend, isBeforeUpgrade } from './obstacles.js';
import { withMenuPaths } from './menupath.js';
import { revisionsOf, wordsNow } from './messages.js';
import { queued } from '../../lib/modules.js';
import { alertNotLoaded, explain } from '../../lib/notice.js';
import { brokenRow, guarded } from '../../lib/placeholder.js';
import { albumsOf, isAnswerable, quoter } from './quotes.js';
import { choicesFor } from './delivery.js';
import { discard, sendAgain, takeBack } from './sending.js';
import {
    changed, isWritable, itemsOf, session, state, unsentIn, workOn,
} from '../../state/store.js';
import { loadTranslation, translation } from '../translation/feature.js';
import { beginAction, compose } from '../../state/focus.js';

/** Messages of one side within this time are drawn as one group. */
const GROUP = 4 * 60_000;

/** The module for the bot's messages. Until it is loaded, they are plain bubbles. */
let bot = null;
let botLoading = null;
/** That module also draws the buttons of automatic messages, and a Mini App's data. */
const needsBotModule = (item) => item?.bot || item?.buttons
    || item?.messageKind === 'web_app_data';

/** Loads that module, which only projects with a bot need. */
export function loadBotMessages() {
    botLoading ??= queued(() => import('./botmessages.js')).then((loaded) => {
        bot = loaded;
        changed();
    }, alertNotLoaded);
}

/** A history's items, with each translation in the item that it translates. */
function translatedItems(one) {
    const all = itemsOf(one);
    if (all.some((item) => item.translation || item.original)) loadTranslation();
    const items = all.filter((item) => item.kind !== 'translation');
    return translation?.withTranslations(one, items) ?? items;
}

const timeOf = (item) => new Date(item.writtenAt ?? item.at);

/**
 * The rows of a conversation, keyed by ordinal; `names` are what else the rows show. A divider
 * stands above the item with the ordinal `unread`.
 */
export function timelineRows(one, names, unread = null) {
    const rows = [];
    let lastDay = null;
    let before = null;
    // If one of these steps fails, the items are shown without what it adds.
    const history = withHiding(one, guarded(() => translatedItems(one), () => itemsOf(one)));
    const revisions = revisionsOf(history);
    if (history.some(needsBotModule)) loadBotMessages();
    const items = guarded(
        () => withMenuPaths(bot?.withBotMessages(history, revisions) ?? history), () => history);
    const albums = albumsOf(items, revisions);
    const quoted = quoter(history);
    const allowed = [canSend(session(one.id)), canDelete(session(one.id))];

    function addRows(item) {
        if (item.replyTarget?.met) return; // Only reports show the targets that were met.
        const parts = albums.get(item.ordinal);
        if (parts === null) return; // It is in the bubble of its album's first part.
        const today = day(item.at);
        if (today !== lastDay) {
            rows.push({ key: `day ${today}`, stamp: today, today });
            before = null;
        }
        lastDay = today;
        if ((parts ?? [item]).some((each) => each.ordinal === unread)) {
            rows.push({ key: 'unread', stamp: '', isFirstUnread: true });
            before = null;
        }
        const isMessage = item.kind === 'message';
        const isAnswered = isMessage && isAnswerable(item, one.id);
        const quote = quoted(item);
        const isNext = isMessage && before && before.from === item.from
            && before.agent?.id === item.agent?.id && !before.broadcast && !item.broadcast
            && before.author?.id === item.author?.id && before.staff?.role === item.staff?.role
            && before.notice?.agent.id === item.notice?.agent.id
            && before.author?.signature === item.author?.signature
            && Math.abs(timeOf(item) - timeOf(before)) < GROUP;
        const isShown = isWritable();
        // A message may open the session and bring the router's decision with it.
        if (isMessage && item.opening) {
            const opening = { ...item, kind: item.opening, decision: null, writtenAt: null };
            rows.push({ key: `opening ${item.ordinal}`, item: opening, stamp: item.at });
        }
        const revision = isMessage ? revisions.get(item.ordinal) : null;
        rows.push({
            key: `item ${item.ordinal}`, item, isNext, id: one.id, revision,
            isHidden: Boolean(item.hiddenBy), quote,
            parts: parts?.map((each) => ({
                item: each, isHidden: Boolean(each.hiddenBy),
                revision: revisions.get(each.ordinal),
            })),
            stamp: JSON.stringify([
                item, isNext, names, (item.outbox || isAnswered) && isShown, isAnswered, quote,
                revision, parts, Boolean(needsBotModule(item) && bot),
                Boolean((item.original || revision) && translation), choicesFor(item, one.id),
                parts?.map((each) => revisions.get(each.ordinal)), item.outbox && allowed,
                isBeforeUpgrade(item, session(one.id)),
            ]),
        });
        before = isMessage && !item.unsupported ? item : null;
        if (isMessage && item.decision) {
            const given = { ...item, kind: 'assigned', writtenAt: null };
            rows.push({
                key: `given ${item.ordinal}`, item: given, stamp: JSON.stringify([given, names]),
            });
            before = null;
        }
    }

    for (const item of items) {
        guarded(() => addRows(item), () => rows.push(brokenRow(`broken ${item.ordinal}`)));
    }
    for (const each of one.id === state.route.id ? unsentIn(one.id).replies : []) {
        rows.push({
            key: each.key, pending: each, id: one.id,
            stamp: `${each.state} ${each.isCancelling} ${isWritable()} ${Boolean(translation)}`,
        });
    }
    return rows;
}

/** The element of a row. */
export function timelineRow(row) {
    if (row.today) return h('li.day', h('span', row.today));
    if (row.divider) return h('li.day.divider', h('span', row.divider));
    if (row.isFirstUnread) return h('li.first-unread', t('talk.firstUnread'));
    const render = (needsBotModule(row.item) && bot?.renderBotItem) || renderItem;
    // A tap focuses the row, which shows its buttons.
    const place = { 'data-row': row.key, tabindex: '-1' };
    return set(row.pending ? pendingBubble(row) : render(row), place);
}

function pendingBubble({ pending, id }) {
    const words = pending.state === 'refused'
        ? pending.problem && explain(pending.problem) : t(`delivery.pending.${pending.state}`);
    const isOver = pending.state === 'lost' || pending.state === 'refused';
    const isUnsent = isOver || pending.state === 'waiting';
    const work = workOn(id);
    // A reply that may still arrive can only be given up through the log.
    const isLocked = pending.isCancelling || (pending.isInDoubt && !isWritable());
    const edit = async () => {
        const action = beginAction();
        if (await takeBack(work, pending) && action.isPrompt()) compose('reply');
    };
    return h(`li.message.ours.pending.${pending.state}`,
        h('div.bubble',
            wordsNow(pending),
            h('span.when', h('time', { datetime: pending.at }, clock(pending.at)))),
        h('p.aftermath', { role: isOver ? 'alert' : null }, words, ' ',
            isOver && h('button.quiet', {
                type: 'button', disabled: isLocked || !isWritable(),
                onclick: () => sendAgain(work, pending),
            }, t('delivery.resend')), ' ',
            isUnsent && h('button.quiet', {
                type: 'button', disabled: isLocked, onclick: edit,
            }, t('common.edit')), ' ',
            isUnsent && h('button.quiet', {
                type: 'button', disabled: isLocked, onclick: () => discard(work, pending),
            }, t('delivery.discard'))));
}
