// The file in a message: a thumbnail that opens the viewer, a player, or a card that saves it.
// Each has a fixed size, so the conversation does not move when the file arrives.

import { h, icon } from '../../lib/dom.js';
import { sizeText } from '../../lib/format.js';
import { t } from '../../lib/i18n.js';
import { queued } from '../../lib/modules.js';
import { alertNotLoaded } from '../../lib/notice.js';
import { kindName } from '../../lib/words.js';
import { state } from '../../state/store.js';
import { player, release } from './player.js';
import { openWhenLoaded } from '../../state/focus.js';

/** What the Bot API gives to bots, in bytes. */
const LIMIT = 20 * 1024 * 1024;
const PICTURES = ['photo', 'sticker'];
const SOUNDS = ['voice', 'audio'];
const FILMS = ['video', 'video_note', 'animation'];
/** How the file in a rich message is shown, by its media type. */
const KINDS = { __proto__: null, image: 'photo', audio: 'audio', video: 'video' };

/** Where the node has the file of a message: of a session, or of an earlier one, `{ id, from }`. */
function fileAddress(session, ordinal, size) {
    const { id = session, from } = session;
    const query = new URLSearchParams({ ...(size && { size }), ...(from && { from }) });
    const more = query.size ? `?${query}` : '';
    return `/api/v1/sessions/${id}/messages/${ordinal}/file${more}`;
}

/** The open conversation's file elements. A row that is drawn again keeps its player playing. */
const elements = new Map();
/** What the viewer shows for each thumbnail button. */
const photos = new WeakMap();

/** Stops the players of the conversation that is being left. */
export function releaseFiles() {
    for (const node of elements.values()) node.querySelectorAll('audio, video').forEach(release);
    elements.clear();
}

/** The element for a message's file. */
export function fileOf(item, session, isHidden) {
    const kind = item.messageKind === 'rich_message'
        ? KINDS[item.file.mimeType?.split('/')[0]] ?? 'document' : item.messageKind;
    const file = {
        ...item.file, kind, name: item.file.name || kindName(kind), caption: item.text,
        address: fileAddress(session, item.ordinal),
        thumbnail: item.file.hasThumbnail ? fileAddress(session, item.ordinal, 'thumbnail') : null,
    };
    const isVisual = (PICTURES.includes(kind) || FILMS.includes(kind)) && !isHidden;
    // An agent's file can be fetched once it is at Telegram.
    if (item.delivery && item.delivery !== 'sent') {
        const isUnderWay = item.delivery === 'queued' || item.delivery === 'sending';
        return h(isVisual && isUnderWay ? 'div.file.frame' : 'div.file', card(file));
    }
    if (file.size > LIMIT && !state.me?.hasLocalFiles) {
        return h('div.file', card(file), h('p.hint', t('file.tooLargeToLoad')));
    }
    if (!isVisual && !SOUNDS.includes(kind)) return h('div.file', card(file, saving(file)));
    const key = JSON.stringify(file);
    if (!elements.has(key)) {
        elements.set(key, PICTURES.includes(kind) ? picture(file)
            : player(file, h('a.bare', saving(file), icon('download'))));
    }
    return elements.get(key);
}

/** A file's name, type and size. With the attributes of `saving` it is a link. */
function card({ name, kind, mimeType, size }, link) {
    const subtype = /^\w+\/(?:x-)?([a-z\d]{1,8})$/i.exec(mimeType ?? '');
    const type = (/\.([a-z\d]{1,8})$/i.exec(name) ?? subtype)?.[1].toUpperCase() ?? kindName(kind);
    return h(link ? 'a.document' : 'div.document', link,
        h('span.tile', icon(link ? 'download' : 'note')),
        h('span.named', h('bdi.name', name),
            h('span.facts', [type, size && sizeText(size)].filter(Boolean).join(' · '))));
}

function picture(file) {
    const holder = h(file.kind === 'sticker' ? 'div.file.frame.sticker' : 'div.file.frame');
    const button = h('button.thumbnail', {
        type: 'button', 'aria-label': t('file.enlarge', { name: file.name }),
        onclick: () => enlarge(button),
    }, h('img', {
        loading: 'lazy', src: file.thumbnail ?? file.address, alt: file.name,
        onerror: () => holder.replaceChildren(h('p', t('file.imageFailed'), ' ', saveLink(file))),
    }));
    photos.set(button, { ...file, saveLink: () => saveLink(file) });
    holder.append(button);
    return holder;
}

function enlarge(button) {
    const isPhoto = (each) => photos.get(each).kind === 'photo';
    openWhenLoaded(queued(() => import('./viewer.js')), ({ openViewer }) => {
        if (!button.isConnected) return;
        const all = isPhoto(button)
            ? [...button.closest('.log').querySelectorAll('.thumbnail')].filter(isPhoto) : [button];
        openViewer(all.map((each) => photos.get(each)), all.indexOf(button));
    }).catch(alertNotLoaded);
}

const saveText = ({ name, size }) => (
    size ? t('file.saveSized', { name, size: sizeText(size) }) : t('file.save', { name }));

/** The attributes of a link that saves a file. */
function saving(file) {
    const label = saveText(file);
    return { href: file.address, download: file.name, 'aria-label': label, title: label };
}

function saveLink(file) {
    return h('a', { href: file.address, download: file.name }, saveText(file));
}
