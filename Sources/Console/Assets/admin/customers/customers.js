// The Customers page. Its address holds the project, the segment, and a filter without fields.

import { get } from '../../lib/api.js';
import { field, select } from '../../lib/dialog.js';
import { h, icon, loadStyles } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { queued } from '../../lib/modules.js';
import { inform, loadingNote, trouble } from '../../lib/notice.js';
import { broadcastProjects, project as projectOf } from '../../state/store.js';
import { listAll } from '../agents/accounts.js';
import {
    empty, managedProjects, pageHead, parameter, projectFilter, setParameters,
} from '../page.js';
import { filterEditor, filterStamp, parseFilter } from './filter.js';
import { customerResults } from './results.js';
import { segmentActions } from './segments.js';

await Promise.all([loadTexts('customers'), loadStyles('/assets/admin/customers/customers.css')]);

/** The pause after a keystroke before the list follows, in milliseconds. */
const TYPING_PAUSE = 300;

export async function openCustomers(page, item) {
    const title = t('nav.page.customers');
    if (!managedProjects().length) {
        page.replaceChildren(pageHead(title, t('customers.intro')),
            empty(t('customers.none'), t('customers.noneHint')));
        return null;
    }
    if (item === 'import') return (await queued(() => import('./import/page.js'))).openImport(page);
    const projects = projectFilter(() => reopen({ segment: '', filter: '' }));
    const [actions, controls, content] = [h('div.actions'), h('div.customers-controls'), h('div')];
    let stop = null;
    let turn = 0;

    async function reopen(parameters = {}) {
        const mine = ++turn;
        stop?.();
        setParameters(parameters);
        for (const part of [actions, controls]) part.replaceChildren();
        content.replaceChildren(loadingNote());
        try {
            const project = await loadProject(projects.id());
            if (mine !== turn || !page.isConnected) return;
            stop = showCustomers(project, { actions, controls, content, reopen });
        } catch (problem) {
            if (mine === turn) content.replaceChildren(trouble(problem, () => reopen()));
        }
    }

    projects.node.hidden = managedProjects().length < 2;
    page.replaceChildren(pageHead(title, t('customers.intro'), actions),
        h('div.filters', projects.node, controls), content);
    await reopen();
    return () => {
        turn += 1;
        stop?.();
    };
}

/** The agents whom customers can have: the members, and then the accounts that may have left. */
async function dedicatedAgentsOf({ dedicatedAgents, members }) {
    if (!dedicatedAgents) return undefined;
    const isMember = ({ id }) => members.some((each) => each.id === id);
    return (await listAll('/agents', 'all')).sort((a, b) => isMember(b) - isMember(a));
}

async function loadProject(id) {
    const [schema, segments, links, outcomes, agents] = await Promise.all([
        get(`/projects/${id}/customer-schema`), listAll(`/projects/${id}/segments`),
        listAll('/links', 'all'), get(`/projects/${id}/outcome-types`),
        dedicatedAgentsOf(projectOf(id)),
    ]);
    const leadsHere = (link) => [link, ...link.rules ?? []].some((each) => each.project === id);
    return {
        id, schema: schema.data, segments, links: links.filter(leadsHere),
        outcomeTypes: outcomes.data.types, agents,
    };
}

/** The address of a new broadcast to a saved segment, or else to a filter or everybody. */
function broadcastAddress(project, filter, segment) {
    const audience = Object.keys(filter).length
        ? { filter: JSON.stringify(filter) } : { audience: 'all' };
    const query = { project, ...(segment ? { segment: segment.id } : audience) };
    return `#/admin/broadcasts/new?${new URLSearchParams(query)}`;
}

