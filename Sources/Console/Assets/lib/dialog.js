// Modal dialogs on the browser's own <dialog>: focus stays inside, Escape closes.

import { h, icon, isPrintable, leaveField } from './dom.js';
import { concerning } from './erasure.js';
import { t } from './i18n.js';
import { notSaved } from './conflict.js';
import { inform, tell } from './notice.js';

const TYPING = ['keydown', 'beforeinput', 'compositionstart'];
/** A click on a field announces text as well. */
const AIMING = [...TYPING, 'pointerdown'];
const EDITING = [...TYPING, 'paste', 'cut', 'drop'];

let serial = 0;

/**
 * A browser fires `close` up to a frame late, when the user may be in another field or dialog. So
 * `node.close()` removes the dialog and fires that event itself, and the browser's is dropped.
 */
function closeAtOnce(node) {
    let isClosed = false;
    let isAnnounced = false;
    let hasInput = false;
    node.close = () => {
        if (isClosed) return;
        isClosed = true;
        HTMLDialogElement.prototype.close.call(node);
        node.remove();
        restoreCaret();
        node.dispatchEvent(new Event('close'));
    };
    // Escape and a phone's Back gesture. A capturing listener can prevent this.
    node.addEventListener('cancel', (event) => {
        if (event.target !== node || event.defaultPrevented) return;
        node.close();
        // The rest of an abandoned text must not go to the field behind the dialog.
        if (hasInput && !node.dataset.editsField) leaveField();
    });
    node.addEventListener('input', () => { hasInput = true; });
    node.addEventListener('close', (event) => {
        // Older browsers skip `cancel` if the user has not interacted with the dialog.
        node.close();
        if (isAnnounced) event.stopImmediatePropagation();
        isAnnounced = true;
    }, true);
}

/** After a dialog, Chromium can return the focus to a field without its caret, and ignore keys. */
function restoreCaret() {
    const focused = document.activeElement;
    if (!focused?.matches('textarea, rich-text')) return;
    focused.blur();
    focused.focus();
}

/** Shows a dialog with a title and any content; gives its element. */
export function dialog(title, ...content) {
    const id = `dialog${++serial}`;
    const node = h('dialog', { 'aria-labelledby': id },
        h('header', h('h2', { id }, title),
            h('button.bare', {
                type: 'button', 'aria-label': t('common.close'), onclick: () => node.close(),
            }, icon('close'))),
        ...content);
    closeAtOnce(node);
    document.body.append(node);
    node.showModal();
    return node;
}

/**
 * A form in a dialog. `submit` may throw a Problem, which is shown in the form; the dialog closes
 * when it returns anything but false. `reload` shows anew what was edited, if somebody else has
 * changed it meanwhile. `late` gets a problem that arrives after the dialog was closed. The
 * dialog closes if its `subject` is erased.
 */
export function formDialog(title, fields, {
    verb, submit, reload, late, subject, isDanger = false,
}) {
    const said = h('p.said', { role: 'alert' });
    const button = h(isDanger ? 'button.danger' : 'button.primary', { type: 'submit' }, verb);
    const form = h('form', {
        onsubmit: async (event) => {
            event.preventDefault();
            button.disabled = true;
            form.classList.add('submitting');
            said.textContent = '';
            let hasTyped = false;
            const typed = (input) => {
                hasTyped ||= input.type === 'pointerdown' ? input.target === form
                    : !input.key || isPrintable(input);
            };
            for (const type of AIMING) addEventListener(type, typed, true);
            try {
                if (await submit({ form, button, said }) === false || !node.open) return;
                node.close();
                // The rest of that text must not go to the field behind the dialog.
                if (hasTyped) leaveField();
            } catch (problem) {
                if (!node.open) late?.(problem);
                notSaved(said, problem, () => {
                    node.close();
                    reload?.();
                });
            } finally {
                for (const type of AIMING) removeEventListener(type, typed, true);
                form.classList.remove('submitting');
                button.disabled = false;
                // A disabled button loses the focus.
                const isLost = node.open && !hasTyped && document.activeElement === document.body;
                if (isLost) button.focus();
            }
        },
    }, fields, said, h('footer',
        h('button', { type: 'button', onclick: () => node.close() }, t('common.cancel')), button));
    for (const type of EDITING) form.addEventListener(type, refuseLateEdit, true);
    const node = dialog(title, form);
    return subject ? concerning(subject, node) : node;
}

/**
 * A form that is being saved takes no edit, which would be shown and then lost. Its fields are not
 * disabled, because `submit` reads, validates and focuses them.
 */
function refuseLateEdit(event) {
    const { target, type, key } = event;
    if (!target.closest?.('.submitting > :not(footer)') || ['Tab', 'Escape'].includes(key)) return;
    if (type === 'keydown' && (event.altKey || event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    event.stopPropagation();
    // A composition cannot be cancelled.
    if (type === 'compositionstart') leaveField();
}

/** Asks before something that cannot be taken back; gives whether it was confirmed. */
export function ask(title, text, verb) {
    return new Promise((resolve) => {
        const node = dialog(title, h('p', text), h('footer',
            h('button', { type: 'button', onclick: () => node.close() }, t('common.cancel')),
            h('button.danger', {
                type: 'button', onclick: () => { resolve(true); node.close(); },
            }, verb)));
        node.addEventListener('close', () => resolve(false));
    });
}

/** Shows what nobody can show again, to be copied. */
export function secretDialog(title, words, label, value) {
    const text = h('input.secret', {
        value, readonly: true, spellcheck: 'false', 'aria-label': label,
        onfocus: () => text.select(),
    });
    const node = dialog(title, h('p', words), text, h('footer',
        h('button', { type: 'button', onclick: () => copy(text) }, icon('copy'), t('common.copy')),
        h('button.primary', { type: 'button', onclick: () => node.close() }, t('common.done'))));
    text.focus();
}

/** Copies the value of a text field. */
export async function copy(text) {
    try {
        await navigator.clipboard.writeText(text.value);
        tell(t('common.copied'));
    } catch {
        text.select();
        inform(t('common.copyBlocked'), { detail: t('common.copyBlockedDetail') });
    }
}

let fieldSerial = 0;

/** A labelled control with an optional explanation below. */
export function field(label, control, hint) {
    const id = control.id || `field${++fieldSerial}`;
    control.id = id;
    if (hint) control.setAttribute('aria-describedby', `${id}-hint`);
    return h('div.field', h('label', { htmlFor: id }, label), control,
        hint && h('p.hint', { id: `${id}-hint` }, hint));
}

/** A choice of [value, name] pairs. */
export function select(options, value, attributes = {}) {
    const node = h('select', options.map(([key, name]) => h('option', { value: key }, name)),
        attributes);
    node.value = value;
    return node;
}
