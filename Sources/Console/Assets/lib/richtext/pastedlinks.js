// Decides what becomes of a link in pasted HTML.

import { isAddress, isTooLong, misleads, webAddress } from './addresses.js';

/** An anchor's `url` if it can be a link, or else the address to be `spelled` out after it. */
export function targetOf(anchor) {
    const href = (anchor.getAttribute('href') ?? '').trim().replaceAll(' ', '%20');
    const label = anchor.textContent;
    if (!label.trim() || !/^(https?:\/\/|mailto:|tel:)/i.test(href)) return {};
    const url = /^http/i.test(href) && webAddress(href);
    if (url && !isTooLong(url) && !misleads(label, url)) return { url };
    // Telegram links a label that is an address by itself. Its target is often a click tracker.
    if (url && isAddress(label)) return {};
    const spelled = href.replace(/^(?:mailto|tel):([^?]*).*/i, '$1');
    const bare = (text) => text.replace(/^https?:|[\s()/-]/g, '');
    return bare(label).includes(bare(spelled)) ? {} : { spelled };
}
