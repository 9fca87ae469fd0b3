// The picture or file of a draft. A chosen file is uploaded at once; saving the draft keeps it.

import { objection, PICTURE_TYPES, refuse, STORED_BYTES } from '../../lib/attachable.js';
import { h, icon, iconButton } from '../../lib/dom.js';
import { sizeText } from '../../lib/format.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { alertOf } from '../../lib/notice.js';
import { storeFile } from '../../state/upload.js';

await Promise.all([loadTexts('broadcast'), loadTexts('menu'), loadTexts('projects')]);

export function attachmentControl(editor) {
    const { draft } = editor;
    const node = h('div.mn-picture');

    function change(file, fileAs = draft.fileAs) {
        Object.assign(draft, { file, fileAs });
        draw();
        editor.edited();
    }

    async function upload(file, fileAs) {
        const reason = objection(file, { limit: STORED_BYTES, isPicture: fileAs === 'picture' });
        if (reason) {
            refuse([reason]);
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
