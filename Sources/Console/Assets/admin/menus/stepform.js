// The form of one step. Rarely used options are folded away.

import { field } from '../../lib/dialog.js';
import { h, icon, iconButton } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { isStepID } from '../../lib/rules.js';
import { plain } from '../../lib/typed.js';
import { headStartField } from '../headstart.js';
import { languagePicker } from '../languagepicker.js';
import { checked, validate } from '../projects/validation.js';
import {
    buttonList, choiceControl, group, settingsLink, targetControl, targetField,
} from './controls.js';
import { effectControls } from './effects.js';
import { DEFAULT, ICONS, LIMITS, TYPES, hasContactButton, newButton, plain as apiText }
    from './model.js';
import { USUAL_KEYS, newField } from './newfield.js';
import { pictureControl } from './picture.js';
import { messageField, textField, textInputs } from './texts.js';
import { builtIn, stepName } from './words.js';

const ANSWERS = ['text', 'number', 'email', 'phone', 'anyPhone'];

function typeChoice(editor, step) {
    // The arrow keys also choose a type, and must keep the focus to reach the next one.
    let isPointer = false;
    return h('fieldset.mn-group', h('legend', t('menu.step.type')),
        h('div.mn-types', TYPES.map((type) => h('label',
            h('input', {
                type: 'radio', name: 'type', value: type, checked: type === step.type,
                'data-field': type === step.type && 'type',
                onclick: ({ detail }) => { isPointer = detail > 0; },
                onchange: () => {
                    step.type = type;
                    editor.rebuild(isPointer && !step.text[DEFAULT] ? 'text' : 'type');
                },
            }), icon(ICONS[type]), t(`menu.type.${type}`)))),
        h('p.hint', t(`menu.typeHint.${step.type}`)));
}

/** A step that is named after its button follows the button's label. */
function labelInputs(editor, button, path, name) {
    const inputs = textInputs(editor, button.label, path, t('menu.button.labelOf', { name }),
        () => t('menu.button.label'));
    let before = button.label[DEFAULT] ?? '';
    inputs[0].addEventListener('input', () => {
        const { step, label } = button;
        if (step?.name === before && editor.homeOf(step).source === button) {
            step.name = label[DEFAULT];
        }
        before = label[DEFAULT];
    });
    return inputs;
}

function buttonFields(editor, step) {
    const { buttons } = step;
    return buttonList(editor, buttons, {
        fresh: newButton,
        // The way to a person stays last.
        place: () => buttons.length - (buttons.at(-1)?.step?.type === 'handover' ? 1 : 0),
        label: (button, path, name) => labelInputs(editor, button, path, name),
        target: (button, path, name) => {
            const { node } = targetControl(editor, button, 'step',
                { path: `${path}.step`, urlPath: `${path}.url`, owner: name });
            const { toggle, panel, draw } = effectControls(editor, button, path, name);
            node.lastChild.before(toggle);
            for (const each of [node, panel]) each.addEventListener('input', draw);
            return [node, panel];
        },
    });
}

function storeField(editor, step) {
    const fits = ({ key, type }) => key === step.field || type === 'text'
        || (type === 'number' && step.answer === 'number');
    const fields = editor.fields.filter(fits).map(({ key, label }) => [key, label]);
    const node = field(t('menu.question.field'),
        choiceControl(step, 'field', [['', t('menu.question.chooseField')], ...fields]));
    node.append(h('button.quiet', { type: 'button', onclick: () => newField(editor, step) },
        icon('plus'), t('menu.field.new')));
    return node;
}

function questionFields(editor, step) {
    const usualField = () => editor.fields.find(
        ({ key, type }) => key === USUAL_KEYS[step.answer] && type === 'text')?.key ?? '';
    const isUsual = !step.field || step.field === usualField();
    const shown = step.field;
    const answer = choiceControl(step, 'answer',
        ANSWERS.map((name) => [name, t(`menu.answer.${name}`)]), {
            onchange: () => {
                if (isUsual && step.field === shown) step.field = usualField();
                editor.rebuild('answer');
            },
        });
    const box = (name) => h('label.check', h('input', {
        type: 'checkbox', checked: step[name], 'data-field': name,
        onchange: ({ target }) => {
            step[name] = target.checked;
            editor.rebuild(name);
        },
    }), t(`menu.question.${name}`));
    return [
        h('div.mn-pair', field(t('menu.question.answer'), answer),
            editor.live(() => storeField(editor, step))),
        h('div.ps-boxes', box('allowBack'), box('allowSkip')),
        targetField(editor, step, 'next', t('menu.way.next')),
    ];
}

