// The editor of a draft: its form, its preview and the toolbar that saves and sends it.

import { h } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { guardEdits } from '../../lib/unsaved.js';
import { languageBar } from '../menus/languages.js';
import { DEFAULT } from '../menus/model.js';
import { controlFor } from '../menus/problems.js';
import { languageName } from '../menus/words.js';
import { pageHead } from '../page.js';
import { reject, revalidate } from '../projects/validation.js';
import { attachmentControl } from './attachment.js';
import { audienceControl } from './audience.js';
import { firstFault, fromDocument, textsOf } from './draft.js';
import { draftForm } from './form.js';
import { preview } from './preview.js';
import { toolbar } from './toolbar.js';
import { problemNote } from './words.js';

/** Has what the menu editor's controls need. They change `draft` and call `edited` or `rebuild`. */
export class Editor {
    language = DEFAULT;
    form = h('form.card.mn-form', {
        novalidate: true, 'aria-label': t('broadcast.form'), oninput: () => this.edited(),
        onsubmit: (event) => event.preventDefault(),
    });
    #uploads = new Set();
    #languages;
    #preview;
    #toolbar;

    /**
     * `context` has the project's ID as `project`, its `segments`, `filterChoices` and customer
     * `fields`, the names of its `menuSteps` by ID, and `reopen(id)`. `stored` is the saved draft
     * or null; `content` fills the form.
     */
    constructor(context, stored, content) {
        Object.assign(this, context);
        this.draft = fromDocument(content);
        this.head = pageHead(stored?.name ?? t('broadcast.new'));
        /** Outlasts a rebuilt form, because an upload may be running. */
        this.attachment = attachmentControl(this);
        /** Outlasts it too, because the draft does not have incomplete conditions. */
        this.audience = audienceControl(this);
        this.#languages = languageBar(this);
        this.#preview = preview(this);
        this.#toolbar = toolbar(this, stored);
        this.node = h('div.mn-editor.bc-editor', { onkeydown: (event) => this.#pressed(event) },
            this.head, stored && problemNote(stored), this.#toolbar.node, this.#languages,
            h('div.bc-panes', this.form, this.#preview.node));
    }

    /** Call this once the element is in the page, and after the page's address has changed. */
    guard() {
        guardEdits(this.node, () => this.#toolbar.isEdited() || this.#uploads.size > 0);
    }

    begin() {
        this.speak(DEFAULT);
        this.guard();
    }

    texts() {
        return textsOf(this.draft);
    }

    speak(language) {
        this.language = language;
        const note = language === DEFAULT ? ''
            : h('p.mn-version', t('menu.language.editing', { name: languageName(language) }));
        this.form.replaceChildren(note, ...draftForm(this));
        this.edited();
    }

    edited() {
        revalidate(this.form);
        this.#preview.draw(this.draft, this.language);
        this.#toolbar.draw();
    }

    /** After an edit that adds, removes or moves controls. */
    rebuild(path) {
        this.speak(this.language);
        controlFor(this.form, path)?.focus();
    }

    /** Makes saving wait for an upload. */
    async waitFor(upload) {
        this.#uploads.add(upload);
        await upload;
        this.#uploads.delete(upload);
    }

    /** Whether the draft can be saved, or started. If not, its first error is shown. */
    async isReady(isStarting) {
        await Promise.all(this.#uploads);
        const fault = firstFault(this.draft, isStarting, this.audience.fault());
        if (fault) this.showFault(fault);
        return !fault;
    }

    /** Shows an error beside its control, in its language version. False if there is none. */
    showFault({ path, language = this.language, text }) {
        if (language !== this.language) {
            this.speak(language);
            const bar = languageBar(this);
            this.#languages.replaceWith(bar);
            this.#languages = bar;
        }
        const control = controlFor(this.form, path);
        if (control) reject(control, text);
        return Boolean(control);
    }

    #pressed(event) {
        if (event.key !== 's' || !(event.ctrlKey || event.metaKey)) return;
        event.preventDefault();
        this.#toolbar.save();
    }
}
