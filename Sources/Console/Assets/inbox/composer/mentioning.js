// Mentions in the field for notes: the picker that "@" opens, and the colleagues that a text names.
// Mentions are derived from the text, so they survive undo, a reload and a move to another node.

import { get, Problem } from '../../lib/api.js';
import { h, set, setText } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { project, session, state } from '../../state/store.js';
import { AT, namedAt, nameKey } from './mentionnames.js';

/** The longest query, in UTF-16 units. */
const MAX_QUERY = 64;
const MAX_OPTIONS = 30;
const MAX_PICKS = 100;

/** The ID last chosen for each name, which tells colleagues with the same name apart. */
const chosen = new Map();
/** Those picked for the note that is being written: [{ session, id, name }]. */
let picks = [];

/** Those who may see a session, then the project's other members: [{ id, name, canSee }]. */
async function colleaguesOf(sessionID) {
    const { data } = await get(`/sessions/${sessionID}/viewers`);
    const viewers = new Set(data.items.map(({ id }) => id));
    const { members } = project(session(sessionID)?.project);
    return [...data.items, ...members.filter(({ id }) => !viewers.has(id))]
        .filter(({ id }) => id !== state.me?.agent.id)
        .map(({ id, name }) => ({ id, name, canSee: viewers.has(id) }));
}

/** The IDs of those whom a note mentions, if any. Throws if one cannot see the session. */
export async function mentionsIn(text, sessionID) {
    const starts = [...text.matchAll(AT)].map(({ index }) => index + 1);
    if (!starts.length) return undefined;
    const picked = picks.filter((each) => each.session === sessionID).map(({ id }) => id);
    const colleagues = (await colleaguesOf(sessionID))
        .map((each) => ({ ...each, isPicked: picked.includes(each.id) }));
    const others = [state.me.agent, session(sessionID)?.customer, ...state.agents.values()]
        .map((each) => each?.name ?? '');
    const named = [...new Set(starts.flatMap(
        (start) => preferred(namedAt(text.slice(start), colleagues, others))))];
    const barred = named.find(({ canSee }) => !canSee);
    if (!barred) return named.map(({ id }) => id);
    throw new Problem(422,
        { title: t('notes.mention.cannotSee', barred), hint: t('notes.mention.remove') });
}

/** Of colleagues with the same name, the one who was picked, or those who can see the session. */
function preferred(equals) {
    return [
        equals.filter(({ id, name }) => chosen.get(nameKey(name)) === id),
        equals.filter(({ canSee }) => canSee),
    ].find((some) => some.length) ?? equals;
}

/** Adds the picker to a text area, which keeps the focus. Returns the picker's element. */
export function mentionPicker(field, sessionID) {
    /** While open: { start, colleagues }, where `start` is the position of the @. */
    let search = null;
    let found = [];
    let active = 0;
    const list = h('ul', {
        id: 'mention-list', role: 'listbox', 'aria-label': t('notes.mention.list'), tabindex: '0',
    });
    const status = h('p.hint', { role: 'status' });
    const node = h('div.mention-picker',
        { hidden: true, onmousedown: (event) => event.preventDefault() }, list, status);
    field.setAttribute('aria-autocomplete', 'list');
    field.addEventListener('beforeinput', () => {
        picks = picks.filter(
            (each) => each.session !== sessionID || field.value.includes(`@${each.name}`));
    });
    field.addEventListener('input', typed);
    field.addEventListener('keydown', keyed);
    field.addEventListener('blur', close);
    field.addEventListener('pointerdown', close);

    async function typed({ inputType = '' }) {
        const caret = field.selectionEnd;
        const start = [...field.value.slice(0, caret).matchAll(AT)].at(-1)?.index;
        if (start === undefined) return close();
        if (start === search?.start) return filter();
        if (start !== caret - 1 || !inputType.startsWith('insert')) return close();
        const opened = { start, colleagues: null };
        search = opened;
        filter();
        opened.colleagues = await colleaguesOf(sessionID).catch(() => []);
        if (search === opened) filter();
    }

    function close() {
        search = null;
        node.hidden = true;
        set(field, { 'aria-controls': null, 'aria-activedescendant': null });
    }

    function filter() {
        const query = nameKey(field.value.slice(search.start + 1, field.selectionEnd));
        found = (search.colleagues ?? [])
            .filter(({ name }) => nameKey(name).includes(query)).slice(0, MAX_OPTIONS);
        const isProse = /^\s|\n/.test(query) || query.length > MAX_QUERY
            || (search.colleagues && !found.length && /\s/.test(query));
        if (isProse) return close();
        list.replaceChildren(...found.map((each, at) => h('li', {
            id: `mention-${at}`, role: 'option', 'aria-disabled': !each.canSee && 'true',
            onclick: () => choose(each),
        }, h('bdi', each.name), !each.canSee && [' ', h('span', t('notes.mention.noAccess'))])));
        list.hidden = !found.length;
        node.hidden = false;
        if (!search.colleagues) setText(status, t('common.loading'));
        else setText(status, t(found.length ? 'notes.mention.hint' : 'notes.mention.noMatch'));
        highlight(0);
    }

    function highlight(at) {
        active = at;
        const current = list.children[at];
        for (const option of list.children) {
            set(option, { 'aria-selected': String(option === current) });
        }
        set(field, { 'aria-controls': current && list.id, 'aria-activedescendant': current?.id });
        (current ?? node).scrollIntoView({ block: 'nearest' });
    }

    function choose({ id, name, canSee }) {
        if (!canSee) return setText(status, t('notes.mention.cannotSee', { name }));
        chosen.set(nameKey(name), id);
        field.setSelectionRange(search.start, field.selectionEnd);
        close();
        // Unlike a change of the value, this can be undone.
        document.execCommand('insertText', false, `@${name} `);
        picks = [...picks.slice(-MAX_PICKS), { session: sessionID, id, name }];
    }

    function keyed(event) {
        if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) close();
        if (!search || event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
        const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
        if (event.key === 'Escape') close();
        else if (step && found.length) highlight((active + step + found.length) % found.length);
        else if (['Enter', 'Tab'].includes(event.key) && found.length) choose(found[active]);
        // While the names load, Tab must not leave the note.
        else if (event.key !== 'Tab' || search.colleagues) {
            if (/^(Arrow|Home|End|Page)/.test(event.key)) close();
            return;
        }
        event.preventDefault();
        event.stopPropagation();
    }

    return node;
}
