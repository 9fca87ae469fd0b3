// The Broadcasts page: a project's list, the editor of a draft, and the report of a started one.

import { get } from '../../lib/api.js';
import { h, icon, loadStyles } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { inform, loadingNote, trouble } from '../../lib/notice.js';
import { menuStepName } from '../../lib/words.js';
import { broadcastProjects, project as projectOf } from '../../state/store.js';
import { listAll } from '../agents/accounts.js';
import { empty, pageHead, parameter, projectFilter, setParameters } from '../page.js';
import { addressedAudience } from './audience.js';
import { Editor } from './editor.js';
import { broadcastList } from './list.js';
import { broadcastReport } from './report.js';
import { addressOf, pathOf } from './words.js';

await Promise.all([
    loadStyles('/assets/admin/projects/projects.css'), loadStyles('/assets/admin/menus/menus.css'),
    loadStyles('/assets/admin/broadcasts/broadcasts.css')]);

/** Shows the list, the broadcast whose ID is `item`, or with the item "new" an empty editor. */
export function openBroadcasts(page, item) {
    const projects = broadcastProjects();
    if (!projects.length) {
        page.replaceChildren(pageHead(t('nav.page.broadcasts'), t('broadcast.intro')),
            empty(t('broadcast.noProject'), t('broadcast.noProjectText')));
        return null;
    }
    if (!item) return showList(page, projects);
    const { id } = projects.find((each) => each.id === parameter('project')) ?? projects[0];
    return showOne(page, id, item);
}

function showList(page, projects) {
    const filter = projectFilter(draw, projects);
    const create = h('a.button.primary', icon('plus'), t('broadcast.new'));
    const body = h('div');
    let list = null;

    function draw() {
        list?.stop();
        setParameters({ project: filter.id() });
        create.href = addressOf(filter.id(), 'new');
        list = broadcastList(filter.id());
        body.replaceChildren(list.node);
    }

    page.replaceChildren(pageHead(t('nav.page.broadcasts'), t('broadcast.intro'), create),
        projects.length > 1 ? h('div.filters', filter.node) : '', body);
    draw();
    return () => list.stop();
}

/** The first content of a new draft, from the broadcast named in `copy` or the address. */
async function template(project) {
    if (!/^\d+$/.test(parameter('copy'))) return addressedAudience();
    const { data } = await get(pathOf(project, parameter('copy')));
    if (data.fileId && !data.file) inform(t('broadcast.file.notCopied'));
    return { ...data, startAt: null };
}

/** What a broadcast can refer to, from routes that need only the Broadcast permission. */
async function loadChoices(project) {
    const path = `/projects/${project}`;
    const [{ data: { menuSteps, menuStepNames } }, { data: schema }, links, outcomes]
        = await Promise.all([
            get(pathOf(project)), get(`${path}/customer-schema`),
            listAll(`${path}/broadcast-links`), get(`${path}/outcome-types`)]);
    const { dedicatedAgents, members } = projectOf(project);
    return {
        menuSteps: new Map(menuSteps.map((step) =>
            [step, menuStepName({ step, name: menuStepNames[step] })])),
        fields: schema.fields,
        filterChoices: {
            schema, links, outcomeTypes: outcomes.data.types, agents: dedicatedAgents && members,
        },
    };
}

function showOne(page, project, item) {
    const body = h('div');
    let stop = null;
    let turn = 0;

    async function load(id) {
        const stored = id === 'new' ? null : (await get(pathOf(project, id))).data;
        const isDraft = !stored || stored.state === 'draft';
        const [choices, segments, content] = await Promise.all([
            loadChoices(project), isDraft && listAll(`/projects/${project}/segments`),
            stored ?? template(project)]);
        const context = { project, reopen: (next) => draw(next, true), ...choices };
        return () => (isDraft ? new Editor({ ...context, segments }, stored, content)
            : broadcastReport(context, stored));
    }

    async function draw(id, takesFocus = false) {
        const mine = ++turn;
        if (!page.isConnected) return;
        stop?.();
        body.replaceChildren(loadingNote());
        try {
            const make = await load(id);
            if (mine !== turn) return;
            const view = make();
            stop = view.stop;
            body.replaceChildren(view.node);
            view.begin?.();
            if (takesFocus) document.getElementById('main').focus();
        } catch (problem) {
            if (problem.status === undefined) throw problem;
            if (mine === turn) body.replaceChildren(trouble(problem, () => draw(id, true)));
        }
    }

    page.replaceChildren(
        h('a.bc-back', { href: addressOf(project) }, icon('left'), t('broadcast.all')), body);
    draw(item);
    return () => {
        turn += 1;
        stop?.();
    };
}
