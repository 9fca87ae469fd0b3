// The Menus page: the editor of a project's menu, and its report.

import { h, loadStyles } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { mayLeave } from '../../lib/unsaved.js';
import {
    activeProjects, empty, pageHead, projectFilter, setParameters, tabs,
} from '../page.js';
import { editorView } from './editorview.js';
import { menuReport } from './report.js';

await Promise.all([
    loadStyles('/assets/admin/projects/projects.css'),
    loadStyles('/assets/admin/charts/charts.css'),
    loadStyles('/assets/admin/menus/menus.css')]);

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
