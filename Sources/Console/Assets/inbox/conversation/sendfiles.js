// Sends the attached files. Photos and videos that follow each other go as one album.

import { newKey, Problem } from '../../lib/api.js';
import { checkReadable } from '../../lib/attachable.js';
import { t } from '../../lib/i18n.js';
import { credentials, nodeURL } from '../../lib/node.js';
import { session } from '../../state/store.js';
import { sendFiles } from '../../state/upload.js';
import { removeFiles, updateFiles } from '../../state/composer/changes.js';

/** The largest body of an upload. */
export const UPLOAD_BYTES = 20 * 1024 * 1024;
/** An album's body also has the list of its files. */
const ALBUM_BYTES = UPLOAD_BYTES - 32 * 1024;
const ALBUM_FILES = 10;
// Timeouts in milliseconds.
const DOWNLOAD_TIMEOUT = 120_000;
const METADATA_TIMEOUT = 3_000;

const downloads = new WeakMap();
const keysOf = (files) => files.map((each) => each.key);

/** The content of an attached file. A stored file is downloaded once. */
export async function contentOf(file) {
    if (!file.url) return file;
    if (!downloads.has(file)) downloads.set(file, download(file));
    try {
        return await downloads.get(file);
    } catch {
        downloads.delete(file);
        throw new Problem(0, { title: t('file.storedFailed'), detail: t('file.storedFailedHint') });
    }
}

async function download({ url, name, type }) {
    const response = await fetch(nodeURL(url),
        { headers: credentials(), signal: AbortSignal.timeout(DOWNLOAD_TIMEOUT) });
    if (!response.ok) throw new Error(`status ${response.status}`);
    return new File([await response.blob()], name, { type });
}

/** The entries at the start of a list that go in one request. */
function nextBatch([first, ...others]) {
    const isGrouped = ({ kind }) => kind === 'photo' || kind === 'video';
    const batch = [first];
    let bytes = first.file.size;
    for (const each of others.slice(0, ALBUM_FILES - 1)) {
        bytes += each.file.size;
        if (!isGrouped(first) || !isGrouped(each) || bytes > ALBUM_BYTES) break;
        batch.push(each);
    }
    return batch;
}

/**
 * Sends a session's files in order, the first with the words: { text, entities, original,
 * replyTo, signal }. Stops at the first that fails, which stays in the strip with its reason. Gives
 * { problem, isCaptionSent }.
 */
export async function sendAll(work, words, confirmed) {
    // What is attached meanwhile waits for the next answer.
    const chosen = keysOf(work.state.files);
    const left = () => work.state.files.filter((each) => chosen.includes(each.key));
    let isCaptionSent = false;
    while (left().length) {
        const batch = nextBatch(left());
        const next = isCaptionSent ? { signal: words.signal } : words;
        const problem = await sendBatch(work, batch, next, confirmed);
        if (problem) return { problem, isCaptionSent };
        isCaptionSent = true;
        work.apply(removeFiles, keysOf(batch));
    }
    return { problem: null, isCaptionSent };
}

async function sendBatch(work, batch, { text, entities, original, replyTo, signal }, confirm) {
    const wanted = { caption: text, entities, original, replyTo, confirm };
    // The same again is the same request: what the node may have taken is not sent twice.
    const stamp = JSON.stringify([wanted, batch.map(({ key, kind }) => [key, kind])]);
    const request = batch[0].request?.stamp === stamp ? batch[0].request : { stamp, key: newKey() };
    const update = (values, files = batch) => work.apply(updateFiles, keysOf(files), values);
    update({ request, isSending: true, progress: 0, problem: null });
    try {
        const files = await Promise.all(batch.map(prepared));
        // A repetition must be the same request, so a file is measured only once.
        for (const [at, { playback }] of files.entries()) {
            if (playback) update({ playback }, [batch[at]]);
        }
        const more = { key: request.key, etag: session(work.id)?.version, signal };
        await sendFiles(work.id, files, { ...wanted, ...more }, (progress) => update({ progress }));
        return null;
    } catch (problem) {
        if (!problem.isUncertain) update({ request: null });
        if (/^wallet:/.test(problem.body?.moderation?.rule)) problem.hint = t('file.walletHint');
        if (problem.code !== 'cancelled') update({ problem }, [batch[0]]);
        return problem;
    } finally {
        update({ isSending: false });
    }
}

async function prepared(each) {
    const file = await contentOf(each.file);
    await checkReadable(file);
    const isPlayed = each.kind === 'video' || each.kind === 'voice';
    return { file, kind: each.kind, playback: isPlayed && (each.playback ?? await measure(file)) };
}

/** The duration and size that Telegram shows before playing; none if the browser cannot tell. */
async function measure(file) {
    const video = document.createElement('video');
    video.preload = 'metadata';
    video.src = URL.createObjectURL(file);
    await new Promise((done) => {
        video.onloadedmetadata = done;
        video.onerror = done;
        setTimeout(done, METADATA_TIMEOUT);
    });
    URL.revokeObjectURL(video.src);
    const duration = Number.isFinite(video.duration) ? Math.ceil(video.duration) : 0;
    return { duration, width: video.videoWidth, height: video.videoHeight };
}
