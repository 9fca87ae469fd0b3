// Adds the customer fields that store answers, without leaving the editor.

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
/** Leaves room for a number in a key of 32 characters. */
const STEM_LENGTH = 29;

/** The key of the field that usually stores a type of answer. */
export const USUAL_KEYS = { email: 'email', phone: 'phone', anyPhone: 'phone' };

const schemaPath = (project) => `/projects/${project}/customer-schema`;

/** The stem, or the stem and a number, so that `isTaken` is false. */
function freeKey(stem, isTaken) {
    let key = stem;
    for (let number = 2; isTaken(key); number += 1) key = `${stem}${number}`;
    return key;
}

/**
 * Creates those of the `wanted` text fields, { name: { key, label } }, that a project lacks.
 * Returns { name: key }. The key differs if a field of another type has the wanted one.
 */
export async function provideTextFields(project, wanted) {
    const { fields, etag } = (await get(schemaPath(project))).data;
    const find = (key) => fields.find((each) => each.key === key);
    const keys = {};
    const added = [];
    for (const [name, { key: stem, label }] of Object.entries(wanted)) {
        const key = freeKey(stem, (each) => (find(each)?.type ?? 'text') !== 'text');
        if (!find(key)) added.push({ key, label, type: 'text' });
        keys[name] = key;
    }
    if (added.length) await put(schemaPath(project), { fields: [...fields, ...added] }, etag);
    return keys;
}

/** Asks for a new field, and makes it the one of a question. */
export function newField(editor, step) {
    const path = schemaPath(editor.project);
    const usual = USUAL_KEYS[step.answer];
    const suggestedKey = (name) => freeKey(
        name.toLowerCase().match(/[a-z][a-z\d]*/g)?.join('_').slice(0, STEM_LENGTH)
            ?? usual ?? 'answer',
        (key) => editor.fields.some((each) => each.key === key));
    const label = line(usual ? t(`menu.fieldName.${usual}`) : '',
        (text) => textError(text, LABEL_BYTES), {
            oninput: () => {
                if (!isKeyTyped) key.input.value = suggestedKey(label.value());
            },
        });
    const key = line(usual ? suggestedKey(label.value()) : '',
        (text) => !isKey(plain(text)) && t('menu.field.badKey'),
        { autocapitalize: 'none', oninput: () => { isKeyTyped = true; } });
    const isNumber = h('input', { type: 'checkbox' });
    let isKeyTyped = false;

    async function submit({ form }) {
        if (!validate(form)) return false;
        const type = isNumber.checked ? 'number' : 'text';
        const added = { key: plain(key.value()), label: label.value(), type };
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
        step.answer === 'number' && h('label.check', isNumber, t('menu.field.asNumber')),
    ], { verb: t('menu.field.create'), submit });
    node.classList.add('ps-dialog');
    label.input.focus();
    label.input.select();
}
