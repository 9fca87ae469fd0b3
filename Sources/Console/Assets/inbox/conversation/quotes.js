// What messages say of each other: which one is answered or changed, and the way there. Customers'
// messages name others by Telegram's numbers; the node tells ordinals where it looked for them.

import { h, iconButton, reconcile } from '../../lib/dom.js';
import { parts as textParts, t } from '../../lib/i18n.js';
import { inlineLines } from '../../lib/lines.js';
import { hiddenIn, hiddenQuote } from './hiding.js';
import { enclosureName } from './places.js';
import { isWritable, session, talk, workOn } from '../../state/store.js';
import { shortened } from '../../lib/text.js';
import { kindName } from '../../lib/words.js';
import { setQuote } from '../../state/composer/changes.js';
import { compose } from '../../state/focus.js';

/** The most of a message that a quotation shows, in characters. */
const LENGTH = 90;
/** A file of an agent's album in one of these states gets a bubble of its own. */
const UNDELIVERED = ['failed', 'uncertain', 'withdrawn'];

/** Of albums: the parts by the ordinal of the first; the others have null. */
export function albumsOf(items, revisions) {
    const first = new Map();
    const found = new Map();
    for (const item of items) {
        if (item.kind !== 'message' || !item.album || item.unsupported) continue;
        if (UNDELIVERED.includes(item.delivery) || revisions.get(item.ordinal)?.isDeleted) continue;
        if (item.hiddenBy === 'deletion') continue;
        const parts = first.get(item.album);
        if (!parts || item.opening || item.decision) {
            first.set(item.album, [item]);
            found.set(item.ordinal, first.get(item.album));
        } else {
            parts.push(item);
            found.set(item.ordinal, null);
        }
    }
    return found;
}

/** Finds what items speak of, among those that are here. */
export function quoter(items) {
    const byOrdinal = new Map(items.map((item) => [item.ordinal, item]));
    const byNumber = new Map(items.filter((item) => item.number && item.kind === 'message')
        .map((item) => [item.number, item]));
    return (item) => {
        const [ordinal, number] = item.kind === 'message'
            ? [item.replyTo, item.replyToNumber] : [item.of, item.ofNumber];
        if (!ordinal && !number) return null;
        const target = byOrdinal.get(ordinal) ?? byNumber.get(number);
        if (target) return { ordinal: target.ordinal, words: excerpt(target) };
        const sentAlong = item.kind === 'message' && item.repliedText;
        return {
            ordinal: ordinal ?? null, words: sentAlong || t('message.earlier'),
            isWhole: Boolean(sentAlong),
        };
    };
}

function excerpt(item) {
    if (item.hiddenBy) return hiddenQuote(item.hiddenBy);
    const text = item.translated?.text ?? item.original?.text ?? item.text;
    if (text) return shortened(text.trim().replace(/[^\S\n]+/g, ' '), LENGTH);
    return enclosureName(item) || item.file?.name || kindName(item.messageKind ?? 'message');
}

/** A short quotation that leads to what is quoted. */
export function quoteOf(quoted, id, title = t('message.inReplyTo')) {
    if (!quoted) return null;
    const words = [h('bdi.unseen', `${title}: `), inlineLines(quoted.words)];
    if (!quoted.ordinal) {
        return h(quoted.isWhole ? 'p.quote.whole' : 'p.quote', { dir: 'auto', title }, words);
    }
    return h('button.quote', {
        type: 'button', dir: 'auto', title: t('message.showOriginal'),
        onclick: (click) => dispatchEvent(new CustomEvent('showitem', {
            detail: { id, ordinal: quoted.ordinal, takesFocus: !click.detail },
        })),
    }, words);
}

/** Whether an agent can answer this very message. */
export function isAnswerable(item, id) {
    return Boolean(item.number) && session(id)?.state !== 'completed';
}

/** The button that makes the next answer one to this message. */
export function replyButton(item, id) {
    if (!isAnswerable(item, id)) return null;
    return h('button.quiet', {
        type: 'button', disabled: !isWritable(),
        onclick: () => {
            workOn(id).apply(setQuote, { ordinal: item.ordinal, words: excerpt(item) });
            compose('reply');
        },
    }, t('message.reply'));
}

/** What the next answer answers, above the field: { node, draw }. */
export function replyBar(work) {
    const words = h('span');
    const node = h('div.answers', words,
        iconButton('close', t('composer.cancelQuote'), () => work.apply(setQuote, null)));
    return {
        node,
        draw() {
            const { quote } = work.state;
            node.hidden = !quote;
            // The bot can delete the message while the agent is answering it.
            const cause = quote && hiddenIn(talk(work.id)).get(quote.ordinal);
            if (cause) work.applyQuietly(setQuote, { ...quote, words: hiddenQuote(cause) });
            const rows = quote ? [{ key: 'quote', stamp: work.state.quote.words }] : [];
            reconcile(words, rows, ({ stamp }) => h('span',
                textParts('composer.quote', { text: h('bdi', inlineLines(stamp)) })));
        },
    };
}
