// What a button sets for the customer who presses it: a tag, a field and the language.

import { field } from '../../lib/dialog.js';
import { h, iconButton, set } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { controlText, readValue, valueControl } from '../../lib/profiles.js';
import { languagePicker } from '../languagepicker.js';
import { choiceControl, settingsLink } from './controls.js';
import { hasEffects } from './model.js';

function valueField(definition, sets, path) {
    const control = set(valueControl(definition, t('menu.sets.chooseValue')), {
        value: sets.value, 'data-field': path,
        oninput: () => {
            // The server reports a value that cannot be read here.
            sets.value = controlText(readValue(definition, control).value ?? control.value);
        },
    });
    return field(t('menu.sets.value'), control);
}

function controls(editor, { sets }, path) {
    const none = ['', t('menu.noChange')];
    const definition = editor.fields.find(({ key }) => key === sets.field);
    const tags = [none, ...editor.customerTags.map((name) => [name, name])];
    const fields = [none, ...editor.fields.map(({ key, label }) => [key, label])];
    return [
        h('div.mn-pair',
            field(t('menu.sets.tag'),
                choiceControl(sets, 'tag', tags, { 'data-field': `${path}.tag` })),
            field(t('menu.sets.language'), languagePicker(sets.language, {
                none: none[1], 'data-field': `${path}.language`,
                oninput: ({ target }) => { sets.language = target.value; },
            }))),
        h('div.mn-pair',
            field(t('menu.sets.field'), choiceControl(sets, 'field', fields, {
                'data-field': `${path}.field`,
                onchange: () => {
                    sets.value = '';
                    editor.rebuild(`${path}.field`);
                },
            })),
            definition && valueField(definition, sets, `${path}.value`)),
        h('p.hint', settingsLink(editor, 'customers', t('menu.sets.manage')))];
}

/** Returns { toggle, panel, draw() }. The panel is folded away unless the button sets something. */
export function effectControls(editor, button, path, name) {
    const panel = h('div.mn-effects', { role: 'group', 'aria-label': t('menu.sets.of', { name }) });
    const toggle = iconButton('tools', t('menu.sets.toggle', { name }), () => {
        editor.unfolded.set(button, !isOpen());
        draw();
    });
    const isOpen = () => editor.unfolded.get(button) ?? hasEffects(button);

    function draw() {
        toggle.hidden = button.url !== null;
        panel.hidden = toggle.hidden || !isOpen();
        set(toggle, { 'aria-expanded': String(!panel.hidden) });
        toggle.classList.toggle('mn-inuse', hasEffects(button));
        if (panel.hidden || panel.firstChild) return;
        panel.append(editor.live(() => controls(editor, button, `${path}.sets`)));
    }

    if (isOpen()) editor.unfolded.set(button, true);
    draw();
    return { toggle, panel, draw };
}
