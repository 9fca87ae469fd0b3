// Files to be sent with the next answer: chosen, dropped or pasted, each a row of a strip with its
// name, size and a small picture. The text that is being written is the caption of the first.

import { newKey, Problem } from '../../lib/api.js';
import { h, icon, reconcile } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { sizeText } from './files.js';
import { alertOf, explain } from '../../lib/notice.js';
import { changed, isWritable, session, talk } from '../../state/store.js';
import { sendFile } from '../../state/upload.js';

/** What Telegram takes from bots as photos, and gives back to them as documents, in bytes. */
const PHOTO = 10 * 1024 * 1024;
const DOCUMENT = 20 * 1024 * 1024;
/** Telegram's limit for what stands under a file, in characters. */
export const CAPTION = 1_024;
/** Files in one strip. */
const MOST = 10;
const PREVIEW = 44;
const PICTURES = ['image/jpeg', 'image/png', 'image/webp'];

/** Builds the strip and its button; gives { node, button, opened, add, isEmpty, send, draw }. */
export function openAttachments({ onChanged }) {
    let id = null;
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
    const node = h('div', strip, picker);

    const files = () => (id ? talk(id).files : []);

    function add(chosen) {
        if (!id || !isWritable()) return;
        for (const file of chosen) {
            const problem = objection(file, files().length);
            if (problem) alertOf(problem);
            else files().push(entry(file));
        }
        onChanged();
        changed();
    }

    function draw() {
        const isOn = isWritable();
        button.disabled = !isOn;
        strip.hidden = !files().length;
        reconcile(strip, files().map((each) => ({
            key: each.key, each, isOn,
            stamp: JSON.stringify([each.kind, each.isSending, each.problem?.title, isOn]),
        })), (shown) => row(shown, removed));
    }

    function removed(each) {
        talk(id).files = files().filter((other) => other !== each);
        onChanged();
        changed();
    }

    return {
        node, button, add, draw,
        isEmpty: () => !files().length,
        opened(next) { id = next; },
        send: sendAll,
    };
}

/** What speaks against a file; null: nothing. */
function objection(file, count) {
    const { name, size } = file;
    const says = (detail) => new Problem(0, { title: t('file.notAttached'), detail });
    if (count >= MOST) return says(t('file.tooMany', { limit: MOST }));
    if (!size) return says(t('file.empty', { name }));
    return size > DOCUMENT ? says(t('file.tooLarge', { name, size: sizeText(size) })) : null;
}

function entry(file) {
    const mayBePhoto = PICTURES.includes(file.type) && file.size <= PHOTO;
    return {
        key: newKey(), file, mayBePhoto, kind: mayBePhoto ? 'photo' : 'document',
        isSending: false, problem: null, request: null, bar: null,
    };
}

function row({ each, isOn }, removed) {
    const { file, mayBePhoto, kind, isSending, problem } = each;
    const choice = mayBePhoto && h('select', {
        'aria-label': t('file.sendAs', { name: file.name }), disabled: isSending,
        onchange: (event) => {
            each.kind = event.currentTarget.value;
            changed();
        },
    }, h('option', { value: 'photo', selected: kind === 'photo' }, t('file.asPhoto')),
    h('option', { value: 'document', selected: kind === 'document' }, t('file.asDocument')));
    each.bar = isSending ? h('progress', {
        max: '1', value: 0, 'aria-label': t('file.sending', { name: file.name }),
    }) : null;
    return h(problem ? 'li.refused' : 'li',
        mayBePhoto ? preview(file) : icon('clip'),
        h('span.named', h('span', { dir: 'auto' }, file.name),
            h('span.size', sizeText(file.size)), each.bar,
            problem && h('span.why', { role: 'alert' }, explain(problem))),
        choice,
        h('button.bare', {
            type: 'button', 'aria-label': t('file.remove', { name: file.name }),
            disabled: isSending || !isOn,
            onclick: () => removed(each),
        }, icon('close')));
}

/** A small picture, drawn on a canvas: the page's policy allows no other sources of pictures. */
function preview(file) {
    const canvas = h('canvas', { width: PREVIEW, height: PREVIEW, 'aria-hidden': 'true' });
    createImageBitmap(file).then((picture) => {
        const scale = Math.max(PREVIEW / picture.width, PREVIEW / picture.height);
        const [width, height] = [picture.width * scale, picture.height * scale];
        canvas.getContext('2d').drawImage(
            picture, (PREVIEW - width) / 2, (PREVIEW - height) / 2, width, height);
        picture.close();
    }).catch(() => canvas.replaceWith(icon('clip')));
    return canvas;
}

/**
 * Sends a session's files in order, the first with the words; stops at the first that is not
 * taken, which stays in the strip with its reason. Gives { problem, isCaptionSent }.
 */
async function sendAll(id, { text, entities }, confirmed) {
    const one = talk(id);
    let isCaptionSent = false;
    // What is attached meanwhile waits for the next answer.
    for (const each of [...one.files]) {
        if (!one.files.includes(each)) continue;
        const words = isCaptionSent ? { text: '', entities: [] } : { text, entities };
        const problem = await sendOne(id, each, words, confirmed);
        if (problem) return { problem, isCaptionSent };
        isCaptionSent = true;
        one.files = one.files.filter((other) => other !== each);
        changed();
    }
    return { problem: null, isCaptionSent };
}

async function sendOne(id, each, { text, entities }, confirmed) {
    const wanted = { kind: each.kind, caption: text, entities, confirm: confirmed };
    // The same again is the same request: what the node may have taken is not sent twice.
    const stamp = JSON.stringify(wanted);
    if (each.request?.stamp !== stamp) each.request = { stamp, key: newKey() };
    Object.assign(each, { isSending: true, problem: null });
    changed();
    try {
        const more = { key: each.request.key, etag: session(id)?.version };
        await sendFile(id, each.file, { ...wanted, ...more }, (part) => {
            if (each.bar) each.bar.value = part;
        });
        return null;
    } catch (problem) {
        if (!problem.isUncertain) each.request = null;
        each.problem = problem;
        return problem;
    } finally {
        each.isSending = false;
        changed();
    }
}
