// The controls for a text of the menu, with its language versions one below the other.

import { field } from '../../lib/dialog.js';
import { h } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { formattedControl } from '../formatted.js';
import { textControl } from './controls.js';
import { DEFAULT } from './model.js';
import { languageName } from './words.js';

const pathIn = (path, language) => (language === DEFAULT ? path : `${path}.${language}`);

const labelIn = (label, language) => (language === DEFAULT
    ? label : t('menu.inLanguage', { label, name: languageName(language) }));

/** Inputs that only screen readers see a label for. `fallback(language)` gives a placeholder. */
export function textInputs(editor, text, path, label, fallback) {
    return editor.shownLanguages().map((language) => {
        const input = textControl({ language }, text, pathIn(path, language),
            { label: labelIn(label, language), fallback: fallback(language) });
        return language === DEFAULT ? input
            : h('div.mn-translation', input,
                h('span', { 'aria-hidden': 'true' }, languageName(language)));
    });
}

/** The same with a visible label. */
export function textField(editor, text, path, label, fallback, hint) {
    const [first, ...others] = textInputs(editor, text, path, label, fallback);
    const node = field(label, first, hint);
    first.after(...others);
    return node;
}

/**
 * A message with formatting. Its versions share the place of one toolbar, which belongs to the one
 * that last had the focus, so that Tab leads from one language straight to the next.
 */
export function messageField(editor, text, formatting, path, label, hint) {
    const versions = editor.shownLanguages().map((language) => formattedControl(
        { language, fields: editor.fields }, text, formatting, pathIn(path, language),
        { label: labelIn(label, language) }));
    const toolbars = versions.map((node) => node.querySelector('.edit-tools'));
    const show = (chosen) => {
        for (const [at, toolbar] of toolbars.entries()) toolbar.hidden = at !== chosen;
    };
    for (const [at, node] of versions.entries()) node.addEventListener('focusin', () => show(at));
    show(0);
    return h('div.mn-versions', versions, toolbars, hint && h('p.hint', hint));
}
