// The field for a head start in the queue, which links, customer tags and handovers can give.

import { field, select } from '../lib/dialog.js';
import { h } from '../lib/dom.js';
import { loadTexts, t } from '../lib/i18n.js';
import { decimal } from '../lib/typed.js';
import { checked } from './projects/validation.js';

await loadTexts('projects');

const MINUTE = 60;
const HOUR = 3600;
const MAX_SECONDS = 24 * HOUR;

/**
 * An amount with its unit. `value` gives seconds, which are 0 while the field is empty. Both the
 * browser and `validate` refuse a wrong amount, so the field suits every kind of form.
 * @param {number} [seconds]
 * @param {string} [hint]
 */
export function headStartField(seconds = 0, hint = '') {
    const label = t('common.headStart');
    const first = seconds > 0 && seconds % HOUR === 0 ? HOUR : MINUTE;
    /** @type {HTMLInputElement} */
    const input = h('input', {
        inputmode: 'decimal', autocomplete: 'off', placeholder: t('projects.headStart.none'),
        value: seconds ? seconds / first : '',
    });
    /** @type {HTMLSelectElement} */
    const unit = select([[MINUTE, t('projects.unit.minutes')], [HOUR, t('projects.unit.hours')]],
        first, { 'aria-label': t('projects.unitOf', { label }) });
    const value = () => (
        input.value.trim() ? Math.round(decimal(input.value) * Number(unit.value)) : 0);
    const error = () => (value() <= MAX_SECONDS ? '' : t('projects.headStart.error'));
    const node = field(label, checked(input, error), hint);
    const pair = h('div.headstart', { oninput: () => input.setCustomValidity(error()) });
    input.replaceWith(pair);
    pair.append(input, unit);
    return { node, input, value };
}
