// Decides whether a paste or a drop means files or text.

import { filesOf } from '../attachable.js';

/** Whether a drag event carries files. */
export const hasFiles = (event) => [...event.dataTransfer?.types ?? []].includes('Files');

/**
 * The files to attach; none if the text should be pasted. Spreadsheets and word processors add a
 * picture of the copied text. File managers and browsers add the name or address of a copied file.
 */
export function pastedFiles(clipboard) {
    const files = filesOf(clipboard);
    if (!files.length || files.some((file) => !file.type.startsWith('image/'))) return files;
    const html = clipboard.getData('text/html');
    const lines = clipboard.getData('text/plain').split(/[\r\n]+/)
        .map((line) => line.trim()).filter(Boolean);
    if (lines.length && /<table\b/i.test(html)) return [];
    const isReference = (line) => (html && !/<img\b/i.test(html) ? false
        : files.some(({ name }) => namesFile(line, name))
            || (html && /^(https?|blob|data):\S+$/i.test(line)));
    return lines.every(isReference) ? files : [];
}

/** Whether a line is a file's URL, path or name. The Finder may leave out the extension. */
function namesFile(line, name) {
    const last = line.split(/[/\\]/).at(-1).normalize();
    return line.startsWith('file://')
        || [name, name.replace(/\.[^.]*$/, '')].some((each) => each.normalize() === last);
}