/** Fills the page's parts for one project. Returns the function that stops it. */
function showCustomers(project, { actions, controls, content, reopen }) {
    const { id, schema, segments } = project;
    const byID = new Map(segments.map((each) => [each.id, each]));
    const results = customerResults(id, schema);
    const editor = filterEditor(project, edited);
    const search = h('input', {
        type: 'search', value: parameter('text') ?? '', maxlength: 200, dir: 'auto',
        placeholder: t('customers.searchHint'), oninput: () => edited(true),
    });
    const chooser = h('select', { onchange: () => choose(chooser.value) });
    const subscription = select([['', t('customers.anySubscription')],
        ['false', t('customers.subscribed')], ['true', t('customers.unsubscribed')]],
    ['true', 'false'].find((each) => each === parameter('unsubscribed')) ?? '',
    { onchange: update });
    const segment = () => byID.get(chooser.value);
    const dialogs = segmentActions(`/projects/${id}/segments`, {
        saved: (saved) => {
            byID.set(saved.id, saved);
            offer(saved.id);
            if (chooser.isConnected) update();
        },
        removed: (removed) => {
            byID.delete(removed.id);
            offer('');
            if (chooser.isConnected) choose('');
        },
        reload: () => reopen({ filter: '' }),
    });
    const withFilter = (open) => () => {
        update();
        if (!editor.focusFault()) open(editor.read().filter);
    };
    const button = (text, onclick) => h('button', { type: 'button', onclick }, text);
    const buttons = {
        update: button(t('customers.segment.update'),
            withFilter((filter) => dialogs.update(segment(), filter))),
        create: button(t('customers.segment.create'), withFilter(dialogs.create)),
        revert: button(t('customers.segment.revert'), () => {
            choose(chooser.value);
            chooser.focus();
        }),
        rename: button(t('customers.segment.rename'), () => dialogs.rename(segment())),
        remove: button(t('customers.segment.delete'), () => dialogs.remove(segment())),
    };
    const broadcast = h('a.button', t('customers.broadcast'));
    let timer = null;
    let shown = null;

    function offer(chosen) {
        const sorted = [...byID.values()].sort((a, b) => a.name.localeCompare(b.name));
        chooser.replaceChildren(h('option', { value: '' }, t('customers.all')),
            ...sorted.map((each) => h('option', { value: each.id },
                each.problem ? t('customers.segment.outdated', each) : each.name)));
        chooser.value = byID.has(chosen) ? chosen : '';
    }

    function choose(chosen) {
        editor.fill(byID.get(chosen)?.filter ?? {});
        setParameters({ filter: '' });
        update();
    }

    function edited(isTyping) {
        clearTimeout(timer);
        if (isTyping) {
            updateBroadcastLink(selection());
            timer = setTimeout(update, TYPING_PAUSE);
        } else {
            update();
        }
    }

    function selection() {
        const { filter, error } = editor.read();
        const [text, unsubscribed] = [search.value.trim(), subscription.value];
        const isChanged = !error && filterStamp(filter) !== filterStamp(segment()?.filter ?? {});
        return { filter, error, text, unsubscribed, isChanged };
    }

    function updateBroadcastLink({ filter, error, text, unsubscribed, isChanged }) {
        // A broadcast cannot select by a search, and would reach more customers than are listed.
        broadcast.hidden = Boolean(error || text) || unsubscribed === 'true'
            || !broadcastProjects().some((each) => each.id === id);
        broadcast.href = broadcastAddress(id, filter, !isChanged && segment());
    }

    function update() {
        clearTimeout(timer);
        const chosen = selection();
        const { filter, error, text, unsubscribed, isChanged } = chosen;
        buttons.create.hidden = !isChanged || !Object.keys(filter).length;
        buttons.revert.hidden = !segment() || !isChanged;
        buttons.update.hidden = buttons.revert.hidden && (Boolean(error) || !segment()?.problem);
        for (const each of [buttons.rename, buttons.remove]) each.hidden = !segment() || isChanged;
        setParameters({ project: id, segment: chooser.value, unsubscribed });
        setParameters({ text }, { isPrivate: true });
        // With an error, the address keeps the last filter that had all of its conditions.
        if (!error) {
            setParameters({ filter: isChanged && JSON.stringify(filter) },
                { isPrivate: filter.fields?.length > 0 });
        }
        updateBroadcastLink(chosen);
        const wanted = JSON.stringify([error ?? filterStamp(filter), text, unsubscribed]);
        if (wanted === shown) return;
        shown = wanted;
        if (error) results.refuse(error);
        else results.show(filter, text, unsubscribed);
    }

    offer(parameter('segment'));
    const given = parameter('filter') && parseFilter(parameter('filter'));
    if (parameter('filter') && !given) inform(t('customers.badAddress'));
    if (parameter('segment') && !segment()) inform(t('customers.segment.missing'));
    editor.fill(given || segment()?.filter || {});
    buttons.update.classList.add('primary');
    actions.replaceChildren(h('a.button', { href: `#/admin/projects/${id}/customers` },
        icon('tools'), t('customers.settings')),
    h('a.button', { href: `#/admin/customers/import?project=${id}` },
        icon('up'), t('customers.import')), results.download);
    controls.replaceChildren(field(t('customers.segment.label'), chooser),
        field(t('customers.search'), search), field(t('nav.page.broadcasts'), subscription),
        h('div.customers-segment', Object.values(buttons), broadcast));
    content.replaceChildren(editor.node, results.node);
    update();
    return () => clearTimeout(timer);
}
