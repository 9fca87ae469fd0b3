// Magic links: addresses that lead to a bot and say where a customer came from.

import { post, put } from '../../lib/api.js';
import { field, formDialog, select } from '../../lib/dialog.js';
import { h, icon, loadStyles } from '../../lib/dom.js';
import { full, labelled, number } from '../../lib/format.js';
import { t } from '../../lib/i18n.js';
import { queued } from '../../lib/modules.js';
import { alertOf, tell } from '../../lib/notice.js';
import { drawEach } from '../../lib/placeholder.js';
import { checkHelp } from '../../state/help.js';
import { listsFeature, project as projectOf, state } from '../../state/store.js';
import { listAll } from '../agents/accounts.js';
import { listedStatus, noneListed, statusFilter } from '../lifecycle.js';
import {
    activeProjects, again, managedProjects, pageHead, setParameters, table, tabs,
} from '../page.js';
import { address, copy } from './address.js';
import { openLink } from './linkpage.js';
import { codeInput, explainTakenCode, isWorking, lifecycleOf, linkStatus } from './linkparts.js';
import { projectReport } from './linkreport.js';

await loadStyles('/assets/admin/links/links.css');

/** Shows the links, one link, or a project's report ("compare") or ad spend ("spend"). */
export async function openLinks(page, item, tab) {
    if (item && !['compare', 'spend'].includes(item)) return openLink(page, item, tab);
    if (item === 'spend' && tab === 'import' && managedProjects().length) {
        return (await queued(() => import('./spendimport.js'))).openImport(page);
    }
    const draw = () => {
        setParameters({ status: '' });
        again(() => openLinks(page));
    };
    const showList = item ? () => { location.hash = '#/admin/links'; } : draw;
    const hasSpend = item === 'spend'
        || managedProjects().some((each) => listsFeature(each, 'revenue'));
    const head = [
        pageHead(t('nav.page.links'), t('link.intro'), activeProjects().length > 0
            && h('button.primary', { type: 'button', onclick: () => create(showList) },
                icon('plus'), t('link.new'))),
        tabs(t('nav.page.links'), [['#/admin/links', t('link.tab.list'), !item],
            ['#/admin/links/compare', t('link.tab.report'), item === 'compare'],
            ...hasSpend ? [['#/admin/links/spend', t('link.tab.spend'), item === 'spend']] : []]),
    ];
    if (item === 'spend') return (await queued(() => import('./spend.js'))).spendPage(page, head);
    if (item) return projectReport(page, head);
    const list = h('div');
    async function fill() {
        const status = listedStatus();
        const links = await listAll('/links', status);
        if (status !== listedStatus()) return;
        const focused = list.querySelector(':focus')?.dataset.toggle;
        list.replaceChildren(...oneNodeWarning(links), table(t('link.tab.list'),
            [t('common.name'), t('common.project'), t('common.status'), t('link.expires'),
                { name: t('link.people'), isNumeric: true },
                { name: t('link.starts'), isNumeric: true }, ''],
            drawEach(links, (each) => row(each, () => again(fill))),
            status === 'active' ? [t('link.none'), t('link.noneHint')] : noneListed()));
        if (focused) list.querySelector(`[data-toggle="${focused}"]`)?.focus();
    }
    await fill();
    page.replaceChildren(...head, statusFilter(() => again(fill)), list);
    return null;
}

/** The warning about working links that lead to only one node, as a list of at most one element. */
function oneNodeWarning(links) {
    const link = links.find((each) => each.dependsOnNode && isWorking(each));
    if (!link) return [];
    return [h('div.link-warning', { role: 'note' }, icon('warn'),
        h('p', h('strong', t('link.oneNode', { url: new URL(link.url).origin })), ' ',
            t('link.oneNodeFix'), ' ', checkHelp('links')))];
}

function row(link, draw) {
    const { id, name, enabled } = link;
    return [
        [h('a', { href: `#/admin/links/${id}` }, name), h('code.link-url', address(link))],
        labelled(projectOf(link.project)),
        linkStatus(link), link.expires ? full(link.expires) : t('link.never'),
        number(link.humanClicks), number(link.starts),
        lifecycleOf(link) === 'active' && h('span.rowactions',
            h('button', {
                type: 'button', 'aria-label': t('link.copyOf', { name }),
                onclick: () => copy(address(link)),
            }, icon('copy'), t('common.copy')),
            h('a.button', {
                href: `#/admin/links/${id}/settings`, 'aria-label': t('link.editOf', { name }),
            }, t('common.edit')),
            h('button', {
                type: 'button', 'data-toggle': id,
                'aria-label': t(enabled ? 'link.disableOf' : 'link.enableOf', { name }),
                onclick: () => toggle(link, draw),
            }, t(enabled ? 'link.disable' : 'link.enable'))),
    ];
}

async function toggle(link, draw) {
    try {
        await put(`/links/${link.id}`, { enabled: !link.enabled }, link.etag);
    } catch (problem) {
        alertOf(problem, t('link.notChanged', { name: link.name }));
    }
    draw();
}

function create(created) {
    const name = h('input', { required: true, maxlength: 100, autofocus: true });
    const code = codeInput({ placeholder: t('link.codeGenerated') });
    const managed = activeProjects();
    const project = select(managed.map((each) => [each.id, each.name]),
        (managed.find((each) => each.id === state.project) ?? managed[0]).id);
    formDialog(t('link.newTitle'), [
        field(t('common.name'), name, t('link.nameHint')), field(t('common.project'), project),
        field(t('link.code'), code, t('link.codeFormat')),
    ], {
        verb: t('link.create'),
        submit: async () => {
            const { data } = await post('/links', {
                name: name.value.trim(), project: project.value,
                ...(code.value ? { code: code.value } : {}),
            }).catch(explainTakenCode);
            tell(t('link.created'), {
                detail: address(data),
                action: { name: t('common.copy'), run: () => copy(address(data)) },
            });
            created();
        },
    });
}
