// The form of one step.

import { field } from '../../lib/dialog.js';
import { h, icon } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { isStepID } from '../../lib/rules.js';
import { plain } from '../../lib/typed.js';
import { checked, validate } from '../projects/validation.js';
import {
    buttonList, choiceControl, group, targetControl, targetField, textControl,
} from './controls.js';
import { ICONS, TYPES, hasContactButton, newButton } from './model.js';
import { newField } from './newfield.js';
import { pictureControl } from './picture.js';
import { PLACEHOLDERS, builtIn } from './words.js';

const ANSWERS = ['text', 'number', 'email', 'phone', 'anyPhone'];

function typeChoice(editor, step) {
    return h('fieldset.mn-group', h('legend', t('menu.step.type')),
        h('div.mn-types', TYPES.map((type) => h('label',
            h('input', {
                type: 'radio', name: 'type', value: type, checked: type === step.type,
                'data-field': type === step.type && 'type',
                onchange: () => {
                    step.type = type;
                    editor.rebuild('type');
                },
            }), icon(ICONS[type]), t(`menu.type.${type}`)))),
        h('p.hint', t(`menu.typeHint.${step.type}`)));
}

function buttonFields(editor, step) {
    return buttonList(editor, step.buttons, {
        fresh: newButton,
        target: (button, path, name) => targetControl(editor, button, 'step',
            { path: `${path}.step`, urlPath: `${path}.url`, owner: name }).node,
    });
}

function questionFields(editor, step) {
    const answer = choiceControl(step, 'answer',
        ANSWERS.map((name) => [name, t(`menu.answer.${name}`)]),
        { onchange: () => editor.rebuild('answer') });
    const fits = ({ key, type }) => key === step.field || type === 'text'
        || (type === 'number' && step.answer === 'number');
    const fields = editor.fields.filter(fits).map(({ key, label }) => [key, label]);
    const stored = field(t('menu.question.field'),
        choiceControl(step, 'field', [['', t('menu.question.chooseField')], ...fields]));
    stored.append(h('button.quiet', { type: 'button', onclick: () => newField(editor, step) },
        icon('plus'), t('menu.field.new')));
    return [
        h('div.mn-pair', field(t('menu.question.answer'), answer), stored),
        hasContactButton(step) && field(t('menu.question.contactLabel'),
            textControl(editor, step.contactLabel, 'contactLabel',
                { fallback: builtIn('contact', editor.language) }),
            t('menu.question.contactHint')),
        field(t('menu.question.retry'), textControl(editor, step.retry, 'retry'),
            t(step.answer === 'phone'
                ? 'menu.question.retryHintPhone' : 'menu.question.retryHint')),
        targetField(editor, step, 'next', t('menu.way.next')),
    ];
}

function tagChoice(editor, step) {
    const names = [...new Set([...editor.tags, ...step.tags])];
    const toggle = (name, isOn) => {
        step.tags = isOn ? [...step.tags, name] : step.tags.filter((each) => each !== name);
    };
    return names.length > 0 && group(t('menu.handover.tags'), null,
        h('div.ps-boxes', names.map((name, at) => h('label.check', h('input', {
            type: 'checkbox', checked: step.tags.includes(name), 'data-field': at === 0 && 'tags',
            oninput: ({ target }) => toggle(name, target.checked),
        }), editor.tags.includes(name) ? name : t('menu.removedChoice', { name })))));
}

function handoverFields(editor, step) {
    const pools = editor.pools.map(({ id, name }) => [id, name]);
    const language = h('input', {
        value: step.language, autocomplete: 'off', autocapitalize: 'none', spellcheck: 'false',
        placeholder: t('menu.handover.ownLanguage'), 'data-field': 'language',
        oninput: () => { step.language = plain(language.value).toLowerCase(); },
    });
    return [
        h('div.mn-pair',
            field(t('menu.handover.pool'),
                choiceControl(step, 'poolId', [['', t('menu.handover.noPool')], ...pools])),
            field(t('menu.handover.language'), language)),
        tagChoice(editor, step),
        targetField(editor, step, 'whenClosed', t('menu.way.whenClosed'), {
            none: t('menu.handover.anyway'),
            hint: !editor.settings.hours && t('menu.handover.noHours'),
        }),
    ];
}

/** The step keeps its last valid ID, because the saved targets depend on it. */
function idField(editor, step) {
    const error = (id) => (!isStepID(id) && t('menu.step.badID'))
        || (editor.menu.steps.some((each) => each !== step && each.id === id)
            && t('menu.step.takenID'));
    const input = checked(h('input', {
        value: step.id, autocomplete: 'off', autocapitalize: 'none', spellcheck: 'false',
        'data-field': 'id',
        oninput: () => {
            if (validate(node)) step.id = plain(input.value);
        },
    }), (text) => error(plain(text)));
    const node = field(t('menu.step.id'), input, t('menu.step.idHint'));
    return node;
}

const OWN_FIELDS = { buttons: buttonFields, question: questionFields, handover: handoverFields };

/** The content of the form. */
export function stepForm(editor, step) {
    return [
        h('header', h('h2', t('menu.step.title')),
            h('button', { type: 'button', onclick: () => editor.remove(step) },
                icon('trash'), t('menu.step.delete'))),
        typeChoice(editor, step),
        field(t('menu.step.text'), textControl(editor, step.text, 'text', { tag: 'textarea' }),
            t('menu.step.textHint', PLACEHOLDERS)),
        h('div.field', pictureControl(editor, step)),
        OWN_FIELDS[step.type]?.(editor, step),
        idField(editor, step),
    ];
}
