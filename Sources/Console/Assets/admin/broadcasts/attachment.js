// The picture or file of a draft. A chosen file is uploaded at once; saving the draft keeps it.

import { Problem } from '../../lib/api.js';
import { h, icon, iconButton } from '../../lib/dom.js';
import { sizeText } from '../../lib/format.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { alertOf } from '../../lib/notice.js';
import { storeFile } from '../../state/upload.js';
import { MAX_BYTES, PICTURE_TYPES } from '../menus/picture.js';

await Promise.all([loadTexts('broadcast'), loadTexts('projects')]);

export function attachmentControl(editor) {
    const { draft } = editor;
    const node = h('div.mn-picture');

    function change(file, fileAs = draft.fileAs) {
        Object.assign(draft, { file, fileAs });
        draw();
        editor.edited();
    }

    async function upload(file, fileAs) {
        const isPicture = fileAs === 'picture';
        const isWrongType = isPicture && !PICTURE_TYPES.includes(file.type);
        if (isWrongType || !file.size || file.size > MAX_BYTES) {
            const detail = isPicture ? t('menu.picture.unfit') : t('broadcast.file.unfit');
            alertOf(new Problem(0, { title: t('file.notAttached'), detail }));
            return;
        }
        const bar = h('progress',
            { max: '1', value: 0, 'aria-label': t('projects.messages.uploading', file) });
        node.append(bar);
        await editor.waitFor(storeFile(editor.project, file, (part) => { bar.value = part; }).then(
            (stored) => change(stored, fileAs),
            (problem) => alertOf(problem, t('file.notAttached'))));
        bar.remove();
    }

    function chooser(fileAs, symbol, label, accept) {
        const picker = h('input', {
            type: 'file', accept, hidden: true, 'aria-label': label,
            onchange: () => {
                if (picker.files.length) upload(picker.files[0], fileAs);
                picker.value = '';
            },
        });
        return [h('button', {
            type: 'button', 'data-field': 'fileId', onclick: () => picker.click(),
        }, icon(symbol), label), picker];
    }

    function chosen(file) {
        const remove = iconButton('close', t('file.remove', file), () => change(null));
        remove.dataset.field = 'fileId';
        return [icon(draft.fileAs === 'picture' ? 'picture' : 'clip'), h('bdi', file.name),
            h('span.hint', sizeText(file.size)), remove];
    }

    function draw() {
        const hasFocus = node.contains(document.activeElement);
        node.replaceChildren(...(draft.file ? chosen(draft.file) : [
            ...chooser('picture', 'picture', t('menu.picture.add'), PICTURE_TYPES.join()),
            ...chooser('document', 'clip', t('broadcast.file.add'))]));
        if (hasFocus) node.querySelector('button').focus();
    }

    draw();
    return node;
}
