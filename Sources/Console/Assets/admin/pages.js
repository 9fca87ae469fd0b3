// The pages under `#/admin/`, and who may open each. A page's module is loaded when it is opened.

import { queued } from '../lib/modules.js';
import { broadcastProjects, manages, state } from '../state/store.js';

const anyone = () => true;
const manager = () => manages();
const administrator = () => state.me.agent.isAdmin;

/**
 * By the name in the address. `load` gives a function (page element, item, tab) that fills the
 * page and may return a function that stops it. A page without a `group` is not in the navigation.
 */
export const PAGES = {
    notes: {
        group: 'work', icon: 'note', may: anyone,
        load: async () => (await queued(() => import('./notes.js'))).openNotes,
    },
    board: {
        group: 'team', icon: 'pulse', may: manager,
        load: async () => (await queued(() => import('./board/board.js'))).openBoard,
    },
    customers: {
        group: 'team', icon: 'person', may: manager,
        load: async () => (await queued(() => import('./customers/customers.js'))).openCustomers,
    },
    broadcasts: {
        group: 'team', icon: 'send', may: () => administrator() || broadcastProjects().length > 0,
        load: async () => (await queued(() => import('./broadcasts/broadcasts.js'))).openBroadcasts,
    },
    numbers: {
        group: 'team', icon: 'chart', may: manager,
        load: async () => (await queued(() => import('./reports/reports.js'))).openReports,
    },
    ratings: {
        get group() {
            return state.me.projects.some((each) => each.hasRatings && manages(each.id)) && 'team';
        },
        icon: 'star', may: manager,
        load: async () => (await queued(() => import('./reports/ratings.js'))).openRatings,
    },
    assignments: {
        group: 'team', icon: 'list', may: manager,
        load: async () => (await queued(() => import('./assignments.js'))).openAssignments,
    },
    links: {
        group: 'team', icon: 'link', may: manager,
        load: async () => (await queued(() => import('./links/links.js'))).openLinks,
    },
    whatif: {
        group: 'team', icon: 'reopen', may: manager,
        load: async () => (await queued(() => import('./whatif.js'))).openWhatIf,
    },
    projects: {
        group: 'settings', icon: 'bot', may: manager,
        load: async () => (await queued(() => import('./projects/projects.js'))).openProjects,
    },
    menus: {
        group: 'settings', icon: 'tree', may: manager,
        load: async () => (await queued(() => import('./menus/menus.js'))).openMenus,
    },
    agents: {
        group: 'settings', icon: 'people', may: administrator,
        load: async () => (await queued(() => import('./agents.js'))).openAgents,
    },
    tokens: {
        group: 'settings', icon: 'key', may: administrator,
        load: async () => (await queued(() => import('./tokens.js'))).openTokens,
    },
    audit: {
        group: 'settings', icon: 'clock', may: manager,
        load: async () => (await queued(() => import('./audit.js'))).openAudit,
    },
    cluster: {
        group: 'settings', icon: 'cluster', may: administrator,
        load: async () => (await queued(() => import('./cluster.js'))).openCluster,
    },
    account: {
        may: anyone,
        load: async () => (await queued(() => import('./account.js'))).openAccount,
    },
    setup: {
        may: administrator,
        load: async () => (await queued(() => import('./setup/setup.js'))).openSetup,
    },
};
