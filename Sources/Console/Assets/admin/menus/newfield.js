// Adds a customer field for a question's answer without leaving the editor.

import { get, put } from '../../lib/api.js';
import { field, formDialog } from '../../lib/dialog.js';
import { h } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { isKey } from '../../lib/rules.js';
import { plain } from '../../lib/typed.js';
import { line } from '../projects/controls.js';
import { reject, textError, validate } from '../projects/validation.js';

await loadTexts('menu');

const LABEL_BYTES = 64;

const suggestedKey = (label) => (label.toLowerCase().match(/[a-z][a-z\d]*/g) ?? []).join('_')
    .slice(0, 32);

export function newField(editor, step) {
    const path = `/projects/${editor.project}/customer-schema`;
    const key = line('', (text) => !isKey(plain(text)) && t('menu.field.badKey'),
        { autocapitalize: 'none', oninput: () => { isKeyTyped = true; } });
    const label = line('', (text) => textError(text, LABEL_BYTES), {
        oninput: () => {
            if (!isKeyTyped) key.input.value = suggestedKey(label.value());
        },
    });
    let isKeyTyped = false;

    async function submit({ form }) {
        if (!validate(form)) return false;
        const added = {
            key: plain(key.value()), label: label.value(),
            type: step.answer === 'number' ? 'number' : 'text',
        };
        const { fields, etag } = (await get(path)).data;
        if (fields.some((each) => each.key === added.key)) {
            return reject(key.input, t('menu.field.takenKey'));
        }
        editor.fields = (await put(path, { fields: [...fields, added] }, etag)).data.fields;
        step.field = added.key;
        node.addEventListener('close', () => editor.rebuild('field'));
        return true;
    }

    const node = formDialog(t('menu.field.new'), [
        h('p', t('menu.field.text')), field(t('common.name'), label.node),
        field(t('menu.field.key'), key.node, t('menu.field.keyHint')),
    ], { verb: t('menu.field.create'), submit });
    node.classList.add('ps-dialog');
    label.input.focus();
}
