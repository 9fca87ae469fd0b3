// The hint that lists the placeholders of a project's customer fields.

import { h } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';

await loadTexts('projects');

/** The placeholder of the field with this key. */
export const placeholderOf = (key) => `{customer.${key}}`;

/** The hint, or nothing for a schema without fields. */
export const customerPlaceholders = ({ fields }) => fields.length > 0 && h('details.ps-help',
    h('summary', t('projects.messages.fields')), h('p.hint', t('projects.messages.fieldsText')),
    h('ul.ps-placeholders', fields.map(({ key, label }) =>
        h('li', h('code', placeholderOf(key)), ' ', h('bdi.hint', label)))));
