// The parts of a customer's message that somebody else wrote: forwarded and quoted content.

import { h } from '../../lib/dom.js';
import { full } from '../../lib/format.js';

function sender({ name, username, signature, sentAt }) {
    const parts = [name, username && `@${username}`, signature].filter(Boolean);
    return [
        parts.length ? parts.map((part) => [h('bdi', part), ' ']) : 'an unknown sender ',
        sentAt && h('time', { datetime: sentAt }, `(${full(sentAt)})`),
    ];
}

/** The origin of a forwarded message, and what the message quotes or replies to elsewhere. */
export function originsOf({ forwardedFrom, externalReply, quote }) {
    return [
        forwardedFrom && h('p.origin', 'Forwarded from ', sender(forwardedFrom)),
        (externalReply || quote) && h('blockquote.cited',
            h('p.origin', externalReply ? ['In reply to ', sender(externalReply.origin)] : 'Quote'),
            externalReply?.summary && h('p.summary', { dir: 'auto' }, externalReply.summary),
            quote && h('p', { dir: 'auto' }, quote)),
    ].filter(Boolean);
}
