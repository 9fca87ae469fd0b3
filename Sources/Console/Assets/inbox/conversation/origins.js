// The parts of a customer's message that somebody else wrote: forwarded and quoted content.

import { h } from '../../lib/dom.js';
import { parts, t } from '../../lib/i18n.js';
import { full } from '../../lib/format.js';

function sender({ name, username, signature, sentAt }) {
    const names = [name, username && `@${username}`, signature].filter(Boolean);
    return [
        names.length ? names.map((part) => [h('bdi', part), ' '])
            : [t('message.unknownSender'), ' '],
        sentAt && h('time', { datetime: sentAt }, `(${full(sentAt)})`),
    ];
}

/** The origin of a forwarded message, and what the message quotes or replies to elsewhere. */
export function originsOf({ forwardedFrom, externalReply, quote }) {
    return [
        forwardedFrom && h('p.origin',
            parts('message.forwardedFrom', { sender: sender(forwardedFrom) })),
        (externalReply || quote) && h('blockquote.cited',
            h('p.origin', externalReply
                ? parts('message.replyToSender', { sender: sender(externalReply.origin) })
                : t('editor.style.blockquote')),
            externalReply?.summary && h('p.summary', { dir: 'auto' }, externalReply.summary),
            quote && h('p', { dir: 'auto' }, quote)),
    ].filter(Boolean);
}
