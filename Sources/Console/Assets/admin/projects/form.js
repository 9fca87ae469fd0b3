// Settings forms: their rows, the save bar, and the protection of unsaved edits.

import { call } from '../../lib/api.js';
import { notSaved } from '../../lib/conflict.js';
import { formDialog } from '../../lib/dialog.js';
import { h, set } from '../../lib/dom.js';
import { full } from '../../lib/format.js';
import { t } from '../../lib/i18n.js';
import { tell } from '../../lib/notice.js';
import { guardEdits, mayLeave } from '../../lib/unsaved.js';
import { readMe } from '../../state/load.js';
import { revalidate, validate } from './validation.js';

let serial = 0;

/** A card of a settings tab, with an optional explanation. */
export const section = (title, text, ...content) => h('section.card.ps-card',
    h('h2', title), text && h('p.hint', text), ...content);

/** A control with the label and the explanation of the setting `name`. */
export function row(name, { node, input, unit }) {
    const id = `setting${++serial}`;
    const label = t(`projects.label.${name}`);
    set(input, { id, 'aria-describedby': `${id}-hint` });
    if (unit) set(unit, { 'aria-label': t('projects.unitOf', { label }) });
    return h('div.ps-setting',
        h('div', h('label', { htmlFor: id }, label),
            h('p.hint', { id: `${id}-hint` }, t(`projects.hint.${name}`))),
        h('div.ps-control', node));
}

/** The values of one drawing of a form, compared with those that it began with. */
class Fields {
    #entries = new Map();
    #updates = [];

    /** Includes a control's value in the form. Returns its element. */
    track(name, { node, value }) {
        this.#entries.set(name, { value, first: JSON.stringify(value()) });
        return node;
    }

    /** A tracked row. It is hidden while it does not apply, unless that would hide an edit. */
    row(name, control, applies) {
        this.track(name, control);
        const node = row(name, control);
        if (applies) this.onEdit(() => { node.hidden = !applies() && !this.isChanged(name); });
        return node;
    }

    /** Calls `update` when the form is drawn and after every edit. */
    onEdit(update) {
        this.#updates.push(update);
    }

    update() {
        for (const update of this.#updates) update();
    }

    value(name) {
        return this.#entries.get(name).value();
    }

    isChanged(name) {
        return JSON.stringify(this.value(name)) !== this.#entries.get(name).first;
    }

    /** Only the values that the user changed. */
    changes() {
        return Object.fromEntries([...this.#entries.keys()].filter((name) => this.isChanged(name))
            .map((name) => [name, this.value(name)]));
    }

    get isEdited() {
        return Object.keys(this.changes()).length > 0;
    }
}

/**
 * The form of a tab. `build(fields)` returns its content from the stored data, and is called again
 * after Save and Discard. `save(changes, fields)` returns false if it saved nothing. `reload` loads
 * the tab again after a version conflict.
 */
export function settingsForm({ build, save, reload }) {
    let fields = null;
    let isSaving = false;
    const body = h('fieldset.ps-stack');
    const said = h('div.said', { role: 'alert' });
    const buttons = h('fieldset.ps-inline',
        h('button', { type: 'button', onclick: redraw }, t('projects.discard')),
        h('button.primary', { type: 'submit' }, t('common.save')));
    const bar = h('div.ps-savebar', said, h('p.title', t('projects.unsaved')), buttons);
    const form = h('form.ps-form', {
        novalidate: true, tabindex: '-1', oninput: update, onchange: update, onsubmit: submit,
    }, body, bar);

    function update() {
        fields.update();
        revalidate(form);
        bar.hidden = !fields.isEdited;
        if (bar.hidden || said.dataset.invalid && !form.querySelector('[aria-invalid]')) say('');
    }

    function say(text) {
        set(said, { 'data-invalid': text ? 'true' : null }).textContent = text;
    }

    function draw() {
        fields = new Fields();
        body.replaceChildren(...build(fields));
        update();
    }

    function redraw() {
        draw();
        form.focus({ preventScroll: true });
    }

    function setSaving(value) {
        isSaving = value;
        buttons.disabled = value;
        set(form, { 'aria-busy': String(value) });
    }

    async function submit(event) {
        event.preventDefault();
        if (isSaving || !fields.isEdited) return;
        if (!validate(form)) return say(t('projects.error.invalid'));
        say('');
        const focused = document.activeElement;
        setSaving(true);
        // Edits made during the request would be overwritten by its response.
        body.inert = true;
        try {
            const result = await save(fields.changes(), fields);
            body.inert = false;
            if (result !== false) {
                redraw();
                tell(t('projects.saved'));
                readMe();
            }
        } catch (problem) {
            notSaved(said, problem, reload);
        }
        body.inert = false;
        setSaving(false);
        (form.querySelector('[aria-invalid]') ?? focused).focus({ preventScroll: bar.hidden });
    }

    draw();
    guardEdits(form, () => fields.isEdited);
    return form;
}

/** A form in a dialog, checked and protected like a tab. `options` are those of `formDialog`. */
export function settingsDialog(title, build, options) {
    const fields = new Fields();
    const node = formDialog(title, build(fields), {
        ...options, submit: ({ form }) => validate(form) && options.submit(fields),
    });
    node.classList.add('ps-dialog');
    node.addEventListener('input', () => revalidate(node));
    node.addEventListener('cancel', async (event) => {
        event.preventDefault();
        if (await mayLeave()) node.close();
    }, true);
    node.querySelector('input').focus();
    guardEdits(node, () => fields.isEdited);
}

/** Asks before deleting what is at `path`. `message` is the notice that follows the deletion. */
export function deleteDialog(title, content, { path, etag, message, refresh }) {
    formDialog(title, content, {
        verb: t('common.delete'), isDanger: true, reload: refresh,
        submit: async () => {
            await call('DELETE', path, {}, { etag });
            tell(message);
            refresh();
        },
    });
}

/** A list of [name, value] pairs, without those that have no value. */
export const facts = (pairs) => h('dl.ps-facts', pairs.filter(([, value]) => value)
    .map(([name, value]) => h('div', h('dt', name), h('dd', value))));

/** The pair for `facts` that shows the last error of a connection, if there is one. */
export const lastErrorFact = (error, at) => [
    t('projects.lastError'), error && t('projects.errorAt', { error, at: full(at) })];
