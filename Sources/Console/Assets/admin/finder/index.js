// What "Find a setting" can find. Titles are the texts of the pages themselves, and
// `test_finder.py` fails if a setting or a card is missing here.

import { has, loadTexts, t, textOr } from '../../lib/i18n.js';
import { listsFeature, may, state } from '../../state/store.js';
import { usesPassword } from '../page.js';
import { PAGES } from '../pages.js';
import { FEATURE_TABS, listsTab, tabAddress, tabsOf } from '../projects/layout.js';

await Promise.all([
    loadTexts('ads'), loadTexts('botTest'), loadTexts('chats'), loadTexts('features'),
    loadTexts('finder'),
    loadTexts('link'), loadTexts('program'), loadTexts('projects'), loadTexts('push'),
    loadTexts('ratings'), loadTexts('schema'), loadTexts('spend'), loadTexts('ssoSetup'),
    loadTexts('telegramAccount'), loadTexts('translation'), loadTexts('twoFactor')]);

/**
 * By tab: the keys of its `cards`' headings, and the names of its settings. Those in `rows` are on
 * the tab itself. Those in `further` are in a dialog or depend on an action, and lead to the tab.
 */
export const TAB_CONTENTS = {
    general: {
        cards: ['projects.retention.section'],
        rows: ['name', 'botUsername', 'sessionRetentionSeconds', 'clickRetentionDays'],
    },
    privacy: { cards: ['privacy.lookup', 'privacy.erasures'] },
    routing: {
        cards: ['projects.section.assignment', 'projects.section.queue', 'projects.section.phones'],
        rows: ['claimOnly', 'mode', 'balance', 'backlogSeconds', 'dedicatedAgents',
            'preferPreviousAgent', 'assignOffline', 'offlineDelay', 'hiddenGraceSeconds', 'claim',
            'messagesPerMinute', 'pushNotifications', 'phoneAvailabilitySeconds',
            'phoneOpenSeconds'],
    },
    team: {
        cards: ['projects.team.members', 'projects.team.limits'],
        rows: ['scope', 'seats', 'openLimit', 'newPerMinute'], further: ['handOver', 'customersTo'],
    },
    pools: { further: ['poolName', 'poolTags', 'untilSeconds', 'acceptsTransfers'] },
    hours: {
        cards: ['projects.hours.week', 'projects.hours.holidays', 'projects.hours.closures'],
        rows: ['hours', 'zone', 'outside'],
    },
    automation: {
        cards: ['projects.section.replyTarget', 'projects.section.reassignment',
            'projects.section.reassignmentOptions', 'projects.section.completion'],
        rows: ['replyTargetSeconds', 'firstReplySeconds', 'reassignOverdue', 'firstReplyMoves',
            'goneSeconds', 'reassignWhenAway', 'autoCompleteSeconds', 'reopenSeconds'],
    },
    messages: {
        cards: ['projects.messages.automatic', 'projects.messages.replies',
            'projects.messages.tags'],
        rows: ['welcome', 'privacyNotice', 'nobodyAvailable', 'outOfHours'],
    },
    customers: { cards: ['schema.fields', 'schema.tags'] },
    ratings: {
        cards: ['ratings.texts'],
        rows: ['ratingsEnabled', 'delaySeconds', 'askComment', 'poorAtMost', 'question',
            'commentPrompt', 'thanks'],
    },
    translation: {
        cards: ['translation.admin.sent'],
        rows: ['translationEnabled', 'translationService', 'translationURL', 'translationModel',
            'translationKey', 'translationBudget'],
        further: ['translationRemoveKey'],
    },
    moderation: {
        cards: ['projects.moderation.title', 'projects.wallets.title', 'projects.moderation.help'],
        rows: ['walletAction'],
    },
    outcomes: {
        cards: ['ads.types', 'ads.attribution', 'ads.telegram'],
        rows: ['attributionDays', 'payment', 'refund'],
    },
    conversions: {
        cards: ['ads.destinations', 'ads.clickIDs'], rows: ['clickIdParameter'],
        further: ['destinationName', 'postbackURL', 'pixelId', 'accessToken', 'testEventCode',
            'sendContactDetails'],
    },
    telegram: {
        cards: ['projects.telegram.status', 'projects.telegram.connection', 'botTest.title'],
        rows: ['token', 'intake', 'webhookURL', 'webhookAddress', 'webhookSecret'],
    },
    chats: {
        cards: ['chats.title.requested', 'chats.title.approved', 'chats.title.declined',
            'chats.colleagues'],
        rows: ['businessChats', 'groupChats'],
        further: ['answeredBy', 'automaticMessages', 'signsReplies', 'mentionsOnly',
            'anonymousAdministrators'],
    },
    bot: {
        cards: ['program.connect', 'program.handover'],
        rows: ['programEnabled', 'programURL', 'programFileURL', 'aiogram', 'pythonTelegramBot',
            'handoverCommands', 'unreachableSeconds', 'duringHandover', 'idleSeconds'],
    },
    webhooks: { cards: ['projects.hooks.title'], further: ['hookURL', 'hookContent'] },
};

