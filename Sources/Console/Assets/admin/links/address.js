// The public URL of a magic link, and copying it to the clipboard.

import { inform, tell } from '../../lib/notice.js';

/** What visitors open. */
export const address = (link) => link.url ?? `${location.origin}/${link.code}`;

/** Copies an address, or says that one has to do it. */
export async function copy(text) {
    try {
        await navigator.clipboard.writeText(text);
        tell('Address copied', { detail: text });
    } catch {
        inform('Copy it by hand', { detail: text });
    }
}
