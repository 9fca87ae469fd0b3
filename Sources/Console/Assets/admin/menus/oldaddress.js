// Leads from `#/admin/menus`, the Menus page of release 0.3.0, to a project's Menu tab.

import { state } from '../../state/store.js';
import { activeProjects, parameter } from '../page.js';
import { tabAddress } from '../projects/layout.js';

/** Keeps the project, the report and its time range. */
export function openMenus(_, item) {
    const ids = activeProjects().map(({ id }) => id);
    const id = [parameter('project'), state.project].find((each) => ids.includes(each)) ?? ids[0];
    if (!id) return location.replace('#/admin/projects');
    const query = new URLSearchParams(state.route.query);
    query.delete('project');
    const search = String(query);
    const tab = item === 'report' ? 'menu/report' : 'menu';
    return location.replace(tabAddress(id, tab) + (search && `?${search}`));
}
