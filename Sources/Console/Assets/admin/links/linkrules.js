// What query parameters of a click decide: the project, a pool, a head start and the language.

import { field, select } from '../../lib/dialog.js';
import { h, icon } from '../../lib/dom.js';
import { labelled } from '../../lib/format.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { headStartField } from '../headstart.js';
import { languagePicker } from '../languagepicker.js';

await loadTexts('link');

/** The head start field of each rule's row. */
const headStarts = new WeakMap();

/** The rules in their order: { node, value() }. `poolsOf` gives a project's pools as choices. */
export function rulesField(link, projects, poolsOf) {
    const named = [link.project, ...(link.rules ?? []).map((rule) => rule.project)];
    const names = projects.filter((each) => each.status === 'active' || named.includes(each.id))
        .map((each) => [each.id, labelled(each)]);
    const list = h('ol.link-rules');
    const append = (rule) => list.append(row(rule, names, poolsOf));
    for (const rule of link.rules ?? []) append(rule);
    const add = h('button', {
        type: 'button',
        onclick: () => {
            append({ name: 'lang', value: '', project: link.project, match: 'language' });
            list.lastElementChild.querySelector('input').focus();
        },
    }, icon('plus'), t('link.rule.add'));
    return {
        node: h('div.link-wide', h('p.hint', t('link.rule.hint')), list, add),
        value: () => [...list.children].map(ruleOf),
    };
}

function row(rule, names, poolsOf) {
    const pool = select([['', t('link.noPool')]], '', { name: 'pool' });
    const project = select(
        names.some(([id]) => id === rule.project) ? names
            : [...names, [rule.project, t('common.projectNumber', { id: rule.project })]],
        rule.project, { name: 'project', onchange: () => fill('') });
    async function fill(chosen) {
        const wanted = project.value;
        // A project that one does not manage shows no pools; what is chosen stays.
        const found = await poolsOf(wanted).catch(() => [['', t('link.noPool')]]);
        if (project.value !== wanted) return;
        pool.replaceChildren(...keeping(found, chosen).map(([value, name]) =>
            h('option', { value }, name)));
        pool.value = chosen;
    }
    if (rule.pool) pool.append(h('option', { value: rule.pool }, t('common.loading')));
    pool.value = rule.pool ?? '';
    fill(rule.pool ?? '');
    const variants = h('label.link-variants',
        { hidden: rule.name !== 'lang' && rule.match !== 'language' },
        h('input', { type: 'checkbox', name: 'variants', checked: rule.match === 'language' }),
        t('link.rule.variants'));
    const headStart = headStartField(rule.headStartSeconds);
    const node = h('li',
        field(t('link.rule.name'), h('input', {
            name: 'name', value: rule.name, required: true, maxlength: 100, spellcheck: 'false',
            oninput: ({ target }) => { variants.hidden = target.value.trim() !== 'lang'; },
        })),
        field(t('link.rule.value'), h('input', {
            name: 'value', value: rule.value, maxlength: 100, spellcheck: 'false',
        })),
        field(t('common.project'), project), field(t('link.pool'), pool), headStart.node,
        field(t('link.by.language'),
            languagePicker(rule.language, { name: 'language', none: t('link.rule.sameLanguage') })),
        h('button.bare', {
            type: 'button', 'aria-label': t('link.rule.remove'), onclick: () => node.remove(),
        }, icon('close')), variants);
    headStarts.set(node, headStart);
    return node;
}

function ruleOf(node) {
    const of = (name) => node.querySelector(`[name="${name}"]`).value.trim();
    const rule = { name: of('name'), value: of('value'), project: of('project') };
    if (of('pool')) rule.pool = of('pool');
    rule.headStartSeconds = headStarts.get(node).value() || undefined;
    if (of('language')) rule.language = of('language');
    if (node.querySelector('.link-variants:not([hidden]) :checked')) rule.match = 'language';
    return rule;
}

/** A choice that also shows what is chosen and no more there. */
export function keeping(choices, value) {
    return !value || choices.some(([key]) => key === value) ? choices
        : [...choices, [value, t('link.poolRemoved', { id: value })]];
}
