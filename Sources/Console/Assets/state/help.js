// The Help links, which lead to the manual that the node serves.

import { h, icon, set } from '../lib/dom.js';
import { t } from '../lib/i18n.js';
import { nodeURL } from '../lib/node.js';
import { state } from './store.js';

/**
 * The manual's section for each topic. A page's topic is its address without IDs, or else the
 * longest beginning of that address. A check of the checkup has the topic `check/<ID>`.
 * @type {Record<string, string>}
 */
export const SECTIONS = {
    mine: 'guides/agents.html#receive-sessions',
    waiting: 'guides/agents.html#session-lists',
    completed: 'guides/agents.html#session-lists',
    all: 'guides/agents.html#session-lists',
    alerted: 'guides/managers.html#keep-customers-from-waiting',
    snoozed: 'guides/agents.html#snooze-a-session',
    bot: 'guides/agents.html#conversations-with-the-bot',
    undelivered: 'guides/troubleshooting.html#a-reply-does-not-arrive',

    'admin/account': 'guides/agents.html#your-account',
    'admin/account/notifications': 'guides/agents.html#notifications',
    'admin/agents': 'guides/managers.html#add-agents',
    'admin/assignments': 'guides/managers.html#review-assignments-and-changes',
    'admin/audit': 'guides/managers.html#review-assignments-and-changes',
    'admin/board': 'guides/managers.html#watch-the-team',
    'admin/broadcasts': 'guides/broadcasts.html',
    'admin/broadcasts/new': 'guides/broadcasts.html#send-a-broadcast',
    'admin/cluster': 'operating/monitoring.html#the-cluster-page',
    'admin/customers': 'guides/customers.html#list-customers-and-save-segments',
    'admin/customers/import': 'guides/customers.html#import-customers',
    'admin/links': 'guides/magic-links.html',
    'admin/links/compare': 'guides/magic-links.html#measure-results',
    'admin/links/report': 'guides/magic-links.html#measure-results',
    'admin/links/spend': 'guides/ad-spend.html#enter-spend',
    'admin/links/spend/import': 'guides/ad-spend.html#import-a-file',
    'admin/notes': 'guides/agents.html#notes',
    'admin/numbers': 'guides/reports.html',
    'admin/ratings': 'guides/managers.html#ask-for-ratings',
    'admin/setup': 'getting-started.html#3-set-up-a-project',
    'admin/sso': 'operating/company-sign-in.html#set-it-up',
    'admin/tokens': 'guides/integrations.html#create-an-api-token',
    'admin/whatif': 'guides/managers.html#simulate-a-change',

    'admin/projects': 'guides/managers.html#open-a-projects-settings',
    'admin/projects/automation': 'guides/managers.html#keep-customers-from-waiting',
    'admin/projects/bot': 'guides/bot-program.html',
    'admin/projects/chats': 'guides/accounts-and-groups.html',
    'admin/projects/checkup': 'guides/troubleshooting.html#run-the-checkup',
    'admin/projects/conversions': 'guides/revenue.html#send-conversions',
    'admin/projects/customers': 'guides/customers.html#define-tags-and-fields',
    'admin/projects/features': 'guides/features.html#turn-on-a-feature',
    'admin/projects/general': 'guides/managers.html#open-a-projects-settings',
    'admin/projects/hours': 'guides/managers.html#set-business-hours',
    'admin/projects/menu': 'guides/menus.html',
    'admin/projects/menu/report': 'guides/menus.html#report',
    'admin/projects/messages': 'guides/managers.html#set-up-automatic-messages',
    'admin/projects/moderation': 'guides/managers.html#moderate-content',
    'admin/projects/outcomes': 'guides/revenue.html#record-outcomes',
    'admin/projects/pools': 'guides/managers.html#let-agents-transfer-to-a-pool',
    'admin/projects/privacy': 'operating/privacy.html#export-or-erase-a-customer',
    'admin/projects/ratings': 'guides/managers.html#ask-for-ratings',
    'admin/projects/routing': 'guides/managers.html#choose-routing-rules',
    'admin/projects/team': 'guides/managers.html#add-agents',
    'admin/projects/telegram': 'guides/managers.html#replace-the-bot-token',
    'admin/projects/translation': 'guides/translation.html#set-up',
    'admin/projects/webhooks': 'guides/integrations.html#receive-events',

    'check/botProgram': 'guides/checkup.html#bot-program',
    'check/botToken': 'guides/checkup.html#bot-token',
    'check/chats': 'guides/checkup.html#accounts-and-groups',
    'check/clocks': 'guides/checkup.html#clocks',
    'check/completed': 'guides/checkup.html#completed-sessions',
    'check/deliveries': 'guides/checkup.html#deliveries',
    'check/links': 'guides/checkup.html#magic-links',
    'check/notifications': 'guides/checkup.html#notifications',
    'check/roster': 'guides/checkup.html#members-and-pools',
    'check/scope': 'guides/checkup.html#agent-scope-and-languages',
    'check/seats': 'guides/checkup.html#seats',
    'check/signIns': 'guides/checkup.html#sign-ins',
    'check/stalePages': 'guides/checkup.html#console-tabs',
    'check/webhook': 'guides/checkup.html#telegram-connection',
};

/**
 * The URL of a topic's section at the node in use, or null if that node serves no manual.
 * An unknown topic gets the table of contents.
 * @param {string[]} names The parts of the topic.
 */
function sectionURL(names) {
    if (!state.me?.manual) return null;
    const topic = names.map((_, index) => names.slice(0, names.length - index).join('/'))
        .find((each) => Object.hasOwn(SECTIONS, each));
    return nodeURL(state.me.manual + (topic ? SECTIONS[topic] : ''));
}

/** The manual opens in a tab of its own, so that the agent stays online. */
const NEW_TAB = { target: '_blank', rel: 'noopener' };

/**
 * The link for a check of the checkup, or null.
 * @param {string} id
 */
export function checkHelp(id) {
    const href = sectionURL(['check', id]);
    return href && h('a', { href, ...NEW_TAB }, t('nav.help'));
}

/**
 * A link that follows the open page.
 * @param {string} className
 */
export function pageHelp(className) {
    const node = h(`a.${className}`, { hidden: true, ...NEW_TAB }, icon('help'), t('nav.help'));
    const draw = () => {
        const { area, part, item, tab, section } = state.route;
        const href = sectionURL([area, part, item, tab, section]
            .filter((name) => name && !/^\d+$/.test(name)));
        if (node.getAttribute('href') !== href) set(node, { href, hidden: !href });
    };
    return { node, draw };
}
