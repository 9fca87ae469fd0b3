// The menu editor: the outline, the form of the open step, and the preview.

import { h, icon } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { tell } from '../../lib/notice.js';
import { guardEdits } from '../../lib/unsaved.js';
import { validate } from '../projects/validation.js';
import { languageBar, languageSet } from './languages.js';
import { DEFAULT, LIMITS, allTexts, fromDocument, removeStep, treeOf } from './model.js';
import { addStep } from './newstep.js';
import { outline } from './outline.js';
import { preview } from './preview.js';
import { Problems, controlFor } from './problems.js';
import { toolbar } from './publishing.js';
import { startsForm } from './startsform.js';
import { stepForm } from './stepform.js';
import { stepName } from './words.js';

/** With more languages than this, a form shows only the default and the chosen one. */
const LANGUAGES_SHOWN = 3;

/** What the parts of the editor share. They change `menu` and then call `edited` or `rebuild`. */
export class Editor {
    language = DEFAULT;
    /** Whether the user has unfolded the options of a step or a button. */
    unfolded = new WeakMap();
    #uploads = new Set();
    /** The functions that redraw the form's `live` parts. */
    #redraws = [];
    #languages;
    #languageBar;
    #form = h('form.card.mn-form', {
        novalidate: true, 'aria-label': t('menu.form'), oninput: () => this.edited(),
        onsubmit: (event) => event.preventDefault(),
    });
    #starts = h('button.mn-starts', { type: 'button', onclick: () => this.open(null) },
        icon('tools'), t('menu.starts'));
    #add = h('button', { type: 'button', onclick: () => this.#addStep() },
        icon('plus'), t('menu.addStep'));
    #outline;
    #preview;
    #toolbar;

    /**
     * `context` has the project's ID as `project`, its `settings`, `fields`, `pools`, `tags`,
     * `customerTags` and `links`, `reload()` and `startAgain()`. `stored` is the response of
     * `GET /menu`.
     */
    constructor(context, stored, draft) {
        Object.assign(this, context);
        this.menu = fromDocument(draft);
        this.tree = treeOf(this.menu);
        /** The step in the form, or null for the menu's starts and settings. */
        this.step = null;
        this.problems = new Problems(this, () => this.#drawProblems());
        this.#languages = languageSet(this.texts());
        this.#languageBar = languageBar(this, this.#languages);
        this.#outline = outline(this);
        this.#preview = preview(this);
        this.#toolbar = toolbar(this, stored);
        this.node = h('div.mn-editor', { onkeydown: (event) => this.#pressed(event) },
            this.#toolbar.node, this.#languageBar,
            h('div.mn-panes',
                h('section.mn-side',
                    h('section.card.mn-outline', h('h2.unseen', t('menu.outline')),
                        this.#starts, this.#outline.node, this.#add),
                    this.problems.node),
                this.#form, this.#preview.node));
    }

    /** Call this once the element is in the page. */
    begin() {
        const first = this.tree[0]?.step ?? null;
        this.follow(first);
        this.#preview.show(first);
        this.#draw();
        guardEdits(this.node, () => this.#toolbar.isEdited() || this.#uploads.size > 0);
        this.problems.check();
    }

    texts() {
        return allTexts(this.menu);
    }

    /** The languages whose texts the form shows together. */
    shownLanguages() {
        return [...this.#languages].filter((each) => this.#languages.size <= LANGUAGES_SHOWN
            || [DEFAULT, this.language].includes(each));
    }

    /** A part of the form that `make` builds again when the project's settings change. */
    live(make) {
        const node = h('div.mn-live', make());
        this.#redraws.push(() => {
            const path = node.contains(document.activeElement)
                && document.activeElement.dataset.field;
            node.replaceChildren(...h('div', make()).childNodes);
            if (path) controlFor(node, path)?.focus({ preventScroll: true });
        });
        return node;
    }

    /** Follows changes made elsewhere. `load` returns the current values of part of the context. */
    async refresh(load) {
        const { fields } = this;
        const current = await load();
        const isSame = ([name, value]) => JSON.stringify(this[name]) === JSON.stringify(value);
        // The response may be older than a field that was created here meanwhile.
        if (fields !== this.fields || Object.entries(current).every(isSame)) return;
        Object.assign(this, current);
        for (const redraw of this.#redraws) redraw();
        this.problems.mark(this.#form);
        this.edited();
    }

    homeOf(step) {
        return this.tree.find((node) => node.isHome && node.step === step);
    }

    /** Opens a step in the form and the preview, and focuses the control at `path`, if any. */
    open(step, path) {
        // A button's options must be unfolded for the focus to reach them.
        const button = step?.buttons[/^buttons\[(\d+)\]\.sets/.exec(path)?.[1]];
        if (button) this.unfolded.set(button, true);
        const language = path?.split('.').slice(1).find((part) => this.#languages.has(part));
        if (language && !this.shownLanguages().includes(language)) {
            this.speak(language);
            const bar = languageBar(this, this.#languages);
            this.#languageBar.replaceWith(bar);
            this.#languageBar = bar;
        }
        this.follow(step);
        this.#preview.show(step);
        if (path) this.#focus(path);
        else if (this.#isStacked()) this.#form.scrollIntoView({ block: 'start' });
    }

    /** Opens a step in the form alone. */
    follow(step) {
        this.step = step;
        this.#fillForm();
        this.#outline.reveal(step);
    }

    speak(language) {
        this.language = language;
        this.#preview.forgetLanguage();
        this.#fillForm();
        this.#draw();
    }

    edited() {
        this.tree = treeOf(this.menu);
        this.#draw();
        this.problems.checkSoon();
    }

    /** After an edit that adds, removes or moves controls. */
    rebuild(path) {
        // The paths of the step's problems may have shifted.
        this.problems.all = this.problems.all.filter(({ step }) => step !== this.step);
        this.#fillForm();
        this.edited();
        this.#focus(path);
    }

    remove(step) {
        const parent = this.homeOf(step).parent?.step ?? null;
        const name = stepName(step, this.menu);
        const undo = removeStep(this.menu, step);
        this.edited();
        this.open(parent, parent ? 'text' : 'start');
        const run = () => {
            if (!this.node.isConnected) return;
            undo();
            this.edited();
            this.open(step, 'text');
        };
        tell(t('menu.step.deleted', { name }), { action: { name: t('common.undo'), run } });
    }

    /** Makes saving wait for an upload. */
    async waitFor(upload) {
        this.#uploads.add(upload);
        await upload;
        this.#uploads.delete(upload);
    }

    /** Whether the working copy has everything that the user entered. */
    async isReady() {
        await Promise.all(this.#uploads);
        return validate(this.#form);
    }

    #addStep() {
        const isFirst = !this.menu.steps.length;
        const step = addStep(this.menu);
        if (isFirst) this.menu.start = step;
        this.edited();
        this.open(step, 'text');
    }

    #pressed(event) {
        if (event.key !== 's' || !(event.ctrlKey || event.metaKey)) return;
        event.preventDefault();
        this.#toolbar.save();
    }

    #isStacked() {
        return this.#form.offsetLeft === this.#outline.node.closest('.mn-side').offsetLeft;
    }

    #focus(path) {
        const control = controlFor(this.#form, path) ?? this.#form.querySelector('[data-field]');
        control.closest('details')?.setAttribute('open', '');
        control.focus();
    }

    #fillForm() {
        this.#redraws = [];
        const content = this.step ? stepForm(this, this.step) : startsForm(this);
        this.#form.replaceChildren(...content.flat(2).filter(Boolean));
        this.#starts.setAttribute('aria-pressed', String(!this.step));
        this.problems.mark(this.#form);
    }

    #draw() {
        this.#add.disabled = this.menu.steps.length >= LIMITS.steps;
        this.#outline.draw();
        this.#preview.draw();
        this.#toolbar.draw();
    }

    #drawProblems() {
        this.problems.mark(this.#form);
        this.#outline.draw();
        this.#toolbar.draw();
    }
}
