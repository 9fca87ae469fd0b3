// The files of one canned reply. A chosen file is uploaded at once; saving the form attaches it.

import { Problem, remove } from '../../lib/api.js';
import { h, icon, iconButton } from '../../lib/dom.js';
import { sizeText } from '../../lib/format.js';
import { t } from '../../lib/i18n.js';
import { alertOf } from '../../lib/notice.js';
import { storeFile } from '../../state/upload.js';
import { announceEdit } from './controls.js';
import { checked } from './validation.js';

const MAX_FILES = 10;
const MAX_BYTES = 10 * 1024 * 1024;

/** Why a file cannot be added to `count` others; false if it can. */
function objection({ name, size }, count) {
    if (count >= MAX_FILES) return t('projects.messages.tooManyFiles', { limit: MAX_FILES });
    if (!size) return t('file.empty', { name });
    return size > MAX_BYTES && t('projects.messages.fileTooLarge', { name, size: sizeText(size) });
}

/** A control for a project's stored files: { node, value() }. */
export function replyFiles(project, stored) {
    /** By element, in order. A file has no `id` until its upload ends. */
    const files = new Map();
    const picker = h('input', {
        type: 'file', multiple: true, hidden: true, 'aria-label': t('file.attach'),
        onchange: async () => {
            const uploads = [...picker.files].map(reserve);
            picker.value = '';
            for (const upload of uploads) await upload?.();
        },
    });
    const button = checked(
        h('button', { type: 'button', onclick: () => picker.click() },
            icon('clip'), t('file.attach')),
        () => [...files.values()].some(({ id }) => !id) && t('projects.messages.waitForFiles'));
    const node = h('div.ps-files', button, picker);

    function append(file) {
        const chip = h('span.ps-file');
        files.set(chip, file);
        button.before(chip);
        return chip;
    }

    function drop(chip) {
        files.delete(chip);
        chip.remove();
        announceEdit(node);
    }

    function show(chip, file) {
        const { id, name, size, url, expiresAt } = file;
        files.set(chip, file);
        chip.replaceChildren(
            h('a', { href: url, download: name, dir: 'auto' }, name),
            h('span.hint', sizeText(size)),
            iconButton('close', t('file.remove', { name }), () => {
                drop(chip);
                button.focus();
                // Frees the space of an unsaved upload. If this fails, the file expires.
                if (expiresAt) remove(`/projects/${project}/files/${id}`).catch(() => {});
            }));
    }

    /** Gives a chosen file its place. Returns the function that uploads it. */
    function reserve(file) {
        const detail = objection(file, files.size);
        if (detail) {
            alertOf(new Problem(0, { title: t('file.notAttached'), detail }));
            return null;
        }
        const chip = append({});
        const label = t('projects.messages.uploading', { name: file.name });
        const bar = h('progress', { max: '1', value: 0, 'aria-label': label });
        chip.append(h('span', { dir: 'auto' }, file.name), bar);
        announceEdit(node);
        return async () => {
            try {
                show(chip, await storeFile(project, file, (part) => { bar.value = part; }));
                announceEdit(node);
            } catch (problem) {
                drop(chip);
                alertOf(problem, t('file.notAttached'));
            }
        };
    }

    for (const file of stored) show(append(file), file);
    return { node, value: () => [...files.values()].map(({ id }) => ({ id })) };
}
