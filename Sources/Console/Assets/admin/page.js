// The parts from which pages are built.

import { field, select } from '../lib/dialog.js';
import { h } from '../lib/dom.js';
import { labelled } from '../lib/format.js';
import { t } from '../lib/i18n.js';
import { alertOf } from '../lib/notice.js';
import { placeholder } from '../lib/placeholder.js';
import { isInUse, listsFeature, manages, state } from '../state/store.js';

/** Reloads a page after a change, and warns if the data shown stays out of date. */
export const again = (open) => open().catch((problem) => alertOf(problem, t('page.notReloaded')));

const POLL_MILLISECONDS = 3_000;

/** Calls `load` after each pause, until `node` leaves the page. A hidden tab skips the call. */
export function pollWhileShown(node, load) {
    setTimeout(async () => {
        if (!node.isConnected) return;
        // The connection banner already reports an unreachable node.
        if (!document.hidden) await load().catch(() => {});
        pollWhileShown(node, load);
    }, POLL_MILLISECONDS);
}

/** The head of a page: its title, a sentence, and its main actions. */
export function pageHead(title, text, ...actions) {
    return h('header.pagehead', h('div', h('h1', title), text && h('p', text)),
        h('div.actions', actions));
}

/** A box with a heading. */
export const card = (title, ...content) => h('section.card', h('h2', title), ...content);

/** Takes the place of content that does not exist yet, and says how to get some. */
export const empty = (title, text, action) => h('div.empty', h('p.title', title), h('p', text),
    action);

/** A button that loads the next page of a list, and is disabled meanwhile. */
export function loadMoreButton(spec, load) {
    const button = h(spec, {
        type: 'button',
        onclick: async () => {
            button.disabled = true;
            await load().catch(alertOf);
            button.disabled = false;
        },
    }, t('common.loadMore'));
    return button;
}

/** A short status. `tone` is 'good', 'warn', 'bad' or 'plain'. */
export const pill = (text, tone = 'plain') => h(`span.pill.${tone}`, text);

/** Key figures, as [name, value, remark]. */
export function tiles(figures) {
    return h('dl.tiles', figures.map(([name, value, remark]) => h('div',
        h('dt', name), h('dd', value), remark && h('dd.remark', remark))));
}

/** Links to the sections of a page, as [address, name, whether it is the current one]. */
export function tabs(label, links) {
    return h('nav.pagetabs', { 'aria-label': label }, links.map(([href, name, isCurrent]) =>
        h('a', { href, 'aria-current': isCurrent ? 'page' : null }, name)));
}

/**
 * A table. A column is its name, or { name, isNumeric }; a column without a name holds actions.
 * A row is its cells, or a placeholder from `drawEach`. `whenEmpty` has the arguments of `empty`.
 */
export function table(label, columns, rows, whenEmpty) {
    if (!rows.length) return empty(...whenEmpty);
    const cell = (tag, at) => (columns[at]?.isNumeric ? `${tag}.numeric` : tag);
    const names = columns.map((column, at) => h(cell('th', at), { scope: 'col' },
        (column.name ?? column) || h('span.unseen', t('common.actions'))));
    const row = (cells) => (Array.isArray(cells)
        ? h('tr', cells.map((content, at) => h(cell('td', at), content))) : placeholder('TBODY'));
    return h('div.tablebox', { role: 'region', 'aria-label': label, tabindex: '0' },
        h('table', h('thead', h('tr', names)), h('tbody', rows.map(row))));
}

/** Whether the signed-in agent can sign in with a password, and so use a second factor. */
export function usesPassword() {
    const { sso } = state.me;
    return !sso || (sso.mayUsePassword && (sso.hasPassword || !sso.linked));
}

/** The projects that the signed-in agent manages. */
export const managedProjects = () => state.me.projects.filter(({ id }) => manages(id));

/** Those of them that are neither archived nor deleted. */
export const activeProjects = () => managedProjects().filter(isInUse);

/** A parameter in the page's address, such as `project` in `#/admin/board?project=2`. */
export const parameter = (name) =>
    state.route.query.get(name) ?? history.state?.[name] ?? null;

/**
 * Stores filters in the page's address, without opening the page again. Private ones survive a
 * reload too, but stay out of the address and so of the browser's list of visited pages.
 */
export function setParameters(values, { isPrivate = false } = {}) {
    const { query } = state.route;
    const kept = { ...history.state };
    for (const [name, value] of Object.entries(values)) {
        if (value && !isPrivate) query.set(name, value);
        else query.delete(name);
        if (value && isPrivate) kept[name] = value;
        else delete kept[name];
    }
    const search = String(query);
    history.replaceState(kept, '', location.hash.split('?')[0] + (search && `?${search}`));
}

/**
 * A filter for one managed project, kept in the address. On the page of an optional feature, it
 * starts with a project that lists the feature. Returns { node, id() }.
 */
export function projectFilter(changed, offered = managedProjects()) {
    const projects = [...offered].sort((a, b) => isInUse(b) - isInUse(a));
    const usual = projects.find((each) => isInUse(each) && listsFeature(each, state.route.part));
    const chosen = [parameter('project'), state.project, usual?.id]
        .find((id) => projects.some((each) => each.id === id)) ?? projects[0]?.id;
    const control = select(projects.map((each) => [each.id, labelled(each)]), chosen, {
        onchange: () => {
            setParameters({ project: control.value });
            changed();
        },
    });
    return { node: field(t('common.project'), control), id: () => control.value };
}
