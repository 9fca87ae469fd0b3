// The renderer of each kind of history item.

import { h } from '../../lib/dom.js';
import { dayAndTime } from '../../lib/format.js';
import { parts, t, textOr } from '../../lib/i18n.js';
import { paragraph } from '../../lib/richtext/format.js';
import { kindName, reachOf, ruleName } from '../../lib/words.js';
import { isConnectedChat, isMe, session, state } from '../../state/store.js';
import { outcomeSentence } from '../outcomes/words.js';
import { authorName } from './authors.js';
import { bubble, messageContent } from './bubble.js';
import { file, origins, words } from './content.js';
import { broadcastLabel, eventLine, nameOf } from './events.js';
import { concealed } from './hiding.js';
import { menuLine, menuSummary } from './menupath.js';
import { inAgentLanguage } from './messages.js';
import { noteTools } from './notetools.js';
import { enclosureOf } from './places.js';
import { quoteOf } from './quotes.js';

/** The text of a timer's move by its reason. With `To` appended, it names the new agent. */
const REROUTED = {
    gone: 'reroutedOffline', away: 'reroutedAway', idle: 'reroutedIdle', overdue: 'reroutedOverdue',
    unopened: 'reroutedUnopened',
};

/**
 * By the API's `kind` or `opening`. A renderer makes an element from a row of `timelineRows`, with
 * `bubble` or `eventLine`.
 */
const RENDERERS = {
    alerted: line('clock', (item) => !item.agent && 'alertedInQueue'),
    assigned,
    autoCompleted: line('check'),
    barred: line('block'),
    blocked: line('warn'),
    bot: line('bot', (item) => item.source && 'botByLink'),
    botEnded: line('check', (item) => item.agent && 'completedBy'),
    broadcast: (row) => eventLine(
        row, 'send', broadcastLabel(row.item),
        row.item.text && paragraph('p.remark.private.text', row.item)),
    callback: line('info'),
    claimed: line('claim'),
    completed: line('check', (item) => item.agent && 'completedBy'),
    deleted: line('close'),
    edited: line('reopen',
        (item) => byAuthor(item, item.location ? 'moved' : 'edited'), newContent),
    flooded: line('info'),
    gaveBack: line('back', (item) => item.to && 'gaveBackTo'),
    handedOver: line('transfer', (item) => !nameOf(item.to) && 'requeued'),
    handover,
    menu: menuLine,
    message,
    messagesDeleted: line('close'),
    moderated: (row) => eventLine(row, 'warn', moderated(row.item)),
    noted: line('info', (item) => isMe(item.agent) && 'notedByYou',
        (row) => [note('p.remark.private')(row), noteTools(row)]),
    opened: line('inbox', (item) => item.source && 'openedByLink'),
    outcome: (row) => eventLine(
        row, 'banknote', outcomeSentence(row.item.outcome, actor(row.item))),
    rating,
    reaction: line('info', (item) => byAuthor(item, 'reaction'),
        ({ quote, id }) => quoteOf(quote, id, t('message.reactionTo'))),
    refused: line('warn', null, note('p.remark')),
    remarked: line('people', (item) => item.mentions && 'remarkedTo',
        (row) => [note('p.remark')(row), noteTools(row)]),
    reopened: line('reopen', (item) => item.agent && 'reopenedBy'),
    replyTarget: line('clock'),
    requeued: line('back', (item) => item.to && 'requeuedTo'),
    rerouted: line('transfer',
        (item) => (REROUTED[item.text] ?? 'rerouted') + (item.to ? 'To' : '')),
    returnedToBot: line('bot', (item) => item.agent && 'returnedToBotBy'),
    revised: line('reopen'),
    snoozed: line('snooze'),
    tagged: (row) => eventLine(row, 'list', tagged(row.item)),
    tookOver: line('person', (item) => item.text && 'tookOverFrom'),
    transferred: line('transfer', (item) => nameOf(item.to) && 'transferredTo'),
    transferredToPool: line('transfer', (item) => nameOf(item.to) && 'transferredToPoolMember'),
    translation: null, // It is shown in the item that it translates.
    unbarred: line('info'),
    unblocked: line('info'),
    unreachable,
    woke: line('bell', (item) => ({ agent: 'wokenBy', customer: 'wokenByCustomer' })[
        item.snooze.wokenBy]),
};

