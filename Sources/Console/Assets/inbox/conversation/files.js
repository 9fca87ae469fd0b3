// The file in a message: pictures as thumbnails that open large, sounds and films with a player,
// everything else as a link that saves it. The node brings each from Telegram when it is asked for.

import { dialog } from '../../lib/dialog.js';
import { h } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { kindName } from '../../lib/words.js';
import { state } from '../../state/store.js';

/** What the Bot API gives to bots, in bytes. */
const LIMIT = 20 * 1024 * 1024;
const PICTURES = ['photo', 'sticker'];
const SOUNDS = ['voice', 'audio'];
const FILMS = ['video', 'video_note', 'animation'];
/** How the file in a rich message is shown, by its media type. */
const KINDS = { __proto__: null, image: 'photo', audio: 'audio', video: 'video' };

/** Where the node has the file of a message: of a session, or of an earlier one, `{ id, from }`. */
export function fileAddress(session, ordinal, size) {
    const { id = session, from } = session;
    const query = new URLSearchParams({ ...(size && { size }), ...(from && { from }) });
    const more = query.size ? `?${query}` : '';
    return `/api/v1/sessions/${id}/messages/${ordinal}/file${more}`;
}

/** The element for a message's file. */
export function fileOf(item, session, isHidden) {
    const { file, ordinal } = item;
    const kind = item.messageKind === 'rich_message'
        ? KINDS[file.mimeType?.split('/')[0]] ?? 'document' : item.messageKind;
    const address = fileAddress(session, ordinal);
    const name = file.name || kindName(kind);
    // An agent's file can be fetched once it is at Telegram.
    if (item.delivery && item.delivery !== 'sent') {
        const size = file.size ? ` (${sizeText(file.size)})` : '';
        return h('p.file', { dir: 'auto' }, name + size);
    }
    if (file.size > LIMIT && !state.me?.hasLocalFiles) {
        return h('p.file', t('file.tooLargeToLoad', { name, size: sizeText(file.size) }));
    }
    if (PICTURES.includes(kind) && !isHidden) return picture(item, session, name);
    if (SOUNDS.includes(kind)) {
        return h('div.file', h('audio', {
            controls: true, preload: 'none', src: address, 'aria-label': name,
        }), saveLink(address, name, file));
    }
    if (FILMS.includes(kind) && !isHidden) {
        return h('div.file', h('video', {
            controls: true, preload: 'none', src: address, 'aria-label': name,
            poster: file.hasThumbnail ? fileAddress(session, ordinal, 'thumbnail') : null,
        }), saveLink(address, name, file));
    }
    return h('p.file', saveLink(address, name, file));
}

function picture(item, session, name) {
    const { ordinal, file } = item;
    const large = fileAddress(session, ordinal);
    const small = file.hasThumbnail ? fileAddress(session, ordinal, 'thumbnail') : large;
    const holder = h('div.file');
    const image = h('img', {
        src: small, alt: name, loading: 'lazy',
        onerror: () => holder.replaceChildren(
            h('p', t('file.imageFailed'), ' ', saveLink(large, name, file))),
    });
    holder.append(h('button.thumbnail', {
        type: 'button', 'aria-label': t('file.enlarge', { name }),
        onclick: () => openLarge(large, name, file),
    }, image));
    return holder;
}

function openLarge(address, name, file) {
    const said = h('p', { role: 'status' }, t('common.loading'));
    const image = h('img', {
        src: address, alt: name, onload: () => said.remove(),
        onerror: () => {
            image.remove();
            said.textContent = t('file.imageFailed');
        },
    });
    const node = dialog(name, said, image, h('footer', saveLink(address, name, file)));
    node.classList.add('picture');
}

function saveLink(address, name, file) {
    return h('a', { href: address, download: name, dir: 'auto' }, file.size
        ? t('file.saveSized', { name, size: sizeText(file.size) }) : t('file.save', { name }));
}

/** "1.4 MB". */
export function sizeText(bytes) {
    if (bytes < 1024) return t('file.bytes', { count: bytes });
    const units = ['kB', 'MB', 'GB'];
    let size = bytes / 1024;
    while (size >= 1024 && units.length > 1) {
        size /= 1024;
        units.shift();
    }
    return `${size < 10 ? size.toFixed(1) : Math.round(size)} ${units[0]}`;
}