/** By page: the keys of the headings and labels of its settings. */
const PAGE_CONTENTS = {
    account: ['account.preferences', 'account.language', 'account.theme', 'account.sendKey',
        'range.zone', 'account.shortcuts', 'account.reads.title', 'account.notifications',
        'push.title', 'signIns.title'],
    agents: ['twoFactor.title'],
};

function pageContents(name) {
    const { projects, sso } = state.me;
    const conditional = {
        account: [usesPassword() && ['signin.password', 'twoFactor.title'],
            sso && 'account.company', 'account.cannedReplies',
            projects.some((each) => each.hasChats) && 'telegramAccount.title'],
        sso: sso && ['ssoSetup.name', 'ssoSetup.passwords.allow', 'ssoSetup.rules'],
    };
    return [PAGE_CONTENTS[name], conditional[name]].flat(2).filter(Boolean);
}

/** An address at which `reveal.js` points out the heading or label with this key. */
const pointing = (address, key) => `${address}${address.includes('?') ? '&' : '?'}find=${key}`;

const featureAddress = (id, feature) =>
    pointing(tabAddress(id, 'features'), `features.name.${feature}`);

/** What a new manager looks for first. Each leads to its switch while its feature is unusable. */
function tasks(project) {
    const { id } = project;
    const task = (feature, key, address, isAllowed = true) => ({
        title: t(key), place: t(`features.name.${feature}`), isSuggested: true,
        words: t(`finder.words.task.${feature}`), isOff: !listsFeature(project, feature),
        address: isAllowed && listsFeature(project, feature)
            ? address : featureAddress(id, feature),
    });
    return [
        task('customers', 'features.task.import', `#/admin/customers/import?project=${id}`),
        task('menu', 'features.task.menu', tabAddress(id, 'menu')),
        task('broadcasts', 'features.task.broadcast', `#/admin/broadcasts/new?project=${id}`,
            state.me.agent.isAdmin || may(id, 'broadcast')),
    ];
}

function pageEntries(name, project) {
    const { feature } = PAGES[name];
    const [title, address] = [t(`nav.page.${name}`), `#/admin/${name}`];
    return [
        {
            title, words: textOr(`finder.words.page.${name}`, ''),
            address: feature && project ? `${address}?project=${project.id}` : address,
            isOff: Boolean(feature && project) && !listsFeature(project, feature),
        },
        ...pageContents(name).map((key) =>
            ({ title: t(key), place: title, address: pointing(address, key) })),
    ];
}

function linkEntries(project) {
    const [place, isOff] = [t('nav.page.links'), !listsFeature(project, 'revenue')];
    const spend = `#/admin/links/spend?project=${project.id}`;
    return [
        {
            title: t('link.tab.report'), place, words: t('finder.words.linkReport'),
            address: `#/admin/links/compare?project=${project.id}`,
        },
        { title: t('link.tab.spend'), place, isOff, address: spend },
        { title: t('spend.rates.title'), place, isOff, address: spend },
    ];
}

function tabEntries(tab, project) {
    const { cards = [], rows = [], further = [] } = TAB_CONTENTS[tab] ?? {};
    const [title, address] = [t(`projects.tab.${tab}`), tabAddress(project.id, tab)];
    const common = { place: `${project.name} › ${title}`, isOff: !listsTab(project, tab) };
    const part = (key) => ({ ...common, title: t(key), address: pointing(address, key) });
    const setting = (name) => ({
        ...part(`projects.label.${name}`), words: name,
        text: has(`projects.hint.${name}`) ? t(`projects.hint.${name}`) : '',
    });
    return [
        {
            ...common, title, address, place: project.name, isSuggested: tab === 'features',
            words: textOr(`finder.words.tab.${tab}`, ''),
        },
        ...cards.map(part), ...rows.map(setting),
        ...further.map((name) => ({ ...setting(name), address })),
    ];
}

const featureEntry = (feature, project) => ({
    title: t(`features.name.${feature}`), text: t(`features.text.${feature}`),
    place: `${project.name} › ${t('projects.tab.features')}`,
    address: featureAddress(project.id, feature), isOff: !listsFeature(project, feature),
});

/**
 * Everything that the signed-in agent may open, as { title, address } with an optional `place`,
 * search `words`, `text`, `isOff` and `isSuggested`. `project` is an active one that they manage.
 */
export function entries(project) {
    const pages = Object.keys(PAGES).filter((name) => PAGES[name].may())
        .flatMap((name) => pageEntries(name, project));
    if (!project) return pages;
    return [
        ...tasks(project), ...pages, ...linkEntries(project),
        ...tabsOf(project).flatMap((tab) => tabEntries(tab, project)),
        ...Object.keys(FEATURE_TABS).map((feature) => featureEntry(feature, project)),
    ];
}
