// The controls of the editor's forms. Each writes into the working copy as the user types.
// `data-field` is the control's path in the API's document, by which problems find it.

import { select } from '../../lib/dialog.js';
import { h, icon, iconButton } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { reorderable } from '../projects/reorder.js';
import { DEFAULT, LIMITS, textIn } from './model.js';
import { addStep } from './newstep.js';
import { stepName } from './words.js';

/** Not a possible step ID. */
const URL_CHOICE = ' url';

/** A labelled group of several controls. */
export const group = (legend, hint, ...content) => h('fieldset.mn-group', h('legend', legend),
    hint && h('p.hint', hint), ...content);

/** A link to a tab of the project's settings. It opens beside the editor, which follows changes. */
export const settingsLink = ({ project }, tab, text) => h('a',
    { href: `#/admin/projects/${project}/${tab}`, target: '_blank' }, text);

/** An input for the chosen language's version of a text. Its placeholder is the fallback. */
export function textControl(editor, text, path, { tag = 'input', fallback = '', label } = {}) {
    const { language } = editor;
    return h(tag, {
        value: text[language] ?? '', dir: 'auto', autocomplete: 'off', 'data-field': path,
        lang: language === DEFAULT ? null : language, 'aria-label': label,
        placeholder: textIn({ ...text, [language]: '' }, language) || fallback,
        oninput: ({ target }) => { text[language] = target.value; },
    });
}

/** A choice for `holder[name]`. A stored value that is no longer offered stays visible. */
export function choiceControl(holder, name, options, attributes) {
    const value = holder[name];
    const gone = options.some(([key]) => key === value) ? []
        : [[value, t('menu.removedChoice', { name: value })]];
    return select([...options, ...gone], value, {
        'data-field': name, oninput: ({ target }) => { holder[name] = target.value; },
        ...attributes,
    });
}

/** An input for the URL that a button opens. `name` names the button for screen readers. */
export const urlControl = (button, path, name) => h('input', {
    value: button.url ?? '', hidden: button.url === null, inputmode: 'url', autocomplete: 'off',
    spellcheck: 'false', placeholder: 'https://', 'aria-label': t('menu.urlOf', { name }),
    'data-field': path, oninput: ({ target }) => { button.url = target.value.trim(); },
});

/**
 * The choice of the step in `holder[name]`, beside a button that opens that step or creates one.
 * `owner` names the row in a list, and `none` the empty choice. With `urlPath`, the target can also
 * be a URL. Returns { node, input }.
 */
export function targetControl(editor, holder, name, { path = name, owner, none, urlPath }) {
    const { menu } = editor;
    const isURL = () => Boolean(urlPath) && holder.url !== null;
    const input = select([
        ['', none ?? t('menu.chooseStep')], ...(urlPath ? [[URL_CHOICE, t('menu.openURL')]] : []),
        ...menu.steps.map((step) => [step.id, stepName(step, menu)]),
    ], isURL() ? URL_CHOICE : holder[name]?.id ?? '',
    {
        'data-field': path, 'aria-label': owner && t('menu.targetOf', { name: owner }),
        oninput: chosen,
    });
    // The open step can be renamed while this list exists.
    const steps = new Map(menu.steps.map((step) => [step.id, step]));
    const url = urlPath && urlControl(holder, urlPath, owner);
    const open = iconButton('right', t('menu.openStep'), () => editor.open(holder[name], 'text'));
    const create = h('button', {
        type: 'button', disabled: menu.steps.length >= LIMITS.steps,
        onclick: () => {
            holder[name] = addStep(menu, name, holder.label);
            editor.edited();
            editor.open(holder[name], 'text');
        },
    }, icon('plus'), t('menu.newStep'));

    function chosen() {
        holder[name] = steps.get(input.value) ?? null;
        if (url) holder.url = input.value === URL_CHOICE ? url.value.trim() : null;
        show();
    }

    function show() {
        open.hidden = isURL() || !holder[name];
        create.hidden = isURL() || Boolean(holder[name]);
        if (url) url.hidden = !isURL();
    }

    show();
    return { node: h('div.mn-target', input, open, create, url), input };
}

/** A labelled `targetControl`. */
export function targetField(editor, holder, name, label, { hint, none } = {}) {
    const { node, input } = targetControl(editor, holder, name, { none });
    input.id = `menu-${name}`;
    if (hint) input.setAttribute('aria-describedby', `${input.id}-hint`);
    return h('div.field', h('label', { htmlFor: input.id }, label), node,
        hint && h('p.hint', { id: `${input.id}-hint` }, hint));
}

/**
 * The entries of the array at `path`, which the user can add, remove and reorder. `make(entry,
 * path, name)` returns a row's controls, and `nameOf(number)` names a row for screen readers.
 * `place()` gives the index of a new entry, which is otherwise the last.
 */
export function entryList(editor, entries, options) {
    const { path, make, fresh, nameOf, add, isOrdered = true, isFull = false } = options;
    const list = h('ul.mn-entries');
    const entryOf = new Map();

    /** The rows stay while one is dragged, so their paths and names are renewed afterwards. */
    function reordered() {
        entries.splice(0, entries.length, ...[...list.children].map((row) => entryOf.get(row)));
        editor.edited();
    }

    function row(entry, at) {
        const name = nameOf(at + 1);
        const handle = isOrdered && iconButton('list', t('menu.move', { name }));
        const node = h('li', handle, h('div.mn-entry', make(entry, `${path}[${at}]`, name)),
            iconButton('close', t('menu.remove', { name }), () => {
                entries.splice(entries.indexOf(entry), 1);
                editor.rebuild(path);
            }));
        entryOf.set(node, entry);
        if (!handle) return node;
        const settle = () => {
            const now = entries.indexOf(entry);
            if (now !== at) editor.rebuild(`${path}[${now}]`);
        };
        handle.classList.add('ps-handle');
        handle.dataset.field = `${path}[${at}]`;
        reorderable(node, handle, reordered);
        handle.addEventListener('keydown', settle);
        handle.addEventListener('lostpointercapture', settle);
        return node;
    }

    list.append(...entries.map(row));
    return [list, h('div.mn-add', h('button', {
        type: 'button', disabled: isFull || entries.length >= LIMITS[path], 'data-field': path,
        onclick: () => {
            const entry = fresh();
            const at = options.place?.() ?? entries.length;
            entries.splice(at, 0, entry);
            editor.rebuild(`${path}[${at}].${Object.keys(entry)[0]}`);
        },
    }, icon('plus'), add))];
}

/**
 * The buttons of a message. `target(button, path, name)` returns the controls for an action, and
 * `label`, with the same arguments, replaces the input for the chosen language's label.
 */
export function buttonList(editor, buttons, { target, label, ...options }) {
    const input = (button, path, name) => textControl(editor, button.label, path,
        { label: t('menu.button.labelOf', { name }), fallback: t('menu.button.label') });
    return group(t('menu.type.buttons'), null, entryList(editor, buttons, {
        ...options, path: 'buttons', add: t('menu.button.add'),
        nameOf: (number) => t('menu.button.name', { number }),
        make: (button, path, name) => [
            (label ?? input)(button, `${path}.label`, name), target(button, path, name)],
    }));
}
