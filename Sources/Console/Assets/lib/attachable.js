// Why a chosen, dropped or pasted file cannot be attached.

import { Problem } from './api.js';
import { sizeText } from './format.js';
import { t } from './i18n.js';
import { alertOf } from './notice.js';

/** The most bytes of a file that a project stores, as for a canned reply. */
export const STORED_BYTES = 10 * 1024 * 1024;
/** The pictures that Telegram shows as photos. */
export const PICTURE_TYPES = ['image/jpeg', 'image/png', 'image/webp'];
/** The most reasons that one notice spells out. */
const MAX_REASONS = 5;

const folders = new WeakSet();

/** The files of a paste or drop. Only during its event can a browser tell which are folders. */
export function filesOf(transfer) {
    return [...transfer?.items ?? []].flatMap((item) => {
        const file = item.getAsFile();
        if (file && item.webkitGetAsEntry?.()?.isDirectory) folders.add(file);
        return file ?? [];
    });
}

/** The reason why a file cannot be attached, or null. `limit` is in bytes. */
export function objection(file, { limit, isPicture = false }) {
    const { name, size, type } = file;
    if (folders.has(file)) return t('file.folder', { name });
    if (!size) return t('file.empty', { name });
    if (isPicture && !PICTURE_TYPES.includes(type)) return t('file.notPicture', { name });
    if (size <= limit) return null;
    const isClose = sizeText(size) === sizeText(limit);
    return t(isClose ? 'file.justTooLarge' : 'file.tooLarge',
        { name, size: sizeText(size), limit: sizeText(limit) });
}

/** Throws a Problem if a file has gone or changed. Uploading it would look like an outage. */
export async function checkReadable(file) {
    try {
        await file.slice(0, 1).arrayBuffer();
    } catch {
        throw new Problem(0, { title: t('file.unreadable', { name: file.name }) });
    }
}

/** Shows the reasons for refused files in one notice, so that none displaces another. */
export function refuse(reasons, title = t('file.notAttached')) {
    if (!reasons.length) return;
    const shown = reasons.slice(0, MAX_REASONS);
    const count = reasons.length - shown.length;
    if (count) shown.push(t('file.moreRefused', { count }));
    alertOf(new Problem(0, { title, detail: shown.join(' ') }));
}
