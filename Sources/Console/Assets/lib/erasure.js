// Closes the notices and dialogs about somebody who is erased. Their subject is a session's ID, or
// the result of `personIn`.

import { leaveField } from './dom.js';
import { t } from './i18n.js';

/** @type {Set<string>} */
const erased = new Set();

/** @param {string} subject */
export const wasErased = (subject) => erased.has(subject);

/** After a restore, which ends every sign-in, an ID can belong to another session. */
export const forgetErasures = () => erased.clear();

/**
 * A customer or a group's member. One who returns after an erasure is a new subject.
 * @type {(project: string, id: string) => string}
 */
export function personIn(project, id) {
    let subject = `${project}/${id}`;
    while (erased.has(subject)) subject += '+';
    return subject;
}

/**
 * Ties a dialog, a notice or an element with only a name to its subject, and returns it.
 * @type {<T extends HTMLElement>(subject: string, node: T) => T}
 */
export function concerning(subject, node) {
    node.dataset.subject = subject;
    if (erased.has(subject)) queueMicrotask(() => clear(node));
    return node;
}

/** @param {Element} node */
function clear(node) {
    if (node instanceof HTMLDialogElement) {
        node.close();
        // The rest of a text must not go to the field behind the dialog.
        leaveField();
    } else if (node.matches('.notice, .toast')) node.remove();
    else node.textContent = t('list.erasedCustomer');
}

/** @type {(subject: string, selector?: string) => void} */
export function clearAbout(subject, selector = '*') {
    document.querySelectorAll(`:is(${selector})[data-subject="${subject}"]`).forEach(clear);
    dispatchEvent(new CustomEvent('erased', { detail: subject }));
}

/**
 * The subjects of the warnings and dialogs that stay until they are closed.
 * @returns {string[]}
 */
export const lastingSubjects = () => Array.from(
    document.querySelectorAll(':is(.lasting, dialog, dialog *)[data-subject]'),
    (node) => node.getAttribute('data-subject') ?? '');

/** @param {string} subject */
export function markErased(subject) {
    if (erased.has(subject)) return;
    erased.add(subject);
    clearAbout(subject);
}
