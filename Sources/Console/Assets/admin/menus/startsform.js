// The form of the menu as a whole: what starts it, its timeout, and the label of Back.

import { h, set } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { plain } from '../../lib/typed.js';
import { period } from '../projects/controls.js';
import { validate } from '../projects/validation.js';
import { choiceControl, entryList, group, targetControl, targetField } from './controls.js';
import { textField, textInputs } from './texts.js';
import { builtIn } from './words.js';

const TIMEOUT_SECONDS = { min: 1, max: 3600 };

const target = (editor, entry, path, name) => targetControl(
    editor, entry, 'step', { path: `${path}.step`, owner: name }).node;

function commandList(editor) {
    return entryList(editor, editor.menu.commands, {
        path: 'commands', add: t('menu.command.add'),
        fresh: () => ({ command: '', description: {}, step: null }),
        nameOf: (number) => t('menu.command.name', { number }),
        make: (entry, path, name) => [
            h('div.mn-command', h('input', {
                value: entry.command && `/${entry.command}`, placeholder: '/help',
                autocomplete: 'off', autocapitalize: 'none', spellcheck: 'false',
                'aria-label': name, 'data-field': `${path}.command`,
                oninput: ({ target: { value } }) => {
                    entry.command = plain(value).replace(/^\//, '').toLowerCase();
                },
            }), textInputs(editor, entry.description, `${path}.description`,
                t('menu.command.descriptionOf', { name }), () => t('menu.command.description'))),
            target(editor, entry, path, name)],
    });
}

function linkList(editor) {
    const { links } = editor.menu;
    const offered = editor.links.filter(({ status }) => status === 'active');
    if (!offered.length && !links.length) return h('p.hint', t('menu.link.none'));
    const unused = () => offered.find(({ id }) => !links.some(({ linkId }) => linkId === id));
    return entryList(editor, links, {
        path: 'links', add: t('menu.link.add'), isOrdered: false, isFull: !unused(),
        fresh: () => ({ linkId: unused().id, step: null }),
        nameOf: (number) => t('menu.link.name', { number }),
        make: (entry, path, name) => [
            choiceControl(entry, 'linkId',
                editor.links.filter((each) => offered.includes(each) || each.id === entry.linkId)
                    .map((each) => [each.id, each.name]),
                { 'aria-label': name, 'data-field': `${path}.linkId` }),
            target(editor, entry, path, name)],
    });
}

function timeoutField(menu) {
    const { node, input, unit, value } = period(menu.timeoutSeconds, TIMEOUT_SECONDS);
    const label = t('menu.timeout');
    set(input, {
        id: 'menu-timeout', 'data-field': 'timeoutSeconds', 'aria-describedby': 'menu-timeout-hint',
    });
    set(unit, { 'aria-label': t('menu.timeoutUnit') });
    const row = h('div.field', {
        oninput: () => {
            if (validate(row)) menu.timeoutSeconds = value();
        },
    }, h('label', { htmlFor: input.id }, label), node,
    h('p.hint', { id: 'menu-timeout-hint' }, t('menu.timeoutHint')));
    return row;
}

/** The content of the form. */
export function startsForm(editor) {
    const { menu } = editor;
    return [
        h('header', h('h2', t('menu.starts'))),
        targetField(editor, menu, 'start', t('menu.way.start'), { none: t('menu.noStart') }),
        group(t('menu.command.title'), t('menu.command.hint'), commandList(editor)),
        group(t('menu.link.title'), t('menu.link.hint'), linkList(editor)),
        timeoutField(menu),
        textField(editor, menu.back, 'back', t('menu.back'),
            (language) => builtIn('back', language)),
        h('div', h('button', { type: 'button', onclick: () => editor.startAgain() },
            t('menu.template.again'))),
    ];
}
