// Uploads files to the node, and tells how far it is.

import { shortenedFileName } from '../lib/text.js';
import { hasSeen, newKey, Problem, seenIndex, signedOut } from '../lib/api.js';
import { checkReadable } from '../lib/attachable.js';
import { credentials, nodeURL, whenNodeLeft } from '../lib/node.js';
import { withPrivateQuery } from '../lib/privatequery.js';
import { conclusively } from './outcome.js';

/** An upload fails after this many milliseconds without progress or a response. */
const STALL_TIMEOUT = 120_000;

/**
 * Sends one file, or several as an album, to a session's customer. A file is { file, kind,
 * playback }, and `wanted` is { caption, entities, original, replyTo, confirm, key, etag,
 * signal }. `onProgress` gets the part that has left, from 0 to 1. Throws a Problem if nothing is
 * sent.
 */
export function sendFiles(session, files, wanted, onProgress) {
    const described = files.map(({ file, kind, playback }) => (
        { kind, name: plainName(file.name), ...playback }));
    const query = new URLSearchParams(files.length > 1 ? { kind: 'album' } : described[0]);
    if (wanted.caption) query.set('caption', wanted.caption);
    if (wanted.entities?.length) query.set('entities', JSON.stringify(wanted.entities));
    if (wanted.original) query.set('original', JSON.stringify(wanted.original));
    if (wanted.replyTo !== undefined) query.set('replyTo', wanted.replyTo);
    if (wanted.confirm) query.set('confirm', 'true');
    const contents = files.map(({ file }) => file);
    const list = contents.map(({ size, type }, at) => ({ ...described[at], size, mimeType: type }));
    const body = files.length > 1
        ? new Blob([JSON.stringify(list), '\n', ...contents]) : contents[0];
    const path = `/sessions/${session}/files?${query}`;
    const text = wanted.original?.text ?? wanted.caption;
    const { etag, signal } = wanted;
    return conclusively({ key: wanted.key, session, kind: 'file', text, signal },
        (key) => upload(path, body, { key, etag, signal }, onProgress));
}

/** Adds a file to a project's store. Gives the stored file, or throws a Problem. */
export async function storeFile(project, file, onProgress) {
    await checkReadable(file);
    const query = new URLSearchParams({ name: plainName(file.name) });
    return upload(`/projects/${project}/files?${query}`, file, { key: newKey() }, onProgress);
}

function upload(path, body, wanted, onProgress) {
    const request = new XMLHttpRequest();
    const { url, headers } = withPrivateQuery(`/api/v1${path}`);
    request.open('POST', nodeURL(url));
    for (const header of Object.entries({ ...headers, ...credentials() })) {
        request.setRequestHeader(...header);
    }
    request.setRequestHeader('Accept', 'application/json');
    request.setRequestHeader('Content-Type', body.type || 'application/octet-stream');
    request.setRequestHeader('Idempotency-Key', wanted.key);
    if (wanted.etag) request.setRequestHeader('If-Match', `"${wanted.etag}"`);
    if (seenIndex() > 0) request.setRequestHeader('Roundhouse-At-Least', String(seenIndex()));
    let stallTimer;
    const restartTimer = () => {
        clearTimeout(stallTimer);
        stallTimer = setTimeout(() => request.abort(), STALL_TIMEOUT);
    };
    request.upload.onprogress = ({ loaded, total }) => {
        restartTimer();
        onProgress(total ? loaded / total : 0);
    };
    const forget = whenNodeLeft(() => request.abort());
    wanted.signal?.addEventListener('abort', () => request.abort());
    request.onloadend = () => {
        clearTimeout(stallTimer);
        forget();
    };
    return new Promise((resolve, reject) => {
        const broken = () => reject(new Problem(0, { code: 'unreachable' }));
        request.onerror = broken;
        request.onabort = broken;
        request.onload = () => {
            hasSeen(Number(request.getResponseHeader('Roundhouse-Index') ?? 0));
            const data = parse(request.responseText);
            if (request.status === 201) return resolve(data);
            if (request.status === 401) signedOut();
            return reject(new Problem(request.status, data ?? {}));
        };
        restartTimer();
        request.send(body);
    });
}

/** A name that the node takes: of 255 bytes at most, without slashes and control characters. */
export function plainName(name) {
    const plain = (name || 'file').replace(/[/\\\u0000-\u001f\u007f]/g, '_');
    return shortenedFileName(plain, 255);
}

function parse(text) {
    try {
        return JSON.parse(text);
    } catch {
        return {};
    }
}
