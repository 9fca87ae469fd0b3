// The audit log: who changed which setting, and who signed in.

import { get } from '../lib/api.js';
import { field, select } from '../lib/dialog.js';
import { h, loadStyles } from '../lib/dom.js';
import { labelled } from '../lib/format.js';
import { t, textOr } from '../lib/i18n.js';
import { state } from '../state/store.js';
import { changeList } from './auditfields.js';
import { managedProjects, pageHead, parameter, setParameters } from './page.js';
import { pagedTable } from './paged.js';
import { reportZoneField, zone, zoned } from './zone.js';

await loadStyles('/assets/admin/records.css');

/** A longer list of changed fields is collapsed. */
const SHOWN_FIELDS = 4;

/** Shows the entries, newest first. */
export async function openAudit(page) {
    const agents = (await get('/agents?status=all')).data.items;
    const names = new Map(agents.map((each) => [each.id, labelled(each)]));
    await showLog(page, names);
}

function logField(page, names, log) {
    return field(t('audit.log'),
        select([['', t('audit.logOfChanges')], ['signIns', t('audit.signIns')]], log, {
            onchange: ({ target }) => {
                setParameters({ log: target.value });
                showLog(page, names);
                page.querySelector('.filters select').focus();
            },
        }));
}

function showLog(page, names) {
    const { isAdmin } = state.me.agent;
    const isSignIns = isAdmin && parameter('log') === 'signIns';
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
        label: t('nav.page.audit'), row: (entry) => row(entry, names),
        ...isSignIns ? {
            filename: 'sign-ins.csv',
            columns: [t('audit.time'), t('audit.by'), t('audit.action'), t('audit.details')],
            whenEmpty: [t('audit.noSignIns')],
        } : {
            filename: 'audit.csv',
            columns: [t('audit.time'), t('audit.actor'), t('audit.action'), t('audit.changes')],
            whenEmpty: [t('audit.none'), t('audit.noneHint')],
        },
        source: () => ({
            path: '/audit',
            query: new URLSearchParams({
                zone: zone(),
                ...(isSignIns ? { log: 'signIns' } : project.value && { project: project.value }),
            }),
        }),
    });
    entries.node.classList.add('auditlog');
    const intro = isSignIns ? t('audit.signInsIntro') : t('audit.intro');
    page.replaceChildren(pageHead(t('nav.page.audit'), intro, entries.download),
        h('div.filters', isAdmin && logField(page, names, isSignIns ? 'signIns' : ''),
            !isSignIns && field(t('common.project'), project), reportZoneField(entries.reload)),
        entries.node);
    return entries.reload();
}

/** Says what happened. Some acts have outcomes that only their changes or their actor show. */
function summary(act, actor, changes, values) {
    const changed = (name) => changes.some((change) => change.field === name);
    if (act === 'suspendedAgent' && !changed('isActive')) return t('audit.ssoSignedOut', values);
    if (act === 'changedSSOAccount' && changed('login')) return t('audit.ssoCreated', values);
    if (act === 'changedSSOAccount' && changes.every((each) => each.field.startsWith('project '))) {
        return t('audit.ssoRulesApplied', values);
    }
    if (act === 'signedOut' && actor?.id !== values.id) return t('audit.act.endedSignIns', values);
    return textOr(`audit.act.${act}`, `${act} ${values.name}`, values);
}

function row({ at, actor, token, act, subject, changes, more }, names) {
    const name = labelled(subject);
    const list = changeList({ act, changes, more }, names);
    return [
        h('time.recordtime', { datetime: at }, zoned(at)),
        [actor ? labelled(actor) : t('audit.system'),
            token && h('p.hint', t('audit.viaToken', { name: token.name }))],
        summary(act, actor, changes, { ...subject, name }),
        changes.length <= SHOWN_FIELDS || act === 'signedIn' ? list
            : h('details', h('summary', t('audit.fields', { count: changes.length + more })), list),
    ];
}
