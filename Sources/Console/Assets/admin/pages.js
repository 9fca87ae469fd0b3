// The pages under `#/admin/`, and who may open each. A page's module is loaded when it is opened.

import { queued } from '../lib/modules.js';
import { broadcastProjects, listsFeature, manages, state } from '../state/store.js';

const anyone = () => true;
const manager = () => manages();
const administrator = () => state.me.agent.isAdmin;

/**
 * By the name in the address. `load` gives a function (page element, item, tab) that fills the
 * page and may return a function that stops it. A page without a `group` is not in the navigation,
 * and a page of an optional `feature` is there only while one of its projects lists that.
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
        group: 'team', icon: 'person', may: manager, feature: 'customers',
        load: async () => (await queued(() => import('./customers/customers.js'))).openCustomers,
    },
    broadcasts: {
        group: 'team', icon: 'send', may: () => administrator() || broadcastProjects().length > 0,
        feature: 'broadcasts', projects: broadcastProjects,
        load: async () => (await queued(() => import('./broadcasts/broadcasts.js'))).openBroadcasts,
    },
    numbers: {
        group: 'team', icon: 'chart', may: manager,
        load: async () => (await queued(() => import('./reports/reports.js'))).openReports,
    },
    ratings: {
        group: 'team', icon: 'star', may: manager, feature: 'ratings',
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
    agents: {
        group: 'settings', icon: 'people', may: administrator,
        load: async () => (await queued(() => import('./agents.js'))).openAgents,
    },
    sso: {
        may: administrator,
        load: async () => (await queued(() => import('./sso/sso.js'))).openCompanySignIn,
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

const managed = () => state.me.projects.filter(({ id }) => manages(id));

/** Whether the sidebar has a page. It always has the open one, even if its feature is off. */
export function isListed(name) {
    const { group, may, feature, projects = managed } = PAGES[name];
    return Boolean(group) && may() && (!feature || state.route.part === name
        || projects().some((project) => listsFeature(project, feature)));
}
