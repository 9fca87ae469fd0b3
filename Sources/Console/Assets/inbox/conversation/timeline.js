// What happened in a session, in order: messages as bubbles, everything else as one line.

import { decisionCard } from '../decision.js';
import { h, icon } from '../../lib/dom.js';
import { has, t } from '../../lib/i18n.js';
import { clock, day, full } from '../../lib/format.js';
import { joined } from './entities.js';
import { nameOf, sentence } from './events.js';
import { fileOf } from './files.js';
import { formatted } from './format.js';
import { resend } from '../../state/load.js';
import { messageTools, revisionsOf, wordsNow } from './messages.js';
import { alertOf, explain } from '../../lib/notice.js';
import { originsOf } from './origins.js';
import { enclosureOf } from './places.js';
import { albumsOf, isAnswerable, quoteOf, quoter } from './quotes.js';
import { answer } from './sending.js';
import { changed, isWritable, itemsOf, state, talk } from '../../state/store.js';
import { kindName } from '../../lib/words.js';

/** Messages of one side within this time are drawn as one group. */
const GROUP = 4 * 60_000;

const timeOf = (item) => new Date(item.writtenAt ?? item.at);

/** The rows of a conversation, keyed by ordinal; `names` are what else the rows show. */
export function timelineRows(one, names) {
    const rows = [];
    let lastDay = null;
    let before = null;
    const hidden = new Set(itemsOf(one)
        .filter((item) => item.moderation?.action === 'confirm' && !item.agent)
        .map((item) => String(Number(item.ordinal) - 1)));
    const revisions = revisionsOf(itemsOf(one));
    const albums = albumsOf(itemsOf(one));
    const quoted = quoter(itemsOf(one), hidden);
    for (const item of itemsOf(one)) {
        const parts = albums.get(item.ordinal);
        if (parts === null) continue; // It is in the bubble of its album's first part.
        const today = day(item.at);
        if (today !== lastDay) {
            rows.push({ key: `day ${today}`, stamp: today, today });
            before = null;
        }
        lastDay = today;
        const isMessage = item.kind === 'message';
        const isAnswered = isMessage && isAnswerable(item, one.id);
        const quote = quoted(item);
        const isNext = isMessage && before && before.from === item.from
            && before.agent?.id === item.agent?.id
            && Math.abs(timeOf(item) - timeOf(before)) < GROUP;
        const isShown = isWritable();
        // A message may open the session and bring the router's decision with it.
        if (isMessage && item.opening) {
            const opening = { ...item, kind: item.opening, decision: null };
            rows.push({ key: `opening ${item.ordinal}`, item: opening, stamp: item.at });
        }
        const revision = isMessage ? revisions.get(item.ordinal) : null;
        rows.push({
            key: `item ${item.ordinal}`, item, isNext, id: one.id, revision,
            isHidden: hidden.has(item.ordinal), quote,
            parts: parts?.map((each) => ({ item: each, isHidden: hidden.has(each.ordinal) })),
            stamp: JSON.stringify([
                item, isNext, names, (item.outbox || isAnswered) && isShown, isAnswered, quote,
                hidden.has(item.ordinal), revision, parts,
                parts?.map((each) => hidden.has(each.ordinal)),
            ]),
        });
        before = isMessage && !item.unsupported ? item : null;
        if (isMessage && item.decision) {
            const given = { ...item, kind: 'assigned' };
            rows.push({
                key: `given ${item.ordinal}`, item: given, stamp: JSON.stringify([given, names]),
            });
            before = null;
        }
    }
    for (const each of one.pending) {
        rows.push({
            key: each.key, pending: each, id: one.id, stamp: `${each.state} ${isWritable()}`,
        });
    }
    return rows;
}

/** The element of a row. */
export function timelineRow(row) {
    if (row.today) return h('li.day', h('span', row.today));
    if (row.divider) return h('li.day.divider', h('span', row.divider));
    if (row.pending) return pendingBubble(row);
    const isBubble = row.item.kind === 'message' && !row.item.unsupported;
    return isBubble ? bubble(row) : event(row.item, row.id, row);
}

const TEXTS = ['text', 'rich_message'];