function questionOptions(editor, step) {
    const label = (name, title, hint) => textField(editor, step[`${name}Label`], `${name}Label`,
        title, (language) => builtIn(name, language), hint);
    return [
        messageField(editor, step.retry, step.retryFormatting, 'retry', t('menu.question.retry'),
            t(step.answer === 'phone'
                ? 'menu.question.retryHintPhone' : 'menu.question.retryHint')),
        hasContactButton(step)
            && label('contact', t('menu.question.contactLabel'), t('menu.question.contactHint')),
        step.allowSkip && label('skip', t('menu.question.skipLabel')),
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

/** The step keeps its last valid head start. */
function headStart(step) {
    const { node, input, value } = headStartField(
        step.headStartSeconds, t('menu.handover.headStartHint'));
    input.dataset.field = 'headStartSeconds';
    node.addEventListener('input', () => {
        if (validate(node)) step.headStartSeconds = value();
    });
    return node;
}

function handoverFields(editor, step) {
    return editor.live(() => [
        field(t('menu.handover.pool'), choiceControl(step, 'poolId',
            [['', t('menu.noChange')], ...editor.pools.map(({ id, name }) => [id, name])]),
        settingsLink(editor, 'pools', t('menu.handover.managePools'))),
        headStart(step),
        targetField(editor, step, 'whenClosed', t('menu.way.whenClosed'), {
            none: t('menu.handover.anyway'),
            hint: !editor.settings.hours && [t('menu.handover.noHours'), ' ',
                settingsLink(editor, 'hours', t('menu.handover.setHours'))],
        }),
    ]);
}

const handoverOptions = (editor, step) => [
    editor.live(() => tagChoice(editor, step)),
    field(t('menu.handover.language'), languagePicker(step.language, {
        none: t('menu.handover.ownLanguage'), 'data-field': 'language',
        oninput: ({ target }) => { step.language = target.value; },
    }))];

function nameField(step) {
    return field(t('menu.step.name'), h('input', {
        value: step.name, maxlength: LIMITS.name, dir: 'auto', autocomplete: 'off',
        placeholder: t('menu.step.nameHint'), 'data-field': 'name',
        oninput: ({ target }) => { step.name = target.value; },
    }));
}

function keywordField(step) {
    return field(t('menu.step.keywords'), h('input', {
        value: step.keywords.join(', '), dir: 'auto', autocomplete: 'off', autocapitalize: 'none',
        'data-field': 'keywords',
        oninput: ({ target }) => {
            step.keywords = target.value.split(/[,，、،]/).map((each) => each.trim()).filter(Boolean);
        },
    }), t('menu.step.keywordsHint'));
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
const OWN_OPTIONS = { question: questionOptions, handover: handoverOptions };

const hasOptions = (step) => Boolean(step.picture || step.keywords.length
    || (step.type === 'question' && [step.retry, step.contactLabel, step.skipLabel].some(apiText))
    || (step.type === 'handover' && (step.language || step.tags.length)));

function moreOptions(editor, step) {
    const node = h('details.mn-more', {
        open: editor.unfolded.get(step) ?? hasOptions(step),
        ontoggle: () => editor.unfolded.set(step, node.open),
    }, h('summary', t('menu.step.more')), h('div', keywordField(step),
        h('div.field', pictureControl(editor, step)), OWN_OPTIONS[step.type]?.(editor, step),
        idField(editor, step)));
    return node;
}

/** The content of the form. */
export function stepForm(editor, step) {
    const parent = editor.homeOf(step)?.parent?.step;
    return [
        h('header',
            parent && iconButton('left', t('menu.step.up', { name: stepName(parent, editor.menu) }),
                () => editor.open(parent, 'buttons')),
            h('h2', t('menu.step.title')),
            h('button', { type: 'button', onclick: () => editor.remove(step) },
                icon('trash'), t('menu.step.delete'))),
        nameField(step), typeChoice(editor, step),
        messageField(editor, step.text, step.formatting, 'text', t('menu.step.text')),
        OWN_FIELDS[step.type]?.(editor, step), moreOptions(editor, step),
    ];
}
