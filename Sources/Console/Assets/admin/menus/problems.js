// The findings about the working copy: as a list, and beside the controls they concern.

import { post } from '../../lib/api.js';
import { h, icon, set } from '../../lib/dom.js';
import { has, t, textOr } from '../../lib/i18n.js';
import { explain } from '../../lib/notice.js';
import { toDocument } from './document.js';
import { DEFAULT } from './model.js';
import { leftoverSamples } from './templates.js';
import { languageName, stepName, wayName } from './words.js';

/** The pause in typing after which the menu is checked, in milliseconds. */
const PAUSE = 400;
const STEP_PATH = /^steps\[(\d+)\]\.?/;

/** The control for a path in the API's document, or for the longest part of it that has one. */
export function controlFor(form, path) {
    const shown = [...form.querySelectorAll('[data-field]:not([hidden])')];
    const find = (wanted) => shown.find(({ dataset }) => dataset.field === wanted);
    const shorter = path.replace(/\.?[^.[]*$|\[\d+\]$/, '').replace(/\[$/, '');
    // The server takes a button with an empty URL for one without a step.
    return find(path) ?? find(path.replace(/\.step$/, '.url'))
        ?? (shorter && shorter !== path ? controlFor(form, shorter) : null);
}

/** The path within a step. A text's formatting belongs to the text's control. */
export const pathInStep = (field) => field.replace(STEP_PATH, '')
    .replace(/^formatting/, 'text').replace(/^retryFormatting/, 'retry');

/** Warnings about a template's samples. All other findings are the server's. */
function samplesIn(step) {
    const labels = step.type === 'buttons'
        ? step.buttons.map(({ label }, at) => [`buttons[${at}].label`, label]) : [];
    return [['text', step.text], ...labels].flatMap(([path, text]) =>
        leftoverSamples(text).map((language) => ({
            step, path: language === DEFAULT ? path : `${path}.${language}`, isBlocking: false,
            text: t('menu.sampleLeft', { name: languageName(language) }),
        })));
}

export class Problems {
    /** As { step, path, text, isBlocking }. `step` is null for the menu as a whole. */
    all = [];
    node = h('section.mn-problems', { 'aria-label': t('menu.problems'), tabindex: '-1' });
    #editor;
    #timer = null;
    #turn = 0;
    #failure = null;

    /** `changed` is called when there are new findings. */
    constructor(editor, changed) {
        this.#editor = editor;
        this.changed = changed;
    }

    get blocking() {
        return this.all.filter(({ isBlocking }) => isBlocking);
    }

    toneOf(step) {
        const own = this.all.filter((each) => each.step === step);
        return own.length > 0 && (own.some(({ isBlocking }) => isBlocking) ? 'bad' : 'warn');
    }

    checkSoon() {
        this.stop();
        this.#timer = setTimeout(() => this.check(), PAUSE);
    }

    stop() {
        clearTimeout(this.#timer);
        this.#turn += 1;
    }

    async check() {
        this.stop();
        const turn = this.#turn;
        const { menu, project } = this.#editor;
        const steps = [...menu.steps];
        const stepAt = (field) => steps[STEP_PATH.exec(field)?.[1]] ?? null;
        const located = (field, text, isBlocking) => (
            { step: stepAt(field), path: pathInStep(field), text, isBlocking });
        const keywordAt = (field) => stepAt(field)?.keywords[/keywords\[(\d+)/.exec(field)?.[1]];
        let found = this.all;
        let failure = null;
        try {
            const { data } = await post(`/projects/${project}/menu/check`, toDocument(menu));
            found = data.problems.map(({ code, field, text, blocking }) => located(field,
                textOr(`menu.problem.${code}`, text, { keyword: keywordAt(field) }), blocking));
            found.push(...steps.flatMap(samplesIn));
        } catch (problem) {
            if (problem.code !== 'invalid') failure = problem;
            // The server checks nothing else while a value is invalid.
            else found = [located(problem.field, invalidText(problem), true)];
        }
        if (turn !== this.#turn) return;
        this.all = found.toSorted((a, b) => b.isBlocking - a.isBlocking);
        this.#failure = failure;
        this.#draw();
        this.changed();
    }

    #place({ step, path }) {
        const { menu, language, links } = this.#editor;
        const button = /^buttons\[(\d+)\]/.exec(path);
        if (step) {
            const name = stepName(step, menu);
            return button ? t('menu.stepButton', { name, number: Number(button[1]) + 1 }) : name;
        }
        const [, name, at] = /^(command|link)s\[(\d+)\]/.exec(path) ?? [];
        const source = name && menu[`${name}s`][at];
        return source ? wayName({ kind: name, source }, language, links) : t('menu.starts');
    }

    #draw() {
        const focused = [...this.node.querySelectorAll('button')].indexOf(document.activeElement);
        this.node.hidden = !this.all.length && !this.#failure;
        this.node.replaceChildren(h('h2', t('menu.problems')),
            this.#failure ? h('p.hint', t('menu.notChecked'), ' ', explain(this.#failure)) : '',
            h('ul', this.all.map((each) => h('li', h('button', {
                type: 'button', onclick: () => this.open(each),
            }, h(`span.mn-flag.mn-${each.isBlocking ? 'bad' : 'warn'}`, icon('warn')),
            h('span', h('bdi.title', this.#place(each)), ' ', h('span', each.text)))))));
        this.node.querySelectorAll('button')[focused]?.focus();
    }

    open({ step, path }) {
        const editor = this.#editor;
        if (!step || editor.menu.steps.includes(step)) editor.open(step, path || 'type');
    }

    /** Shows the problems of the open step in its form. */
    mark(form) {
        for (const old of form.querySelectorAll('.mn-error')) {
            const control = form.querySelector(`[aria-describedby~="${old.id}"]`);
            if (control) describe(control, old.id, false);
            old.remove();
        }
        for (const [at, { step, path, text, isBlocking }] of this.all.entries()) {
            if (step !== this.#editor.step) continue;
            const control = path && controlFor(form, path);
            const error = h(`p.mn-error.mn-${isBlocking ? 'bad' : 'warn'}`,
                { id: `menu-problem${at}` }, text);
            const row = control?.closest?.('.mn-entry, .field, fieldset');
            if (row) {
                row.closest('details')?.setAttribute('open', '');
                row.append(error);
                describe(control, error.id, true, isBlocking);
            } else form.querySelector('header').after(error);
        }
    }
}

function describe(control, id, isOn, isInvalid = false) {
    const ids = (control.getAttribute('aria-describedby') ?? '').split(' ')
        .filter((each) => each && each !== id);
    set(control, {
        'aria-describedby': [...ids, ...(isOn ? [id] : [])].join(' ') || null,
        'aria-invalid': isInvalid && !control.matches('button') ? 'true' : null,
    });
}

/** The rule for a value that the server refuses, in the page's language if it is a common one. */
function invalidText(problem) {
    const name = problem.field.split(/[.[]/)
        .findLast((each) => has(`menu.invalid.${each}`));
    return name ? t(`menu.invalid.${name}`) : explain(problem, false);
}
