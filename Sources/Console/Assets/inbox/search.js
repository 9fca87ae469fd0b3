// The results of the search box: customers and messages in the sessions that the agent may see.

import { get } from '../lib/api.js';
import { face, h, loadStyles, reconcile, set, setText } from '../lib/dom.js';
import { labelled, since } from '../lib/format.js';
import { folded, highlighted, wordsOf } from './highlight.js';
import { t } from '../lib/i18n.js';
import { inlineLines } from '../lib/lines.js';
import { trouble } from '../lib/notice.js';
import { guarded } from '../lib/placeholder.js';
import { chatPlace } from '../lib/words.js';
import { authorName } from './conversation/authors.js';
import { enclosureName } from './conversation/places.js';
import { standingOf } from './row.js';
import { openFilters } from './searchfilters.js';
import {
    isConnectedChat, isErased, isErasedSession, listed, nameCustomer, project, session, state,
} from '../state/store.js';

await loadStyles('/assets/inbox/search.css');

/** The pause in typing after which the node is asked, in milliseconds. */
const TYPING_PAUSE = 200;
/** The most customers that are taken from the loaded sessions. */
const LOADED_MATCHES = 20;

/**
 * Attaches the search to its box and to the button that shows the filters. `onChanged` must call
 * `draw`, which returns whether the results replace the session list.
 */
export function openSearch({ input, toggle, onChanged }) {
    const groups = h('div');
    const status = h('p.quiet', { role: 'status' });
    const foot = h('div.foot');
    const results = h('div.scroll', { onkeydown: keyed }, groups, status, foot);
    const node = h('div.search-results', { hidden: true }, results);
    let filters = null;
    /** The current search, or null. Responses to an earlier one are ignored. */
    let current = null;
    let timer = null;

    input.addEventListener('keydown', keyed);

    function update() {
        clearTimeout(timer);
        const text = input.value.trim();
        const conditions = filters?.values() ?? {};
        const isFiltered = Object.keys(conditions).length > 0;
        const words = wordsOf(text);
        current = !text && !isFiltered ? null : {
            query: { ...conditions, ...text && { text } }, words, project: state.project,
            found: isFiltered ? [] : loadedMatches(words), next: null, isLoading: true,
            problem: null,
        };
        if (current) timer = setTimeout(load, TYPING_PAUSE, current);
        onChanged();
    }

    async function load(search) {
        if (search.next && search.isLoading) return;
        Object.assign(search, { isLoading: true, problem: null });
        onChanged();
        const query = new URLSearchParams(search.query);
        if (search.project) query.set('project', search.project);
        if (search.next) query.set('cursor', search.next);
        try {
            const { data } = await get(`/search?${query}`);
            for (const found of data.items) guarded(() => nameCustomer(found.session));
            search.found.push(...data.items);
            search.next = data.next;
        } catch (problem) {
            // The API refuses a text without words and dates in the wrong order. Neither matches.
            if (problem.status !== 422) search.problem = problem;
        }
        search.isLoading = false;
        onChanged();
    }

    function showFilters(isShown) {
        filters?.node.remove();
        filters = isShown ? openFilters(update) : null;
        if (filters) node.prepend(filters.node);
        set(toggle, { 'aria-expanded': String(isShown) });
        update();
    }

    function clear() {
        input.value = '';
        showFilters(false);
    }

    function keyed(event) {
        if (event.altKey || event.ctrlKey || event.metaKey) return;
        const links = [...groups.querySelectorAll('a')];
        const at = links.indexOf(event.target);
        if (event.key === 'Escape' && (current || filters)) {
            input.focus();
            clear();
        } else if (!current) return;
        else if (event.key === 'ArrowDown') (links[at + 1] ?? event.target).focus();
        else if (event.key === 'ArrowUp') (links[at - 1] ?? input).focus();
        else if (event.key === 'Enter' && event.target === input) {
            if (links.length) links[0].click();
            else update();
        } else return;
        event.preventDefault();
    }

    function draw() {
        if (current && current.project !== state.project) update();
        node.hidden = !current && !filters;
        results.hidden = !current;
        const rows = current ? grouped(current) : [];
        reconcile(groups, rows, (row) => (row.found ? result(row) : heading(row)));
        if (!current) return false;
        const { isLoading, next, problem } = current;
        const count = rows.filter((row) => row.found).length;
        setText(status, isLoading ? t('search.searching') : problem ? ''
            : count || next ? t(next ? 'search.countSoFar' : 'search.count', { count })
                : t('search.nothing'));
        reconcile(foot, [{ key: 'foot', stamp: `${problem?.title} ${Boolean(next)}` }], () => (
            problem ? trouble(problem, () => load(current))
                : h('div', next && h('button.quiet', {
                    type: 'button', onclick: () => load(current),
                }, t('common.loadMore')))));
        return true;
    }

    return { node, draw, update, clear, toggleFilters: () => showFilters(!filters) };
}

