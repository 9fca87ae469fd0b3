// The files of one canned reply. A chosen file is uploaded at once; saving the form attaches it.

import { remove } from '../../lib/api.js';
import { objection, refuse, STORED_BYTES } from '../../lib/attachable.js';
import { h, icon, iconButton } from '../../lib/dom.js';
import { sizeText } from '../../lib/format.js';
import { t } from '../../lib/i18n.js';
import { alertOf } from '../../lib/notice.js';
import { storeFile } from '../../state/upload.js';
import { announceEdit } from './controls.js';
import { checked } from './validation.js';

const MAX_FILES = 10;

/** A control for a project's stored files: { node, value() }. */
export function replyFiles(project, stored) {
    /** By element, in order. A file has no `id` until its upload ends. */
    const files = new Map();
    const picker = h('input', {
        type: 'file', multiple: true, hidden: true, 'aria-label': t('file.attach'),
        onchange: async () => {
            const reasons = new Set();
            const uploads = [...picker.files].map((file) => reserve(file, reasons));
            refuse([...reasons]);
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

    /** Gives a file its place and returns the function that uploads it, or adds a reason. */
    function reserve(file, reasons) {
        const reason = objection(file, { limit: STORED_BYTES }) ?? (files.size >= MAX_FILES
            && t('projects.messages.tooManyFiles', { limit: MAX_FILES }));
        if (reason) {
            reasons.add(reason);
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
