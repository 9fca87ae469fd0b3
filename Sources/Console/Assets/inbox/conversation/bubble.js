// A message as a bubble on its sender's side of the conversation.

import { h, icon } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { kindName } from '../../lib/words.js';
import { state } from '../../state/store.js';
import { authorLabel, authorLine, isErasedAuthor } from './authors.js';
import { file, origins, time, words } from './content.js';
import { delivery, trouble } from './delivery.js';
import { broadcastLabel, nameOf } from './events.js';
import { concealed } from './hiding.js';
import { messageTools } from './messages.js';
import { enclosureOf } from './places.js';
import { quoteOf } from './quotes.js';

const TEXTS = ['text', 'rich_message'];
const SIDES = { agent: 'ours', system: 'ours.system', bot: 'ours.bot' };
/** By `staff.role`. A linked channel or another bot does not speak for the team. */
const STAFF_SIDES = { automatic: 'ours.system', channel: 'theirs', bot: 'theirs' };

/** The message of a row, or all messages of its album: [{ item, isHidden, revision }]. */
const partsOf = (row) => row.parts ?? [row];

/** A bubble around `content`, with the sender, quotation, time, delivery state and buttons. */
export function bubble(row, content) {
    const { item, isNext, id, isHidden, revision, quote, from } = row;
    const isMe = item.agent?.id === state.me.agent.id;
    const side = item.staff ? STAFF_SIDES[item.staff.role] ?? 'ours' : SIDES[item.from] ?? 'theirs';
    const who = senderOf(item, isMe);
    const items = partsOf(row).map((each) => each.item);
    const ordinals = items.flatMap((each) => each.ordinals ?? each.ordinal).join(' ');
    const progress = (items.find((each) => each.delivery !== 'sent') ?? item).delivery;
    return h(`li.message.${side}${isNext ? '.next' : ''}`,
        { 'data-session': id, 'data-ordinals': ordinals },
        !isNext && (hasAuthor(item) ? authorLine(item) : item.from !== 'customer' && !isMe
            && h('span.sender', { 'aria-hidden': 'true' },
                item.from === 'bot' && icon('bot'), who)),
        h(item.forwardedFrom ? 'div.bubble.forwarded' : 'div.bubble',
            h('span.unseen', `${who}: `),
            quoteOf(quote, id), origins(item, isHidden), content,
            h('span.when',
                time(item),
                item.changed && h('span', t('message.edited')),
                progress && delivery(progress))),
        messageTools(item, id, revision, items, Boolean(from)), !from && trouble(item, id));
}

const hasAuthor = (item) => Boolean(item.author || item.staff);

function senderOf(item, isMe) {
    if (hasAuthor(item)) return authorLabel(item);
    if (item.broadcast) return broadcastLabel(item);
    if (item.notice) return t('message.notice', item.notice.agent);
    if (item.from === 'system') return t('message.automatic');
    if (item.from === 'bot') return t('message.bot');
    if (item.from === 'customer') return t('common.customer');
    return isMe ? t('message.you') : nameOf(item.agent);
}

/** The files, location, contact and text of a Telegram message. */
export function messageContent(row) {
    const { item, isHidden, revision } = row;
    if (isErasedAuthor(item.author)) return h('p.kind', t('message.erased'));
    if (isHidden && item.hiddenBy === 'deletion') {
        return concealed(item, messageContent({ ...row, isHidden: false }));
    }
    const files = partsOf(row).map((each) => file(each.item, each.isHidden, row));
    const said = partsOf(row).filter((each) => each.item.text);
    const kind = item.messageKind && !TEXTS.includes(item.messageKind) && !item.file
        && !item.summary ? item.messageKind : null;
    return [
        files.length > 1 ? h('div.album', files) : files,
        kind && h('p.kind', kindName(kind), item.text ? ': ' : ''),
        enclosureOf(item),
        item.source && !['opened', 'bot'].includes(item.opening)
            && h('p.kind', t('message.source', { link: item.source })),
        said.map((each) => words(each.item, each.isHidden, each.revision)),
        !said.length && revision && words(item, isHidden, revision),
        !said.length && !revision && !kind && !item.file && h('p.kind', t('message.empty')),
    ];
}
