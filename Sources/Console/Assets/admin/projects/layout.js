// The headings of a project's tabs, and the optional features that add tabs and pages.

import { listsFeature } from '../../state/store.js';

/** The tabs under each heading, in order. */
export const TAB_GROUPS = {
    project: ['general', 'features', 'privacy', 'checkup'],
    team: ['routing', 'team', 'pools', 'hours', 'automation'],
    conversations: ['messages', 'menu', 'customers', 'ratings', 'translation', 'moderation'],
    revenue: ['outcomes', 'conversions'],
    integrations: ['telegram', 'chats', 'bot', 'webhooks'],
};

/** The tabs of each optional feature, by its name in the API. `pages.js` has their pages. */
export const FEATURE_TABS = {
    customers: ['customers'],
    broadcasts: [],
    menu: ['menu'],
    ratings: ['ratings'],
    translation: ['translation'],
    revenue: ['outcomes', 'conversions'],
    botProgram: ['bot'],
    chats: ['chats'],
};

const ALL_TABS = Object.values(TAB_GROUPS).flat();

/** The tabs that remain for a project that is not in use. */
const KEPT_TABS = {
    archived: ALL_TABS.filter((tab) => !['features', 'menu', 'chats', 'checkup'].includes(tab)),
    deleted: ['general', 'team', 'privacy'],
};

/** The tabs that can be opened, whether or not they are listed. */
export const tabsOf = (project) => KEPT_TABS[project.status] ?? ALL_TABS;

export const featureOfTab = (tab) =>
    Object.keys(FEATURE_TABS).find((feature) => FEATURE_TABS[feature].includes(tab));

/** Whether the navigation has a tab. `project` is one of `state.me.projects`. */
export const listsTab = (project, tab) =>
    !featureOfTab(tab) || listsFeature(project, featureOfTab(tab));

export const tabAddress = (id, tab) => `#/admin/projects/${id}/${tab}`;
