// A project's Menu tab: the editor of its menu, and its report.

import { h, loadStyles } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { state } from '../../state/store.js';
import { tabs } from '../page.js';
import { tabAddress } from '../projects/layout.js';
import { editorView } from './editorview.js';
import { menuReport } from './report.js';

await Promise.all([
    loadStyles('/assets/admin/charts/charts.css'), loadStyles('/assets/admin/menus/menus.css')]);

/** Shows the editor, or the report if the address ends in "report". */
export function menuTab({ project, page, signal }) {
    const isReport = state.route.section === 'report';
    const view = (isReport ? menuReport : editorView)(() => project.id);
    const address = tabAddress(project.id, 'menu');
    page.classList.add(isReport ? 'report-page' : 'mn-page');
    signal.addEventListener('abort', () => view.stop?.());
    view.draw();
    return h('div.ps-stack',
        tabs(t('projects.tab.menu'), [[address, t('menu.tab.editor'), !isReport],
            [`${address}/report`, t('menu.tab.report'), isReport]]),
        isReport && h('div.filters', view.filters), view.body);
}
