// One field of the profile card. It is saved on Enter and when it loses the focus. Until then, the
// agent's text is an edit, which live updates never replace. A field takes text before its value
// has loaded, but such an edit replaces a value only if the agent confirms that.

import { h, icon, set } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { alertOf, explain, warn } from '../../lib/notice.js';
import { controlText, readValue, valueControl, valueText } from '../../lib/profiles.js';
import { isWebURL } from '../../lib/rules.js';
import { state } from '../../state/store.js';
import { editProfile } from '../../state/composer/changes.js';

await loadTexts('profile');

/**
 * An edit in `work` is { text, base, isSaving, error, canRetry }, where `base` is the stored value
 * when the edit began. A value that has not loaded is undefined, and `read(key)` waits for it.
 * `name` is the customer's. Returns { node, draw(value, isOff), leave() }.
 */
export function fieldRow(field, { work, read, save, name }) {
    const { key, label, type } = field;
    const id = `profile-${key}`;
    // Unlike an input, a text area wraps long values and keeps their line breaks.
    const control = type !== 'text' ? valueControl(field, t('profile.unset')) : h('textarea', {
        rows: 1, dir: 'auto', enterkeyhint: 'done',
    });
    const link = type === 'link' && h('a.bare', {
        target: '_blank', rel: 'noopener noreferrer', title: t('profile.open', { label }),
        'aria-label': t('profile.open', { label }),
    }, icon('link'));
    const note = h('div.profile-note', { id: `${id}-note`, role: 'status' });
    const node = h('div.profile-field', h('label', { htmlFor: id, dir: 'auto' }, label),
        h('div.profile-value', set(control, { id, 'aria-describedby': note.id }), link), note);
    const notSaved = t('profile.notSaved', { label, name });
    const current = () => work.state.profileEdits.get(key);
    const keep = (edit) => work.apply(editProfile, key, edit);
    let stored;
    let noteStamp = null;
    /** A date input reports a change for each typed digit, and only one for its calendar. */
    let isKeyDown = false;
    control.value = current()?.text ?? '';

    function edited() {
        const before = current();
        // An earlier value that is still being saved is no change by someone else.
        const base = before ? before.base : stored;
        keep({ text: control.value, base, sent: before?.sent });
    }

    function discard() {
        keep(null);
        control.value = controlText(stored);
    }

    async function commit() {
        const edit = current();
        if (!edit || edit.isSaving || !state.me) return;
        const { value, error } = readValue(field, control);
        if (error) {
            keep({ ...edit, error, canRetry: false });
            if (!node.isConnected) warn(notSaved, error, work.id);
            return;
        }
        const isEarly = edit.base === undefined;
        if ((value === stored || (isEarly && value === null)) && edit.sent === undefined) {
            discard();
            return;
        }
        const needsConsent = () => {
            if (!isEarly || [undefined, null, value].includes(stored)) return false;
            if (!node.checkVisibility()) warn(notSaved, unseenText(), work.id);
            return true;
        };
        if (needsConsent()) return;
        keep({ text: edit.text, base: edit.base, isSaving: true, sent: value });
        const isNewest = () => current()?.isSaving && current().sent === value;
        try {
            if (isEarly) stored = await read(key);
            if (needsConsent()) {
                keep(current() && { text: current().text });
                return;
            }
            await save({ fields: { [key]: value } }, `${label}: ${valueText(field, value)}`);
            keep(isNewest() ? null : current() && { ...current(), base: value });
        } catch (problem) {
            if (work.state.isErased) return;
            const failure = { isSaving: false, error: explain(problem), canRetry: true };
            if (isNewest()) keep({ ...current(), ...failure });
            if (state.me && !node.checkVisibility()) alertOf(problem, notSaved, null, work.id);
        }
    }

    const unseenText = () => t('profile.hasValue', { value: valueText(field, stored) });

    function replace() {
        keep({ ...current(), base: stored });
        // The button is about to disappear.
        control.focus();
        commit();
    }

    /** An edit that has failed stays as it is until the agent changes or repeats it. */
    function leave() {
        if (!current()?.error) commit();
    }

    control.addEventListener('input', edited);
    control.addEventListener('change', () => {
        if (control.matches('select') || (type === 'date' && !isKeyDown)) commit();
    });
    control.addEventListener('keyup', () => { isKeyDown = false; });
    control.addEventListener('keydown', (event) => {
        isKeyDown = true;
        if (event.key === 'Enter' && !event.shiftKey && !control.matches('select')) {
            // On a date input, Enter also opens the calendar.
            if (type !== 'date' || current()) event.preventDefault();
            commit();
        } else if (event.key === 'Escape' && current() && !current().isSaving) {
            event.stopPropagation();
            discard();
        }
    });
    // The panel moves its cards when one appears or goes, and then restores the focus.
    control.addEventListener('blur', () => queueMicrotask(() => {
        isKeyDown = false;
        if (work.state.isErased) return;
        // After a change of the schema, a new row continues the edit.
        if (!node.isConnected && document.getElementById(id)) return;
        if (!control.validity.valid && !current()) edited();
        if (document.activeElement !== control || !document.hasFocus()) leave();
    }));

    /** Pressing it leaves the focus in the control, because a blur would save the edit. */
    const action = (text, onclick) => h('button.quiet', {
        type: 'button', onclick, onmousedown: (event) => event.preventDefault(),
    }, text);

    const overtakenText = () => (stored === null ? t('profile.clearedByOther')
        : t('profile.changedByOther', { value: valueText(field, stored) }));

    function drawNote(edit) {
        const isOvertaken = Boolean(edit) && !edit.isSaving
            && ![undefined, edit.base ?? null, edit.sent].includes(stored);
        const isUnseen = isOvertaken && edit.base === undefined;
        const stamp = JSON.stringify([edit?.error, isOvertaken && [stored], isUnseen]);
        if (stamp === noteStamp) return;
        noteStamp = stamp;
        set(control, { 'aria-invalid': edit?.error ? 'true' : null });
        note.replaceChildren(...[
            edit?.error && h('p.said', edit.error),
            isOvertaken && h('p.profile-overtaken', isUnseen ? unseenText() : overtakenText()),
            isUnseen && action(t('profile.replace'), replace),
            edit?.canRetry && action(t('common.retry'), commit),
            (edit?.error || isOvertaken) && action(t('profile.discard'), discard),
        ].filter(Boolean));
    }

    function draw(value, isOff) {
        stored = value;
        const edit = current();
        // A half-typed date has no value yet, and reports no input.
        const isKept = Boolean(edit) || control.validity.badInput;
        if (!isKept && control.value !== controlText(value)) control.value = controlText(value);
        const isList = control.matches('select');
        // In a list, the first key would choose a value.
        control.disabled = isOff || (isList && value === undefined);
        // "Not set" may not be true of a value that has not loaded.
        if (!isList) set(control, { placeholder: value === undefined ? '…' : t('profile.unset') });
        control.classList.toggle('unset', !control.value);
        if (link) set(link, { hidden: !isWebURL(value), href: isWebURL(value) && value });
        drawNote(edit);
    }

    return { node, draw, leave };
}