function bubble({ item, isNext, id, isHidden, revision, quote, parts, from }) {
    const ref = from ? { id, from } : id;
    const all = parts ?? [{ item, isHidden }];
    const isAlbum = all.length > 1;
    const said = all.filter((each) => each.item.text);
    const isOurs = item.from === 'agent';
    const isMe = item.agent?.id === state.me.agent.id;
    const side = isOurs ? 'ours' : item.from === 'system' ? 'ours.system' : 'theirs';
    const kind = item.messageKind && !TEXTS.includes(item.messageKind) && !item.file
        && !item.summary ? item.messageKind : null;
    const who = senderOf(item, isMe);
    return h(`li.message.${side}${isNext ? '.next' : ''}`,
        { 'data-session': id, 'data-ordinals': all.map((each) => each.item.ordinal).join(' ') },
        // A tap focuses the message, which shows its buttons.
        { tabindex: '-1' },
        !isNext && item.from !== 'customer' && !isMe && h('span.sender', who),
        h(item.forwardedFrom ? 'div.bubble.forwarded' : 'div.bubble',
            h('span.unseen', `${who}: `),
            quoteOf(quote, id), origins(item, isHidden),
            isAlbum ? h('div.album', all.map((each) => fileOf(each.item, ref, each.isHidden)))
                : item.file && fileOf(item, ref, isHidden),
            kind && h('p.kind', kindName(kind), item.text ? ': ' : ''),
            enclosureOf(item),
            item.source && item.opening !== 'opened'
                && h('p.kind', t('message.source', { link: item.source })),
            said.map((each) => words(each.item, each.isHidden, revision)),
            !said.length && revision && words(item, isHidden, revision),
            !said.length && !revision && !kind && !item.file && h('p.kind', t('message.empty')),
            h('span.when',
                time(item),
                item.changed && h('span', t('message.edited')),
                item.delivery && delivery(item.delivery))),
        !from && messageTools(item, id, revision, isHidden), !from && trouble(item));
}

function senderOf(item, isMe) {
    if (item.from === 'system') return t('message.automatic');
    if (item.from === 'customer') return t('common.customer');
    return isMe ? t('message.you') : nameOf(item.agent);
}

/** The time of writing. Rows stay in their order of arrival, under the day of arrival. */
function time({ at, writtenAt }) {
    if (!writtenAt) return h('time', { datetime: at, title: full(at) }, clock(at));
    const date = day(writtenAt) === day(at) ? '' : `${day(writtenAt)}, `;
    return h('time', {
        datetime: writtenAt,
        title: t('message.late', { written: full(writtenAt), received: full(at) }),
    }, date, clock(writtenAt));
}

/** Forwarded and quoted content, which a rule hides together with the text. */
function origins(item, isHidden) {
    const shown = originsOf(item);
    if (!isHidden || !shown.length) return shown;
    return h('details', h('summary', t('message.showOrigin')), shown);
}

/** A text, which is shown on demand where a rule wants it confirmed. */
function words(item, isHidden, revision) {
    const shown = wordsNow(item, revision);
    if (!isHidden) return shown;
    return h('details', h('summary', t('message.hidden')), shown);
}

const DELIVERIES = {
    queued: 'clock', sending: 'up', sent: 'check', failed: 'warn', uncertain: 'info',
    withdrawn: 'back',
};

function delivery(state) {
    const name = DELIVERIES[state] ? t(`delivery.state.${state}`) : state;
    return h(`span.delivery.${state}`, { title: name }, icon(DELIVERIES[state] ?? 'info'),
        h(state === 'sent' ? 'span.unseen' : 'span', name));
}

/** Why a delivery failed or is uncertain, and what to do. `failure` is Telegram's own text. */
function deliveryAdvice({ delivery: outcome, kind, failure, failureCode, advice }) {
    const isChange = kind !== 'message';
    if (outcome === 'uncertain') {
        return isChange ? t('delivery.uncertainChange') : t('delivery.uncertain');
    }
    const reason = failure || t('delivery.rejected');
    const key = `delivery.advice.${failureCode}`;
    return [
        isChange ? t('delivery.failedChange', { reason }) : t('delivery.failed', { reason }), ' ',
        has(key) ? t(key) : advice,
    ];
}

