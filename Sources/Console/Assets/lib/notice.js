// Short notices in the corner: what happened, and what to do.

import { h, icon } from './dom.js';
import { concerning, wasErased } from './erasure.js';
import { t } from './i18n.js';
import { inlineLines } from './lines.js';
import { guestAt } from './node.js';

const STAYS = 6_000;
const MOST = 4;
const ICONS = {
    good: 'check', info: 'info', bad: 'warn', lasting: 'warn', progress: 'clock', toast: 'bell',
};

const cornerFor = (kind) => document.getElementById(ICONS[kind] === 'warn' ? 'alerts' : 'notices');

/** The focus would be lost with the notice. */
const keepFocus = { onmousedown: (event) => event.preventDefault() };

/**
 * A notice that names or quotes somebody needs a `subject`, as in erasure.js. `open` is called for
 * a click on its text.
 */
function show(kind, title, { detail, action, open, subject, host = cornerFor(kind) } = {}) {
    const close = () => node.remove();
    const node = h(kind === 'toast' ? 'div.toast' : `div.notice.${kind}`, icon(ICONS[kind]),
        h('div.words', open && { 'data-opens': true, onclick: () => { close(); open(); } },
            h('p.title', title),
            detail && h('p', { dir: 'auto' }, inlineLines(detail))),
        [action || []].flat().map(({ name, run }) => h('button.quiet', keepFocus, {
            type: 'button', onclick: () => { close(); run(); },
        }, name)),
        kind !== 'progress' && h('button.bare', keepFocus,
            { type: 'button', 'aria-label': t('common.dismiss'), onclick: close }, icon('close')));
    if (wasErased(subject)) return close;
    host.append(subject ? concerning(subject, node) : node);
    while (host.children.length > MOST) {
        const passing = host.querySelector(':scope > :not(.lasting, .progress, :last-child)');
        (passing ?? host.firstChild).remove();
    }
    const leave = () => setTimeout(() => {
        if (node.matches(':hover, :focus-within')) leave();
        else close();
    }, kind === 'bad' ? STAYS * 2 : STAYS);
    if (kind !== 'lasting' && kind !== 'progress') leave();
    return close;
}

/** Removes all notices, which may name customers, when the user changes. */
export function clearNotices() {
    for (const id of ['notices', 'alerts']) document.getElementById(id).replaceChildren();
}

/** Announces a session or a message. Returns the function that closes the toast. */
export const toast = (title, options) => show('toast', title, options);

/** Stays while something takes long, in the corner or in `host`. Returns the closing function. */
export const progress = (title, options) => show('progress', title, options);

/** Something went well; `action` is { name, run }, for example undo. Returns its closer. */
export function tell(title, options) {
    return show('good', title, options);
}

/** Something to know. Returns the function that closes the notice. */
export function inform(title, options) {
    return show('info', title, options);
}

/** Something that the agent must not miss. It stays until it is dismissed. Returns its closer. */
export function warn(title, detail, subject, action) {
    return show('lasting', title, { detail, subject, action });
}

/** A notice's title, after the name of the customer whom it concerns, if there is one. */
export const about = (name, text) => (name ? t('common.aboutCustomer', { name, text }) : text);

/** Something failed: `what` was wanted for the customer `name`, and the problem says why. */
export function alertOf(problem, what, name, subject) {
    // A title such as "File not sent" would claim more than the page knows.
    const title = problem.code === 'mayArrive' ? null : what;
    if (wasErased(subject)) alertOf(problem, what, t('list.erasedCustomer'));
    else {
        show('bad', about(name, title ?? problem.title),
            { detail: explain(problem, Boolean(title)), subject });
    }
}

/** Awaits a request, and shows the notice `done`, or its problem under the title `failed`. */
export const reportResult = (request, done, failed, subject) => request.then(
    () => tell(done, { subject }), (problem) => alertOf(problem, failed));

/** Reports a module that did not load. A guest must not reload, because its own node is away. */
export function alertNotLoaded() {
    show('bad', t('failure.import.title'),
        { detail: t(guestAt() ? 'failure.import.away' : 'failure.import.reload') });
}

/** One or two sentences: what happened, what to do. */
export function explain(problem, withTitle = true) {
    const parts = [withTitle && problem.title, problem.detail, problem.hint].filter(Boolean);
    const sentences = parts.map((text) => (
        /[.!?。！？]$/.test(text) ? text : t('failure.sentence', { text })));
    return [...new Set(sentences)].join(' ');
}

/** A block in place of content that could not be loaded. */
export function trouble(problem, retry) {
    return h('div.trouble', { role: 'alert' },
        icon('warn'), h('p.title', problem.title ?? t('failure.unknown')),
        h('p', explain(problem, false)),
        retry && h('button', { type: 'button', onclick: retry }, t('common.retry')));
}

/** A small button beside the text of a failure. */
export const retryButton = (onclick) => h('button.quiet', { type: 'button', onclick },
    t('common.retry'));

/** Takes the place of content that is being loaded. */
export const loadingNote = () => h('p.quiet', { role: 'status' }, t('common.loading'));
