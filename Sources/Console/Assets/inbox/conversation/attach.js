// Files to be sent with the next answer: chosen, dropped, pasted, recorded or from a canned reply.
// Each is a row of a strip. The text that is being written is the caption of the first.

import { newKey, Problem } from '../../lib/api.js';
import { checkReadable, objection, PICTURE_TYPES, refuse } from '../../lib/attachable.js';
import { h, icon, iconButton, reconcile } from '../../lib/dom.js';
import { sizeText } from '../../lib/format.js';
import { t } from '../../lib/i18n.js';
import { queued } from '../../lib/modules.js';
import { alertNotLoaded, alertOf, explain } from '../../lib/notice.js';
import { isWritable } from '../../state/store.js';
import { cancelRequests } from '../../state/unsent.js';
import { contentOf, UPLOAD_BYTES } from './sendfiles.js';
import { addFile, countEdit, removeFiles, updateFiles } from '../../state/composer/changes.js';

/** What Telegram takes from bots as photos, in bytes. */
const PHOTO = 10 * 1024 * 1024;
/** Telegram's limit for what stands under a file, in characters. */
export const CAPTION = 1_024;
/** Files in one strip. */
const MOST = 10;
const PREVIEW = 44;
const AUDIO = ['audio/ogg', 'audio/mpeg', 'audio/mp4', 'audio/x-m4a'];

/** Builds the strip and its buttons for a session's unsent work. */
export function openAttachments(work) {
    const picker = h('input', {
        type: 'file', multiple: true, hidden: true, tabindex: '-1',
        'aria-label': t('file.picker'), onchange: () => {
            add([...picker.files]);
            picker.value = '';
        },
    });
    const button = h('button.bare.clip', {
        type: 'button', title: t('file.attach'), 'aria-label': t('file.attach'),
        onclick: () => picker.click(),
    }, icon('clip'));
    const strip = h('ul.attached', { 'aria-label': t('file.attached') });
    const microphone = iconButton('mic', t('file.record'),
        () => { if (!recording) recorded = record(); });
    const node = h('div', strip, picker);
    /** Aborted to end the recording in progress, which is then attached. */
    let recording = null;
    /** Resolves to whether the last recording was attached to the session that is still shown. */
    let recorded = null;

    const files = () => work.state.files;
    /** The object URLs of the voice messages, by key. */
    const sources = new Map();

    function add(chosen) {
        work.apply(countEdit);
        const reasons = [];
        const surplus = [];
        for (const file of chosen) {
            // A canned reply that is inserted again, as after Undo, has its files here already.
            if (file.url && files().some((each) => each.file.url === file.url)) continue;
            const reason = objection(file, { limit: UPLOAD_BYTES });
            if (reason) reasons.push(reason);
            else if (files().length >= MOST) surplus.push(file);
            else attach(entry(file));
        }
        if (surplus.length) {
            const leftOut = t('file.leftOut', { name: surplus[0].name, count: surplus.length });
            reasons.unshift(`${leftOut} ${t('file.tooMany', { limit: MOST })}`);
        }
        refuse(reasons);
    }

    /** The file is listed before it is read, so that an immediate Enter includes it. */
    function attach(each) {
        work.apply(addFile, each);
        if (each.file.url) return;
        checkReadable(each.file).catch((problem) => {
            refuse([problem.title]);
            work.apply(removeFiles, [each.key]);
        });
    }

    async function record() {
        if (files().length >= MOST) {
            refuse([t('file.tooMany', { limit: MOST })]);
            return false;
        }
        work.apply(countEdit);
        recording = new AbortController();
        let voice = null;
        try {
            const { recordVoice } = await queued(() => import('./recorder.js'));
            voice = await recordVoice(node, recording.signal);
            if (voice) work.apply(addFile, { ...entry(voice.file), ...voice });
        } catch (problem) {
            if (problem instanceof Problem) alertOf(problem);
            else alertNotLoaded();
        }
        recording = null;
        return Boolean(voice) && node.isConnected;
    }

    function draw() {
        const isOn = isWritable();
        button.disabled = !isOn;
        microphone.disabled = !isOn;
        // The microphone must not stay on without its controls.
        if (node.closest('[hidden]')) recording?.abort();
        strip.hidden = !files().length;
        const count = strip.children.length;
        reconcile(strip, files().map((each) => ({
            key: each.key, each, isOn,
            stamp: JSON.stringify([each.kind, each.isSending, each.problem?.title, isOn]),
        })), (shown) => row(shown, work, sources));
        files().forEach(({ progress }, at) => {
            strip.children[at].querySelector('progress')?.setAttribute('value', progress);
        });
        if (files().length > count) strip.scrollTop = strip.scrollHeight;
        release(files());
    }

    function release(kept) {
        for (const [key, source] of sources) {
            if (!kept.some((each) => each.key === key)) URL.revokeObjectURL(source);
        }
    }

    return {
        node, add, draw, buttons: [button, microphone],
        isRecording: () => Boolean(node.querySelector('.recording')),
        finishRecording() {
            recording.abort();
            return recorded;
        },
        close() {
            recording?.abort();
            release([]);
        },
    };
}

