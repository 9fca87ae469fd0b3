// Sends one file to the node, and tells how far it is. The body is the file itself.

import { shortenedFileName } from '../lib/text.js';
import { hasSeen, Problem, seenIndex, signedOut } from '../lib/api.js';
import { credentials, nodeURL, whenNodeLeft } from '../lib/node.js';
import { conclusively } from './outcome.js';

/** An upload fails after this many milliseconds without progress or a response. */
const STALL_TIMEOUT = 120_000;

/**
 * Sends a file for a session's customer: { kind, caption, entities, confirm, key, etag }.
 * `onProgress` gets the part that has left, from 0 to 1. Throws a Problem if the file is not sent.
 */
export const sendFile = (session, file, wanted, onProgress) => conclusively(
    { key: wanted.key, session, kind: 'file', text: wanted.caption },
    (key) => upload(session, file, { ...wanted, key }, onProgress));

function upload(session, file, wanted, onProgress) {
    const query = new URLSearchParams({ kind: wanted.kind, name: plainName(file.name) });
    if (wanted.caption) query.set('caption', wanted.caption);
    if (wanted.entities?.length) query.set('entities', JSON.stringify(wanted.entities));
    if (wanted.confirm) query.set('confirm', 'true');
    const request = new XMLHttpRequest();
    request.open('POST', nodeURL(`/api/v1/sessions/${session}/files?${query}`));
    for (const header of Object.entries(credentials())) request.setRequestHeader(...header);
    request.setRequestHeader('Accept', 'application/json');
    request.setRequestHeader('Content-Type', file.type || 'application/octet-stream');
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
            if (request.status === 201) return resolve(data.outbox);
            if (request.status === 401) signedOut();
            return reject(new Problem(request.status, data ?? {}));
        };
        restartTimer();
        request.send(file);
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
