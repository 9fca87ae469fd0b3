// The banner that says that a project's bot has been unable to receive or send for a minute, or
// that long polling stands in for its broken webhook.

import { h, icon, reconcile } from './lib/dom.js';
import { loadTexts, locale, t } from './lib/i18n.js';
import { nodeTime } from './lib/node.js';
import { moment } from './lib/words.js';
import { checkHelp } from './state/help.js';
import { state } from './state/store.js';

await loadTexts('cutoff');

/** A problem is shown once it has lasted this many milliseconds. */
const SHOWN_AFTER = 60_000;
/** A banner names this many projects at most. */
const NAMED = 3;

/**
 * @typedef {object} Warning The projects whose bots have the same problems.
 * @property {string} key
 * @property {string} stamp
 * @property {{ id: string, name: string }[]} projects
 * @property {API.BotProblem[]} problems
 * @property {boolean} [errorsDiffer]
 */

/** @param {API.BotProblem} problem */
const dueIn = (problem) => Date.parse(problem.since) + SHOWN_AFTER - nodeTime();

/** @param {API.BotProblem[]} problems */
function effectOf(problems) {
    const sending = problems.some((each) => each.stopsSending);
    if (!problems.some((each) => each.stopsReceiving)) return sending ? 'sending' : 'webhook';
    return sending ? 'both' : 'receiving';
}

/** @param {Warning['projects']} projects */
function names(projects) {
    const named = projects.slice(0, NAMED).map(({ name }) => name);
    if (projects.length > NAMED) named.push(t('cutoff.more', { count: projects.length - NAMED }));
    return new Intl.ListFormat(locale).format(named);
}

/** @param {Warning} warning */
function banner({ projects, problems, errorsDiffer }) {
    const [{ cause, until, error }] = problems;
    // The limit may concern only the chats that were tried, and a reply to another one shows that.
    const title = [
        h('strong', t(`cutoff.title.${effectOf(problems)}`, { projects: names(projects) })),
        until && [' ', t('cutoff.keepReplying')],
    ];
    // Only managers are told the cause.
    if (!cause) return h('div.banner', icon('warn'), h('p', title, ' ', t('cutoff.askManager')));
    const tab = ['outage', 'updatesFailing', 'rateLimit'].includes(cause) ? 'checkup' : 'telegram';
    return h('div.banner', icon('warn'),
        h('p', title, ' ', t(`cutoff.cause.${cause}`, { time: until && moment(until) }),
            // The tab of each project has its own error.
            cause === 'webhookBroken' && !errorsDiffer
                && [' ', error ? t('cutoff.error', { error }) : t('cutoff.noError')]),
        h('p.nodes', h('a', { href: `#/admin/projects/${projects[0].id}/${tab}` },
            t(`cutoff.open.${tab}`)), checkHelp('webhook')));
}

/**
 * Keeps the banners in `host` current.
 * @param {HTMLElement} host
 */
export function openCutOffBanner(host) {
    /** @type {ReturnType<typeof setTimeout> | undefined} */
    let timer;

    function draw() {
        clearTimeout(timer);
        /** @type {Map<string, Warning>} */
        const warnings = new Map();
        let next = Infinity;
        for (const { id, name, botProblems } of state.me?.projects ?? []) {
            /** @type {API.BotProblem[]} */
            const all = botProblems ?? [];
            next = Math.min(next, ...all.map(dueIn).filter((wait) => wait > 0));
            const problems = all.filter((each) => dueIn(each) <= 0);
            if (!problems.length) continue;
            const [{ cause, until, error }] = problems;
            const key = [effectOf(problems), cause, until].join(' ');
            const warning = warnings.get(key) ?? { key, stamp: '', projects: [], problems };
            warning.projects.push({ id, name });
            const first = warning.problems[0].error;
            warning.errorsDiffer ||= error !== first;
            warning.stamp = JSON.stringify([warning.projects, warning.errorsDiffer || first]);
            warnings.set(key, warning);
        }
        reconcile(host, [...warnings.values()], banner);
        if (next < Infinity) timer = setTimeout(draw, Math.min(next, SHOWN_AFTER));
    }

    draw();
    return { draw, close: () => clearTimeout(timer) };
}
