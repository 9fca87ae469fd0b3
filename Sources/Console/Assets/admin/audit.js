// The audit log: who changed which setting.

import { get } from '../lib/api.js';
import { field, select } from '../lib/dialog.js';
import { h, loadStyles } from '../lib/dom.js';
import { labelled } from '../lib/format.js';
import { t, textOr } from '../lib/i18n.js';
import { changeList } from './auditfields.js';
import { managedProjects, pageHead, parameter, setParameters } from './page.js';
import { pagedTable } from './paged.js';
import { zone, zoneField, zoned } from './zone.js';

await loadStyles('/assets/admin/records.css');

/** A longer list of changed fields is collapsed. */
const SHOWN_FIELDS = 4;

/** Shows the entries, newest first. */
export async function openAudit(page) {
    const agents = (await get('/agents?status=all')).data.items;
    const names = new Map(agents.map((each) => [each.id, labelled(each)]));
    const projects = managedProjects();
    const project = select(
        [['', t('audit.allProjects')], ...projects.map((each) => [each.id, labelled(each)])],
        projects.find(({ id }) => id === parameter('project'))?.id ?? '', {
            onchange: () => {
                setParameters({ project: project.value });
                entries.reload();
            },
        });
    const entries = pagedTable({
        label: t('nav.page.audit'), filename: 'audit.csv', row: (entry) => row(entry, names),
        columns: [t('audit.time'), t('audit.actor'), t('audit.action'), t('audit.changes')],
        whenEmpty: [t('audit.none'), t('audit.noneHint')],
        source: () => ({
            path: '/audit',
            query: new URLSearchParams({
                zone: zone(), ...(project.value && { project: project.value }),
            }),
        }),
    });
    entries.node.classList.add('auditlog');
    page.replaceChildren(pageHead(t('nav.page.audit'), t('audit.intro'), entries.download),
        h('div.filters', field(t('common.project'), project), zoneField(entries.reload)),
        entries.node);
    await entries.reload();
}

/** Says what happened. Two acts of company sign-in have outcomes that only their changes show. */
function summary(act, changes, values) {
    const changed = (name) => changes.some((change) => change.field === name);
    if (act === 'suspendedAgent' && !changed('isActive')) return t('audit.ssoSignedOut', values);
    if (act === 'changedSSOAccount' && changed('login')) return t('audit.ssoCreated', values);
    return textOr(`audit.act.${act}`, `${act} ${values.name}`, values);
}

function row({ at, actor, token, act, subject, changes, more }, names) {
    const name = labelled(subject);
    const list = changeList({ act, changes, more }, names);
    return [
        h('time.recordtime', { datetime: at }, zoned(at)),
        [actor ? labelled(actor) : t('audit.system'),
            token && h('p.hint', t('audit.viaToken', { name: token.name }))],
        summary(act, changes, { ...subject, name }),
        changes.length <= SHOWN_FIELDS ? list
            : h('details', h('summary', t('audit.fields', { count: changes.length + more })), list),
    ];
}
