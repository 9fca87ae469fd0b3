// Records a voice message in a format that Telegram plays as one.

import { Problem } from '../../lib/api.js';
import { h, icon, iconButton, isInField, setText } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { webmToOgg } from './oggopus.js';
import { offerComposer } from '../../state/focus.js';

await loadTexts('voice');

/** In order of preference. Firefox records the first, Chrome the second and Safari the third. */
const FORMATS = ['audio/ogg;codecs=opus', 'audio/webm;codecs=opus', 'audio/mp4'];
const BITS_PER_SECOND = 48_000;
/** A recording stops by itself after this many seconds. */
const MAX_SECONDS = 15 * 60;

const failure = (detail) => new Problem(0, { title: t('voice.failed'), detail });

/**
 * Records until the agent stops or `signal` is aborted, with the controls at the end of `parent`.
 * Returns { file, kind, playback }, or null if the recording was discarded. Throws a Problem.
 */
export async function recordVoice(parent, signal) {
    if (!isSecureContext) throw failure(t('voice.insecure'));
    const mimeType = FORMATS.find((type) => globalThis.MediaRecorder?.isTypeSupported(type));
    if (!mimeType || !navigator.mediaDevices) throw failure(t('voice.unsupported'));
    const stream = await openMicrophone();
    try {
        if (signal.aborted) return null;
        const options = { mimeType, audioBitsPerSecond: BITS_PER_SECOND };
        const recording = await capture(new MediaRecorder(stream, options), parent, signal);
        if (!recording) return null;
        const file = await voiceFile(recording.blob, mimeType);
        return { file, kind: 'voice', playback: { duration: recording.seconds } };
    } catch (error) {
        throw error instanceof Problem ? error : failure(t('voice.unsupported'));
    } finally {
        for (const track of stream.getTracks()) track.stop();
    }
}

async function openMicrophone() {
    try {
        return await navigator.mediaDevices.getUserMedia({ audio: { channelCount: 1 } });
    } catch ({ name }) {
        if (name === 'NotAllowedError' || name === 'SecurityError') {
            throw failure(t('voice.denied'));
        }
        throw failure(name === 'NotFoundError' ? t('voice.missing') : t('voice.busy'));
    }
}

/** Runs the recorder, which also stops when the microphone is unplugged. */
async function capture(recorder, parent, signal) {
    const chunks = [];
    let isDiscarded = false;
    const stop = () => recorder.state !== 'inactive' && recorder.stop();
    const clock = h('span.elapsed', { role: 'timer' }, '0:00');
    const stopButton = h('button', { type: 'button', onclick: stop }, t('voice.stop'));
    const bar = h('div.recording', { 'data-unsaved': true },
        icon('mic'), h('span', { role: 'status' }, t('voice.recording')), clock, stopButton,
        iconButton('close', t('voice.discard'), () => {
            isDiscarded = true;
            stop();
        }));
    const stopped = new Promise((done) => { recorder.onstop = done; });
    recorder.ondataavailable = ({ data }) => chunks.push(data);
    recorder.start();
    signal.addEventListener('abort', stop);
    const start = performance.now();
    const elapsed = () => (performance.now() - start) / 1000;
    const timer = setInterval(() => {
        const seconds = Math.floor(elapsed());
        setText(clock, `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`);
        if (seconds >= MAX_SECONDS || !bar.isConnected) stop();
    }, 250);
    parent.append(bar);
    if (!isInField()) stopButton.focus();
    await stopped;
    clearInterval(timer);
    if (bar.contains(document.activeElement)) offerComposer();
    bar.remove();
    const seconds = Math.max(1, Math.round(elapsed()));
    return isDiscarded ? null : { blob: new Blob(chunks), seconds };
}

async function voiceFile(blob, mimeType) {
    const parts = mimeType.startsWith('audio/webm')
        ? webmToOgg(new Uint8Array(await blob.arrayBuffer())) : [blob];
    const [name, type] = mimeType === 'audio/mp4'
        ? ['voice.m4a', 'audio/mp4'] : ['voice.ogg', 'audio/ogg'];
    const file = new File(parts, name, { type });
    if (!file.size) throw failure(t('voice.empty'));
    return file;
}