/** The kinds that a file can be sent as. The first is the default. */
function kindsOf({ type, size }) {
    if (PICTURE_TYPES.includes(type) && size <= PHOTO) return ['photo', 'document'];
    if (type === 'video/mp4') return ['video', 'document'];
    return AUDIO.includes(type) ? ['document', 'voice'] : ['document'];
}

/** `file` is a File, or a stored file as { name, size, type, url }. */
const entry = (file) => ({ key: newKey(), file, kind: kindsOf(file)[0], isSending: false });

function row({ each, isOn }, work, sources) {
    const { file, kind, isSending, problem } = each;
    const kinds = kindsOf(file);
    const names = {
        photo: t('file.asPhoto'), video: t('file.asVideo'), voice: t('file.asVoice'),
        document: t('file.asDocument'),
    };
    const choice = kinds.length > 1 && h('select', {
        'aria-label': t('file.sendAs', { name: file.name }), disabled: isSending,
        onchange: ({ target }) => work.apply(updateFiles, [each.key], { kind: target.value }),
    }, kinds.map((value) => h('option', { value, selected: value === kind }, names[value])));
    const bar = isSending
        && h('progress', { 'aria-label': t('file.sending', { name: file.name }) });
    return h(problem ? 'li.refused' : 'li',
        kinds.includes('photo') ? preview(file) : icon(kind === 'voice' ? 'mic' : 'clip'),
        h('span.named', h('span', { dir: 'auto' }, file.name),
            h('span.size', sizeText(file.size)), bar,
            problem && h('span.why', { role: 'alert' }, explain(problem))),
        choice,
        isSending ? h('button.quiet', {
            type: 'button', onclick: () => cancelRequests(work.id, 'file'),
        }, t('file.cancelUpload')) : h('button.bare', {
            type: 'button', 'aria-label': t('file.remove', { name: file.name }), disabled: !isOn,
            onclick: () => work.apply(removeFiles, [each.key]),
        }, icon('close')),
        kind === 'voice' && player(each, sources));
}

/** Lets the agent listen before sending. */
function player({ key, file }, sources) {
    if (!file.url && !sources.has(key)) sources.set(key, URL.createObjectURL(file));
    return h('audio', {
        controls: true, src: file.url ?? sources.get(key),
        'aria-label': t('file.listen', { name: file.name }),
    });
}

/** A small picture, drawn on a canvas: the page's policy allows no other sources of pictures. */
function preview(file) {
    const canvas = h('canvas', { width: PREVIEW, height: PREVIEW, 'aria-hidden': 'true' });
    contentOf(file).then(createImageBitmap).then((picture) => {
        const scale = Math.max(PREVIEW / picture.width, PREVIEW / picture.height);
        const [width, height] = [picture.width * scale, picture.height * scale];
        canvas.getContext('2d').drawImage(
            picture, (PREVIEW - width) / 2, (PREVIEW - height) / 2, width, height);
        picture.close();
    }).catch(() => canvas.replaceWith(icon('clip')));
    return canvas;
}
