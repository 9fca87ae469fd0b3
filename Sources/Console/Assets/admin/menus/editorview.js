// The Editor tab: loads a project's menu, and offers the templates if there is none.

import { get } from '../../lib/api.js';
import { h, icon } from '../../lib/dom.js';
import { languageName } from '../../lib/format.js';
import { t } from '../../lib/i18n.js';
import { explain, loadingNote, trouble } from '../../lib/notice.js';
import { mayLeave } from '../../lib/unsaved.js';
import { listAll } from '../agents/accounts.js';
import { pollWhileShown } from '../page.js';
import { Editor } from './editor.js';
import { provideTextFields } from './newfield.js';
import { SECOND_LANGUAGE, TEMPLATES, templateDocument } from './templates.js';

/** The parts of a project to which steps refer. They can change while the editor is open. */
async function loadReferences(project) {
    const read = async (part) => (await get(`/projects/${project}${part}`)).data;
    const [{ name, botUsername, hours }, schema, pools, { tags }] = await Promise.all(
        ['', '/customer-schema', '/pools', '/desk'].map(read));
    return {
        settings: { name, botUsername, hours }, fields: schema.fields, tags,
        customerTags: schema.tags.map((tag) => tag.name),
        pools: pools.items.map((pool) => ({ id: pool.id, name: pool.name })),
    };
}

async function load(project) {
    const [stored, references, links] = await Promise.all([
        get(`/projects/${project}/menu`), loadReferences(project), listAll('/links', 'all')]);
    return [stored.data,
        { project, ...references, links: links.filter((link) => link.project === project) }];
}

/** Calls `edit(draft, references)` with the chosen template. `cancel` returns to a stored draft. */
function templateChoice(project, edit, cancel) {
    const bilingual = h('input', { type: 'checkbox', checked: true });
    const said = h('p.said', { role: 'alert' });
    const cards = h('fieldset.mn-templates', Object.entries(TEMPLATES).map(([name, template]) =>
        h('button', { type: 'button', onclick: () => choose(name) }, icon(template.icon),
            h('span.title', t(`menu.template.${name}`)), ' ',
            h('span.hint', t(`menu.templateText.${name}`)))));

    async function choose(name) {
        cards.disabled = true;
        said.textContent = '';
        try {
            const keys = await provideTextFields(project, TEMPLATES[name].fields ?? {});
            const references = await loadReferences(project);
            const hasHours = Boolean(references.settings.hours);
            if (!cards.isConnected) return;
            edit(templateDocument(name, { isBilingual: bilingual.checked, hasHours, keys }),
                references);
        } catch (problem) {
            if (problem.status === undefined) throw problem;
            said.textContent = explain(problem);
        }
        cards.disabled = false;
    }

    return h('section.card.mn-start', h('h2', t('menu.template.title')),
        h('p', cancel ? t('menu.template.replaces') : t('menu.noneText')), cards,
        h('label.check', bilingual,
            t('menu.template.bilingual', { name: languageName(SECOND_LANGUAGE) })),
        said, cancel && h('button', { type: 'button', onclick: cancel }, t('common.cancel')));
}

/** Returns a view like that of `reportView`. `project()` gives the project's ID. */
export function editorView(project) {
    const body = h('div.mn-body');
    let editor = null;
    let turn = 0;

    function stop() {
        turn += 1;
        editor?.problems.stop();
    }

    function edit(context, stored, draft) {
        const opened = new Editor({ ...context, reload: draw, startAgain }, stored, draft);
        editor = opened;
        body.replaceChildren(opened.node);
        opened.begin();
        pollWhileShown(opened.node, () => opened.refresh(() => loadReferences(context.project)));
    }

    async function startAgain() {
        if (await mayLeave()) draw({ offersTemplates: true });
    }

    async function draw({ offersTemplates = false } = {}) {
        stop();
        const mine = turn;
        body.replaceChildren(loadingNote());
        try {
            const [stored, context] = await load(project());
            if (mine !== turn) return;
            if (stored.draft && !offersTemplates) edit(context, stored, stored.draft);
            else {
                body.replaceChildren(templateChoice(context.project, (draft, references) => {
                    edit({ ...context, ...references }, stored, draft);
                    editor.open(editor.step, 'text');
                }, stored.draft && (() => draw())));
            }
        } catch (problem) {
            if (problem.status === undefined) throw problem;
            if (mine === turn) body.replaceChildren(trouble(problem, () => draw()));
        }
    }

    return { filters: [], body, draw, stop };
}
