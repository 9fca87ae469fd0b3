// The editor of a project's customer fields.

import { field } from '../../lib/dialog.js';
import { h, setText } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { isKey } from '../../lib/rules.js';
import { choice, line, rowList } from './controls.js';
import { keyLine } from './keys.js';
import { placeholderOf } from './placeholders.js';
import { checked, textError } from './validation.js';

await loadTexts('schema');

const TYPES = ['text', 'number', 'date', 'choice', 'boolean', 'link'];
const MAX_FIELDS = 50;
const MAX_CHOICES = 100;
const NAME_BYTES = 64;

const linesIn = (text) => [...new Set(text.split('\n').map((each) => each.trim()).filter(Boolean))];

function choicesError(choices) {
    if (!choices.length) return t('schema.error.noChoices');
    if (choices.length > MAX_CHOICES) return t('schema.error.choices', { max: MAX_CHOICES });
    const long = choices.find((each) => textError(each, NAME_BYTES));
    return long && t('schema.error.longChoice', { choice: long, max: NAME_BYTES });
}

/** `keys` returns the keys of all rows. */
function fieldRow(stored, keys) {
    const label = line(stored.label, (text) => textError(text, NAME_BYTES), { dir: 'auto' });
    const key = keyLine(stored.key, label, keys, 'field');
    const type = choice(TYPES.map((each) => [each, t(`schema.type.${each}`)]), stored.type);
    const choices = checked(
        h('textarea', { rows: 2, dir: 'auto', value: (stored.choices ?? []).join('\n') }),
        (text) => choicesError(linesIn(text)));
    const choicesField = field(t('schema.choices'), choices, t('schema.choicesHint'));
    const keyField = field(t('schema.key'), key.node, ' ');
    const warning = h('p.schema-warning', t('schema.dropsValues'));

    function update() {
        setText(keyField.lastChild, isKey(key.value()) ? placeholderOf(key.value()) : '');
        choicesField.hidden = type.value() !== 'choice';
        warning.hidden = !stored.key
            || (key.value() === stored.key && type.value() === stored.type);
    }

    update();
    choicesField.classList.add('schema-wide');
    return {
        node: h('div.schema-row.schema-field', { oninput: update },
            field(t('schema.label'), label.node), field(t('schema.typeLabel'), type.node), keyField,
            choicesField, warning),
        value: () => ({
            key: key.value(), label: label.value(), type: type.value(),
            ...(type.value() === 'choice' && { choices: linesIn(choices.value) }),
        }),
    };
}

/** The list of fields, as a control of a settings form. */
export function fieldList(fields) {
    const list = rowList(fields, {
        kind: 'schema', max: MAX_FIELDS, fresh: () => ({ key: '', label: '', type: 'text' }),
        add: t('schema.addField'), remove: t('schema.removeField'), move: t('schema.moveField'),
        make: (each) => fieldRow(each, () => list.value().map(({ key }) => key)),
    });
    return list;
}