/** Under a message that did not arrive, or of which that is unknown: why, and what to do. */
function trouble(item) {
    if (item.delivery !== 'failed' && item.delivery !== 'uncertain') return null;
    const isChange = item.kind !== 'message';
    const isSendable = item.outbox && isWritable();
    return h('p.aftermath', deliveryAdvice(item), ' ', item.outbox && h('button.quiet', {
        type: 'button', disabled: !isSendable,
        onclick: async (click) => {
            const button = click.currentTarget;
            button.disabled = true;
            try {
                await resend(item);
            } catch (problem) {
                alertOf(problem, t('delivery.notResent'));
                button.disabled = !isWritable();
            }
        },
    }, isChange ? t('common.retry') : t('delivery.resend')));
}

function pendingBubble({ pending, id }) {
    const words = pending.state === 'refused'
        ? pending.problem && explain(pending.problem) : t(`delivery.pending.${pending.state}`);
    const isOver = pending.state === 'lost' || pending.state === 'refused';
    const drop = () => {
        const one = talk(id);
        one.pending = one.pending.filter((each) => each !== pending);
        changed();
    };
    const edit = () => {
        const one = talk(id);
        const draft = joined({ text: pending.text, entities: pending.entities ?? [] },
            { text: one.draft, entities: one.draftEntities });
        Object.assign(one, { draft: draft.text, draftEntities: draft.entities });
        drop();
        dispatchEvent(new CustomEvent('compose'));
    };
    return h(`li.message.ours.pending.${pending.state}`,
        h('div.bubble',
            h('p.text', { dir: 'auto' }, formatted(pending.text, pending.entities)),
            h('span.when', h('time', { datetime: pending.at }, clock(pending.at)))),
        h('p.aftermath', { role: isOver ? 'alert' : null }, words, ' ',
            isOver && h('button.quiet', {
                type: 'button', disabled: !isWritable(),
                onclick: () => {
                    drop();
                    const { entities, replyTo, confirm, key } = pending;
                    // What a node refused is a new intention; what got lost is the same one.
                    answer(id, pending.text, {
                        entities, replyTo, confirm, key: pending.state === 'lost' ? key : undefined,
                    });
                },
            }, t('delivery.resend')), ' ',
            pending.state === 'refused' && h('button.quiet', {
                type: 'button', onclick: edit,
            }, t('common.edit')), ' ',
            isOver && h('button.quiet', { type: 'button', onclick: drop }, t('delivery.discard'))));
}

const MARKS = {
    opened: 'inbox', requeued: 'back', blocked: 'warn', unreachable: 'warn', edited: 'reopen',
    assigned: 'claim', claimed: 'claim', transferred: 'transfer',
    completed: 'check', reopened: 'reopen', gaveBack: 'back',
    revised: 'reopen', deleted: 'close', noted: 'info', remarked: 'people', tagged: 'list',
    moderated: 'warn', tookOver: 'person', handedOver: 'transfer', rerouted: 'transfer',
    barred: 'block', alerted: 'clock', autoCompleted: 'check',
};

/** What a customer's message is after a change: under the line that tells of it. */
function changedTo(item, id, { isHidden, quote, from }) {
    return h('div.change', quoteOf(quote, id, t('message.original')), origins(item, isHidden),
        item.file && fileOf(item, from ? { id, from } : id, isHidden), enclosureOf(item),
        item.text && words(item, isHidden, null));
}

function event(item, id, row = {}) {
    const line = h('span', sentence(item), ' ', time(item),
        item.override && h('span.override', t('event.override')),
        item.delivery && item.delivery !== 'sent' && delivery(item.delivery));
    const isNote = item.kind === 'noted';
    const note = item.remark ?? (isNote || item.kind === 'remarked' ? item.text : null);
    const remark = note && h(isNote ? 'p.remark.private' : 'p.remark', { dir: 'auto' }, note);
    const mark = icon(MARKS[item.kind] ?? 'info');
    if (!item.decision?.candidates || item.unsupported) {
        const place = { 'data-session': id, 'data-ordinals': item.ordinal };
        return h('li.event', place, h('p', mark, line), remark,
            item.kind === 'edited' && changedTo(item, id, row),
            item.kind === 'reaction' && quoteOf(row.quote, id, t('message.reactionTo')),
            item.unsupported && origins(item, row.isHidden),
            item.unsupported && item.text && words(item, row.isHidden, null),
            !row.from && trouble(item));
    }
    return h('li.event', h('details',
        h('summary', mark, line, h('span.why', t('event.why'))),
        decisionCard(item.decision)), remark);
}
