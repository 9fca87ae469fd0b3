// The parts that the steps of the setup share.

import { h, icon } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { explain } from '../../lib/notice.js';

await loadTexts('setup');

/** The steps in order, by their names in the address. */
export const STEPS = ['bot', 'connect', 'team', 'mode', 'test'];

/** Options for a call that waits for Telegram. */
export const SLOW = { timeout: 45_000 };

/** The address of a step. */
export const addressOf = (project, step) => `#/admin/setup/${project.id}/${step}`;

/** The link to the step before. */
export function backLink(project, step) {
    const before = STEPS[STEPS.indexOf(step) - 1];
    return before && h('a.button', { href: addressOf(project, before) }, t('setup.back'));
}

/** The heading of a step, which takes the focus, and its explanation. */
export const stepHead = (title, text) => h('header',
    h('h2', { tabindex: '-1' }, title), h('p', text));

/**
 * A step with Back and Continue. `submit` gets the element for errors and may throw a Problem. The
 * next step opens unless it returns false.
 */
export function stepForm(project, step, content, submit, button = continueButton()) {
    const said = h('p.said', { role: 'alert' });
    const form = h('form.card.setup-step', {
        onsubmit: async (event) => {
            event.preventDefault();
            said.replaceChildren();
            button.disabled = true;
            try {
                if (await submit(said) !== false && form.isConnected) {
                    location.hash = addressOf(project, STEPS[STEPS.indexOf(step) + 1]);
                }
            } catch (problem) {
                said.textContent = explain(problem);
            }
            button.disabled = false;
        },
    }, content, said, h('footer', backLink(project, step), button));
    return form;
}

/** The main button of a step. */
export const continueButton = () => h('button.primary', { type: 'submit' }, t('setup.continue'));

/** A radio button as a card. */
export function option(value, isChecked, title, text, badge) {
    return h('label.setup-option',
        h('input', { type: 'radio', name: 'choice', value, checked: isChecked }),
        h('span', h('span.title', title, ' ', badge), h('span.hint', text)));
}

/** A warning inside a step. */
export const warning = (text) => h('p.setup-warning', icon('warn'), h('span', text));
