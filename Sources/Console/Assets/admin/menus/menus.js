// The Menus page: the editor of a project's menu, and its report.

import { get } from '../../lib/api.js';
import { h, icon, loadStyles } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { loadingNote, trouble } from '../../lib/notice.js';
import { mayLeave } from '../../lib/unsaved.js';
import { listAll } from '../agents/accounts.js';
import {
    activeProjects, empty, pageHead, projectFilter, setParameters, tabs,
} from '../page.js';
import { Editor } from './editor.js';
import { menuReport } from './report.js';

await Promise.all([
    loadStyles('/assets/admin/projects/projects.css'),
    loadStyles('/assets/admin/charts/charts.css'),
    loadStyles('/assets/admin/menus/menus.css')]);

const BLANK = { timeoutSeconds: 300, commands: [], links: [] };

function starter() {
    const text = (name) => t(`menu.starter.${name}`);
    const person = { label: text('personButton'), step: 'person' };
    return {
        ...BLANK, start: 'welcome',
        commands: [{ command: 'agent', description: person.label, step: 'person' }],
        steps: [
            {
                id: 'welcome', type: 'buttons', text: text('welcome'),
                buttons: [{ label: text('faqButton'), step: 'faq' }, person],
            },
            {
                id: 'faq', type: 'buttons', text: text('faq'),
                buttons: [{ label: text('solvedButton'), step: 'solved' }, person],
            },
            { id: 'solved', type: 'end', text: text('solved') },
            { id: 'person', type: 'handover', text: text('person') },
        ],
    };
}

function welcome(edit) {
    const blank = { ...BLANK, start: 'welcome', steps: [{ id: 'welcome', type: 'buttons' }] };
    return h('section.ps-welcome', icon('tree'), empty(t('menu.none'), t('menu.noneText'),
        h('div.mn-actions',
            h('button.primary', { type: 'button', onclick: () => edit(starter()) },
                t('menu.useStarter')),
            h('button', { type: 'button', onclick: () => edit(blank) }, t('menu.useBlank')))));
}

/** The stored menu, and what its steps can refer to. */
async function load(project) {
    const read = async (part) => (await get(`/projects/${project}${part}`)).data;
    const [stored, settings, { fields }, pools, { tags }, links] = await Promise.all([
        read('/menu'), read(''), read('/customer-schema'), read('/pools'), read('/desk'),
        listAll('/links', 'all')]);
    return [stored, {
        project, settings, fields, tags, pools: pools.items,
        links: links.filter((link) => link.project === project),
    }];
}

/** Returns a view like that of `reportView`. */
function editorView(project) {
    const body = h('div.mn-body');
    let editor = null;
    let turn = 0;

    function stop() {
        turn += 1;
        editor?.problems.stop();
    }

    async function draw() {
        stop();
        const mine = turn;
        body.replaceChildren(loadingNote());
        try {
            const [stored, context] = await load(project());
            if (mine !== turn) return;
            const edit = (draft) => {
                editor = new Editor({ ...context, reload: draw }, stored, draft);
                body.replaceChildren(editor.node);
                editor.begin();
            };
            if (stored.draft) edit(stored.draft);
            else {
                body.replaceChildren(welcome((draft) => {
                    edit(draft);
                    editor.open(editor.step, 'text');
                }));
            }
        } catch (problem) {
            if (problem.status === undefined) throw problem;
            if (mine === turn) body.replaceChildren(trouble(problem, draw));
        }
    }

    return { filters: [], body, draw, stop };
}

/** Shows the editor, or with the item "report" the report. */
export function openMenus(page, item) {
    const isReport = item === 'report';
    if (!activeProjects().length) {
        page.replaceChildren(pageHead(t('nav.page.menus'), t('menu.intro')),
            empty(t('menu.noProject'), t('menu.noProjectText')));
        return null;
    }
    const filter = projectFilter(switchProject, activeProjects());
    let project = filter.id();
    const view = (isReport ? menuReport : editorView)(() => project);
    const nav = h('div');

    async function switchProject() {
        const wanted = filter.id();
        // The address must not name the other project while the user decides.
        setParameters({ project });
        if (await mayLeave()) {
            project = wanted;
            draw();
        } else filter.node.querySelector('select').value = project;
    }

    function draw() {
        setParameters({ project });
        nav.replaceChildren(tabs(t('nav.page.menus'), [
            [`#/admin/menus?project=${project}`, t('menu.tab.editor'), !isReport],
            [`#/admin/menus/report?project=${project}`, t('menu.tab.report'), isReport]]));
        view.draw();
    }

    page.classList.add(isReport ? 'report-page' : 'mn-page');
    page.replaceChildren(
        pageHead(t('nav.page.menus'), t('menu.intro'), h('div.filters', filter.node)), nav,
        isReport ? h('div.filters', view.filters) : '', view.body);
    draw();
    return view.stop;
}
