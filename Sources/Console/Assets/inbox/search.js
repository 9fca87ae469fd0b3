// Search over everything that this agent may see: what was said, by tag, status, agent, link, date
// and project.

import { get, itemsIn } from '../lib/api.js';
import { dialog, field, select } from '../lib/dialog.js';
import { h } from '../lib/dom.js';
import { full, since } from '../lib/format.js';
import { explain } from '../lib/notice.js';
import { enclosureName } from './conversation/places.js';
import { project, state } from '../state/store.js';

const STATUSES = [['', 'Any status'], ['unassigned', 'Waiting'], ['assigned', 'With an agent'],
    ['completed', 'Completed']];

/** Asks what to look for, beginning with some words, and shows what was found. */
export function searchDialog(words) {
    const projects = state.me.projects;
    const inputs = {
        text: h('input', {
            type: 'search', value: words, maxlength: 60, name: 'text',
            placeholder: 'Text, name, @username, ID or phone',
        }),
        status: select(STATUSES, ''),
        tag: select([['', 'Any tag'], ...allTags().map((tag) => [tag, tag])], ''),
        project: select([['', 'All projects'], ...projects.map((each) => [each.id, each.name])],
            state.project),
        agent: select([['', 'Any agent'], ...[...state.agents.values()]
            .map((each) => [each.id, each.name]).sort((a, b) => a[1].localeCompare(b[1]))], ''),
        link: select([['', 'Any link']], ''),
        from: h('input', { type: 'date' }),
        to: h('input', { type: 'date' }),
    };
    const links = field('Link', inputs.link);
    links.hidden = true;
    offerLinks(inputs.link, links);
    const rows = h('ul.found', { 'aria-label': 'Found' });
    const said = h('p.quiet', { role: 'status' });
    const more = h('button.quiet', { type: 'button', hidden: true, onclick: () => load() },
        'Show more');
    let query = null;
    let cursor = null;
    let turn = 0;

    async function load() {
        const mine = ++turn;
        more.disabled = true;
        said.textContent = 'Searching…';
        try {
            if (cursor) query.set('cursor', cursor);
            const { data } = await get(`/search?${query}`);
            if (mine !== turn) return;
            rows.append(...data.items.map(row));
            cursor = data.next;
            said.textContent = rows.children.length || cursor ? '' : 'Nothing was found.';
        } catch (problem) {
            if (mine !== turn) return;
            said.textContent = explain(problem);
        }
        more.disabled = false;
        more.hidden = !cursor;
    }

    function row({ session, item, match }) {
        const message = match === 'customer' ? null : item;
        const said = message ? summary(message) : session.lastMessage?.text ?? '';
        const at = message?.at ?? session.lastMessage?.at ?? session.openedAt;
        const { id, username } = session.customer;
        const identity = match === 'customer' ? [username && `@${username}`, `ID ${id}`] : [];
        return h('li', h('a', {
            href: `#/${state.route.area}/${session.id}`, title: full(at),
            onclick: () => node.close(),
        }, h('strong', { dir: 'auto' }, session.customer.name), ' ', since(at),
        h('span.text', { dir: 'auto' }, said),
        h('span.tags', [...identity, project(session.project).name, session.owner?.name,
            ...session.tags ?? []].filter(Boolean).join(' · '))));
    }

    const form = h('form.search', {
        onsubmit: (event) => {
            event.preventDefault();
            query = new URLSearchParams();
            for (const [name, input] of Object.entries(inputs)) {
                const value = DATES[name]?.(input.value) ?? input.value.trim();
                if (value) query.set(name, value);
            }
            cursor = null;
            rows.replaceChildren();
            load();
        },
    }, field('Words', inputs.text), field('Status', inputs.status), field('Tag', inputs.tag),
    projects.length > 1 && field('Project', inputs.project), field('Agent', inputs.agent), links,
    field('From', inputs.from), field('To', inputs.to),
    h('button.primary', { type: 'submit' }, 'Search'));
    const node = dialog('Search', form, said, rows, more);
    node.classList.add('wide');
    if (words) form.requestSubmit();
    else inputs.text.focus();
}

function summary(item) {
    return item.text || [enclosureName(item), item.contact?.phoneNumber].filter(Boolean).join(' ');
}

/** Letters without a decomposition, and the letters that people type instead. */
const VARIANTS = {
    ß: 'ss', æ: 'ae', œ: 'oe', ı: 'i', ł: 'l', đ: 'd', ø: 'o', ς: 'σ',
    '\u0629': '\u0647', '\u0649': '\u064a', '\u06cc': '\u064a', '\u06a9': '\u0643',
};
const OPTIONAL = /(?=\p{M})[\u0300-\u06ff]|\u0640|\p{Default_Ignorable_Code_Point}/gu;

/** A text without case, accents and common letter variants, for filtering a loaded list. */
export function folded(text) {
    const bare = text.normalize('NFKD').toLowerCase().replace(OPTIONAL, '').normalize('NFC');
    return Array.from(bare, (letter) => VARIANTS[letter] ?? letter).join('');
}

/** Days as the moments at which they begin here; the last one is searched, too. */
const DATES = {
    from: (day) => dayAt(day, 0),
    to: (day) => dayAt(day, 1),
};

function dayAt(day, later) {
    if (!day) return '';
    const [year, month, date] = day.split('-').map(Number);
    return new Date(year, month - 1, date + later).toISOString();
}

/** Lets managers choose among the links; nobody else knows them. */
async function offerLinks(choice, node) {
    const isManager = state.me.agent.isAdmin
        || state.me.projects.some((each) => each.permissions.includes('manage'));
    if (!isManager) return;
    // Without them the other fields still search.
    const found = await get('/links').then(({ data }) => itemsIn(data), () => []);
    choice.append(...found.map((each) => h('option', { value: each.id }, each.name)));
    node.hidden = !found.length;
}

function allTags() {
    return [...new Set(state.me.projects.flatMap((each) => each.tags ?? []))];
}
