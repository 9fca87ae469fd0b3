// The form of a draft. As in the menu editor, controls write into the working copy.

import { field, select } from '../../lib/dialog.js';
import { h } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { formattedControl } from '../formatted.js';
import { buttonList, group, textControl, urlControl } from '../menus/controls.js';
import { builtIn } from '../menus/words.js';
import { fromLocal, toLocal, zoneField } from '../zone.js';
import { LIMITS, newButton } from './draft.js';
import { placeholderHint } from './placeholders.js';

/** Not possible step IDs. */
const [ANSWER, URL_CHOICE] = [' answer', ' url'];

function actionControl({ menuSteps }, button, path, name) {
    const gone = button.step && !menuSteps.has(button.step);
    const url = urlControl(button, `${path}.url`, name);
    const choice = select([
        [URL_CHOICE, t('menu.openURL')], [ANSWER, t('broadcast.button.answer')],
        ...[...menuSteps].map(([id, step]) => [id, t('broadcast.button.step', { step })]),
        ...(gone ? [[button.step, t('broadcast.button.stepGone')]] : []),
    ], button.url === null ? button.step ?? ANSWER : URL_CHOICE, {
        'aria-label': t('menu.targetOf', { name }), 'data-field': `${path}.step`,
        oninput: ({ target: { value } }) => {
            url.hidden = value !== URL_CHOICE;
            button.url = url.hidden ? null : url.value.trim();
            button.step = [ANSWER, URL_CHOICE].includes(value) ? null : value;
        },
    });
    return h('div.mn-target', choice, url);
}

function buttonFields(editor) {
    const { buttons } = editor.draft;
    return buttonList(editor, buttons, {
        fresh: () => newButton({ url: '' }), isFull: buttons.length >= LIMITS.buttons,
        target: (button, path, name) => actionControl(editor, button, path, name),
    });
}

/** Another zone keeps the entered date and time, and so changes the moment. */
function startFields(editor) {
    const { draft } = editor;
    const time = h('input', {
        type: 'datetime-local', min: '1970-01-01T00:00', max: '2100-12-31T23:59',
        value: draft.startAt ? toLocal(Date.parse(draft.startAt)) : '', 'data-field': 'startAt',
        oninput: read,
    });
    // `zoneField` calls back only after a request, and the draft may be saved before that.
    const later = h('div.mn-pair', { hidden: !draft.isLater, onchange: read },
        field(t('broadcast.when.time'), time),
        zoneField(() => {
            read();
            editor.edited();
        }));
    const choice = (isLater, label) => h('label.check', h('input', {
        type: 'radio', name: 'when', checked: draft.isLater === isLater,
        oninput: () => {
            draft.isLater = isLater;
            later.hidden = !isLater;
        },
    }), label);

    function read() {
        draft.startAt = time.value && time.validity.valid ? fromLocal(time.value) : null;
    }

    return group(t('broadcast.when.label'), null,
        h('div.bc-when', choice(false, t('broadcast.when.now')),
            choice(true, t('broadcast.when.later'))), later);
}

/** The content of the form. */
export function draftForm(editor) {
    const { draft, language } = editor;
    const name = h('input', {
        value: draft.name, dir: 'auto', autocomplete: 'off', 'data-field': 'name',
        oninput: () => { draft.name = name.value; },
    });
    return [
        h('div.mn-pair', field(t('common.name'), name, t('broadcast.nameHint')),
            editor.audience.field),
        editor.audience.conditions,
        formattedControl(editor, draft.text, draft.formatting, 'text',
            { label: t('menu.step.text'), hint: placeholderHint(editor) }),
        h('div.field', editor.attachment), buttonFields(editor),
        field(t('broadcast.unsubscribe.label'),
            textControl(editor, draft.unsubscribeLabel, 'unsubscribeLabel',
                { fallback: builtIn('unsubscribe', language) }),
            t('broadcast.unsubscribe.hint')),
        startFields(editor),
    ];
}
