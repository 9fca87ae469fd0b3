// Checks of form controls, with each error shown next to its control.

import { h, set } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';

await loadTexts('projects');

const checks = new WeakMap();
const errors = new WeakMap();
let serial = 0;

/** Gives a control a check, which returns an error text for a bad value. Returns the control. */
export function checked(control, check) {
    checks.set(control, check);
    return set(control, { 'data-checked': true });
}

/** The error for a text that is missing or longer than `limit` bytes. */
export function textError(text, limit, isRequired = true) {
    if (isRequired && !text.trim()) return t('projects.error.required');
    const size = new TextEncoder().encode(text).length;
    return size > limit && t('projects.error.tooLong', { size, limit });
}

/** Shows an error at the end of the control's row, or removes it if `text` is empty. */
function mark(control, text) {
    const old = errors.get(control);
    const described = (control.getAttribute('aria-describedby') ?? '').split(' ')
        .filter((id) => id && id !== old?.id);
    old?.remove();
    errors.delete(control);
    if (text) {
        const error = h('p.ps-error', { id: `error${++serial}` }, text);
        control.closest('li, .ps-control, .field, fieldset').append(error);
        errors.set(control, error);
        described.push(error.id);
    }
    set(control, {
        'aria-invalid': text ? 'true' : null, 'aria-describedby': described.join(' ') || null,
    });
}

function recheck(control) {
    const text = !control.closest('[hidden]') && checks.get(control)?.(control.value);
    mark(control, text);
    return !text;
}

/** A folded control can neither show its error nor take the focus. */
const unfold = (control) => control.closest('details')?.setAttribute('open', '');

/** Shows an error that only the server could find. Returns false, for "not saved". */
export function reject(control, text) {
    mark(control, text);
    unfold(control);
    control.focus();
    return false;
}

/** Checks the visible controls and focuses the first bad one. Returns whether all are valid. */
export function validate(form) {
    const bad = [...form.querySelectorAll('[data-checked]')].filter((each) => !recheck(each));
    bad.forEach(unfold);
    bad[0]?.focus();
    return !bad.length;
}

/** Removes the errors that the user has corrected. */
export function revalidate(form) {
    for (const control of form.querySelectorAll('[aria-invalid]')) recheck(control);
}