const searchTexts = new WeakMap();

function searchText(each) {
    if (!searchTexts.has(each)) {
        const { name, username } = each.customer ?? {};
        const texts = [name, username, each.source?.name, each.tags].flat();
        searchTexts.set(each, folded(texts.join(' ')));
    }
    return searchTexts.get(each);
}

/** Customers of loaded sessions. They appear at once, and match any part of a name, link or tag. */
function loadedMatches(words) {
    const found = [];
    for (const each of words.length ? listed('all') : []) {
        if (!words.every((word) => searchText(each).includes(word))) continue;
        if (found.push({ session: each, match: 'customer' }) === LOADED_MATCHES) break;
    }
    return found;
}

/** Headings and results, with each customer once and without sessions that the agent has lost. */
function grouped({ found: all, words }) {
    const groups = { session: new Map(), customer: new Map(), text: new Map() };
    for (const found of all) {
        const each = session(found.session.id) ?? found.session;
        if (state.gone.has(each.id) || (isErasedSession(each.id) && !isErased(found.session))) {
            continue;
        }
        const isCustomer = found.match === 'customer' || found.match === 'profile';
        const group = isCustomer ? 'customer' : found.item ? found.match : 'session';
        const key = group === 'customer' ? `customer ${each.project} ${each.customer?.id}`
            : `${group} ${each.id} ${found.item?.ordinal}`;
        const isOpen = each.id === state.route.id;
        const stamp = [each.id, each.version, isOpen, state.route.area, words].join();
        if (!groups[group].has(key)) {
            groups[group].set(key, { key, stamp, found, each, words, isOpen });
        }
    }
    return Object.entries(groups).flatMap(([key, rows]) => (
        rows.size ? [{ key, stamp: '' }, ...rows.values()] : []));
}

const heading = ({ key }) => h('h2', t(`search.group.${key}`));

function result({ found: { match, item }, each, words, isOpen }) {
    const { name, username, telegramId: id = each.customer.id } = each.customer;
    const message = match === 'text' ? item : null;
    const identity = [username && `@${username}`, t('search.customerID', { id })];
    const text = message ? summary(message, words) : {
        customer: identity.filter(Boolean).join(' · '), id: t('search.sessionID', { id: each.id }),
        profile: t('search.inProfile'),
    }[match] ?? each.lastMessage?.text ?? '';
    // An agent's edit is shown in the message that it changed.
    const ordinal = message?.kind === 'revised' ? message.of : message?.ordinal;
    const place = message ? `?item=${ordinal}` : '';
    const author = message?.author && [h('bdi', highlighted(authorName(message), words)), ': '];
    const details = [
        isConnectedChat(each) && chatPlace(each.customer.kind, each.chat),
        standingOf(each), state.me.projects.length > 1 && labelled(project(each.project)),
        each.source?.name, ...each.tags ?? [],
    ].filter(Boolean).join(' · ');
    const marked = (value) => highlighted(value, message ? [] : words);
    return h('a.result',
        { href: `#/${state.route.area}/${each.id}${place}`, 'aria-current': isOpen && 'true' },
        face(name, id),
        h('span.lines',
            h('span.top', h('strong', { dir: 'auto' }, marked(name)),
                since(message?.at ?? each.lastMessage?.at ?? each.openedAt)),
            h('span.excerpt', { dir: 'auto' }, author, inlineLines(highlighted(text, words))),
            h('span.about-result', marked(details))));
}

/** A message's text, after its file's name unless only the text has the words. */
function summary(item, words) {
    const hasWords = (text) => text && words.every((word) => folded(text).includes(word));
    // A translated message is shown in the version that matches.
    const versions = [item.translation?.text, item.original?.text, item.text];
    const text = versions.find(hasWords) || versions.find(Boolean)
        || [enclosureName(item), item.contact?.phoneNumber].filter(Boolean).join(' ');
    return [!hasWords(text) && item.file?.name, text].filter(Boolean).join('\n');
}