/** The element of a row that has an item. A newer node may send kinds that have no renderer. */
export function renderItem(row) {
    const { kind, text } = row.item;
    if (Object.hasOwn(RENDERERS, kind)) return RENDERERS[kind](row);
    return eventLine(row, 'info', [kindName(kind), text].filter(Boolean).join(': '));
}

/**
 * A renderer of one line with the text `event.kind.<kind>`. `variant(item)` may name another text,
 * and `below(row)` adds content under the line.
 */
function line(mark, variant, below) {
    return (row) => eventLine(
        row, mark, sentence(variant?.(row.item) || row.item.kind, row.item), below?.(row));
}

/** The name of a text, or of its variant that names the author in place of the customer. */
const byAuthor = (item, name) => (item.author || item.staff ? `${name}ByAuthor` : name);

const actor = (item) => nameOf(item.agent) || t('event.someone');

function sentence(name, item, to = nameOf(item.to)) {
    return t(`event.kind.${name}`, {
        agent: actor(item), to, text: item.text, link: item.source, author: authorName(item),
        time: item.snooze?.until && dayAndTime(item.snooze.until),
        mentions: item.mentions?.map(nameOf).join(', '), pool: item.pool?.name,
    });
}

function message(row) {
    if (!row.item.unsupported) return bubble(row, messageContent(row));
    const kind = h('span.unsupported', row.item.messageKind);
    return eventLine(row, 'info', parts('event.unsupported', { kind }));
}

function assigned(row) {
    const to = nameOf(row.item.decision?.chosen) || nameOf(row.item.to);
    return eventLine(row, 'claim', sentence(to ? 'assigned' : 'unassigned', row.item, to));
}

/** In a Business chat or a group, the note above the composer gives the reason. */
function unreachable(row) {
    const each = session(state.route.id);
    return eventLine(row, 'warn', each && isConnectedChat(each) ? t('event.chatUnavailable')
        : reachOf(row.item.text || 'notAllowed').event);
}

function handover(row) {
    const { item } = row;
    const cause = textOr(`event.handover.${item.handover.cause}`, t('why.cause.handover'),
        { agent: actor(item) });
    const to = nameOf(item.decision?.chosen);
    const facts = [
        cause, item.added?.length && item.added.map((tag) => `+ ${tag}`).join(', '),
        to && sentence('assigned', item, to),
    ];
    return eventLine(row, 'person', facts.filter(Boolean).join(' · '),
        [note('p.remark')(row), item.visits && menuSummary(item.visits)]);
}

function rating(row) {
    const { step, score, comment } = row.item.rating;
    const text = comment && (row.item.translated || row.item.translatable
        ? h('div.change', inAgentLanguage(row.item, h('p.text', { dir: 'auto' }, comment)))
        : h('p.remark', { dir: 'auto' }, comment));
    return eventLine(row, 'star', t(`event.rating.${step}`, { agent: actor(row.item), score }),
        text && row.isHidden ? concealed(row.item, text) : text);
}

/** A customer's message after an edit. */
function newContent(row) {
    const { item, id, isHidden, quote } = row;
    const content = (hides) => [
        file(item, hides, row), enclosureOf(item), item.text && words(item, hides, null)];
    return h('div.change', quoteOf(quote, id, t('message.original')), origins(item, isHidden),
        item.hiddenBy === 'deletion' ? concealed(item, content(false)) : content(isHidden));
}

function note(tag) {
    return ({ item }) => item.text && h(tag, { dir: 'auto' }, item.text);
}

function moderated({ agent, moderation: { action, rule } }) {
    const values = { agent: nameOf(agent), rule: ruleName(rule) };
    if (action === 'block') {
        return agent ? t('event.rule.blockedReply', values) : t('event.rule.blocked', values);
    }
    return action === 'confirm' && agent
        ? t('event.rule.confirmed', values) : t('event.rule.flagged', values);
}

function tagged(item) {
    const { added = [], removed = [] } = item;
    const changes = [...added.map((tag) => `+ ${tag}`), ...removed.map((tag) => `− ${tag}`)];
    return t('event.tagged', { agent: actor(item), changes: changes.join(', ') });
}
