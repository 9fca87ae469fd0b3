// The reply box's editor for the texts of menus, broadcasts and automatic messages.
//
// A `text` is an object of language versions. Its `formatting` has { text, entities } for each
// formatted version, as in the API. An entry counts only while its text is that of the version.

import { field } from '../lib/dialog.js';
import { h, icon, loadStyles, set, setText } from '../lib/dom.js';
import { loadTexts, t } from '../lib/i18n.js';
import { openEditor } from '../lib/richtext/editor.js';
import { EMPTY, ENTITY_LIMIT } from '../lib/richtext/entities.js';
import { formatted } from '../lib/richtext/format.js';
import { linkError } from '../lib/richtext/formatdialogs.js';
import { DEFAULT, textIn } from './menus/model.js';
import { askPlaceholder, filled, isAboutCustomer, unknownWarning } from './placeholders.js';

await Promise.all([loadTexts('projects'), loadStyles('/assets/lib/richtext/editor.css')]);

/** A text with the entities of an entry of `formatting`, unless that is for another text. */
export const withFormatting = (text, entry) =>
    ({ text, entities: entry?.text === text ? entry.entities : [] });

/** The `formatting` of a request. */
export const formattingOf = (text, formatting) => Object.fromEntries(Object.keys(text).sort()
    .map((language) => [language, withFormatting(text[language], formatting[language])])
    .filter(([, version]) => version.text.trim() && version.entities.length));

/** The formatted version that a customer with this language gets. */
export function versionIn(text, formatting, language) {
    if (text[language]?.trim()) return withFormatting(text[language], formatting[language]);
    return language === DEFAULT ? EMPTY
        : versionIn(text, formatting, language.replace(/-?[^-]*$/, '') || DEFAULT);
}

/** Why a formatted text could not be sent, if its entities are the reason. */
export function formattingError(value) {
    const count = value.entities.length;
    return count > ENTITY_LIMIT
        ? t('projects.error.formatting', { count, limit: ENTITY_LIMIT }) : linkError(value);
}

/** The nodes of a preview. With `isNameless`, the customer's name and fields are empty. */
export function previewNodes(value, { isNameless = false } = {}) {
    const { text, entities, values } = filled(value, (name, typed) => {
        if (isAboutCustomer(name)) return isNameless ? '' : typed;
        return ['project', 'minutes'].includes(name) ? typed : undefined;
    });
    const marks = values.map(({ offset, length }) => ({ type: 'placeholder', offset, length }));
    return [h('span.text', formatted(text, [...entities, ...marks]))];
}

/**
 * An editor that starts with a formatted text. `fields` are those of the customer schema, and
 * `attributes` go to the text field. Returns { node, input, value }.
 */
export function formattedBox(first, fields, attributes, onChanged = () => {}) {
    const input = h('rich-text', attributes);
    const warning = h('p.confirm', { role: 'status' });
    const editor = openEditor(input, () => {
        warn();
        onChanged();
    });

    function warn() {
        setText(warning, unknownWarning(editor.value().text, fields));
        warning.hidden = !warning.textContent;
    }

    editor.load(first);
    warn();
    const placeholder = h('button.quiet', {
        type: 'button', 'aria-haspopup': 'dialog',
        onclick: () => {
            const range = input.selection();
            askPlaceholder(fields, (words) => editor.type(range, words));
        },
    }, icon('plus'), t('projects.placeholder.name'));
    return {
        node: h('div.formatted', input, h('div.edit-tools', editor.toolbar, placeholder), warning),
        input, value: editor.value,
    };
}

/** Makes the label in `node` focus the text field, which browsers do only for native controls. */
export function withLabelFor(input, node) {
    set(node.querySelector('label'), { onclick: () => input.focus() });
    return node;
}

/** A labelled editor for the version in `editor.language`. It writes into its two objects. */
export function formattedControl(editor, text, formatting, path, { label, hint, fallback = '' }) {
    const { language } = editor;
    const box = formattedBox(
        withFormatting(text[language] ?? '', formatting[language]), editor.fields ?? [],
        { 'aria-label': label, 'data-field': path, lang: language === DEFAULT ? null : language },
        () => {
            formatting[language] = box.value();
            text[language] = box.value().text;
        });
    box.input.placeholder = textIn({ ...text, [language]: '' }, language) || fallback;
    const node = field(label, box.input, hint);
    box.input.replaceWith(box.node);
    box.node.prepend(box.input);
    return withLabelFor(box.input, node);
}
