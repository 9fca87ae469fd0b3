// The picture of a step. A chosen file is uploaded at once; saving the draft keeps it.

import { objection, PICTURE_TYPES, refuse, STORED_BYTES } from '../../lib/attachable.js';
import { h, icon, iconButton } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { alertOf } from '../../lib/notice.js';
import { storeFile } from '../../state/upload.js';

await loadTexts('menu');

export const pictureOf = (project, { picture }) => picture && h('img',
    { src: `/api/v1/projects/${project}/files/${picture}`, alt: t('menu.picture.alt') });

export function pictureControl(editor, step) {
    const node = h('div.mn-picture');
    const picker = h('input', {
        type: 'file', accept: PICTURE_TYPES.join(), hidden: true,
        'aria-label': t('menu.picture.add'),
        onchange: () => picker.files.length && upload(picker.files[0]),
    });
    const button = h('button', {
        type: 'button', 'data-field': 'picture', onclick: () => picker.click(),
    });

    function change(picture) {
        step.picture = picture;
        draw();
        editor.edited();
    }

    async function upload(file) {
        picker.value = '';
        const reason = objection(file, { limit: STORED_BYTES, isPicture: true });
        if (reason) {
            refuse([reason], t('menu.picture.failed'));
            return;
        }
        const bar = h('progress',
            { max: '1', value: 0, 'aria-label': t('menu.picture.uploading') });
        node.append(bar);
        await editor.waitFor(storeFile(editor.project, file, (part) => { bar.value = part; })
            .then(({ id }) => change(id), (problem) => alertOf(problem, t('menu.picture.failed'))));
        bar.remove();
    }

    function draw() {
        const hasFocus = node.contains(document.activeElement);
        button.replaceChildren(
            icon('picture'), step.picture ? t('menu.picture.replace') : t('menu.picture.add'));
        node.replaceChildren(...[pictureOf(editor.project, step), button, picker,
            step.picture && iconButton('close', t('menu.picture.remove'), () => change(null)),
        ].filter(Boolean));
        if (hasFocus) button.focus();
    }

    draw();
    return node;
}
