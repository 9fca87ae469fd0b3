// The form of a magic link: where it leads, who has its sessions, and what it does with a click.

import { get, itemsIn, put } from '../../lib/api.js';
import { saving } from '../../lib/conflict.js';
import { field, select } from '../../lib/dialog.js';
import { h } from '../../lib/dom.js';
import { localValue } from '../../lib/format.js';
import { t } from '../../lib/i18n.js';
import { tell } from '../../lib/notice.js';
import { guardEdits } from '../../lib/unsaved.js';
import { state } from '../../state/store.js';
import { agentTags, agentTagsField } from '../agenttags.js';
import { headStartField } from '../headstart.js';
import { languagePicker } from '../languagepicker.js';
import { codeInput, explainTakenCode } from './linkparts.js';
import { keeping, rulesField } from './linkrules.js';

const OPENS = ['web', 'app'];
const ADDRESSES = ['whole', 'truncated', 'dropped'];
const UTM = ['source', 'medium', 'campaign', 'term', 'content'];

/** The form; `reload` loads the page anew. */
export async function linkForm(link, reload) {
    const [project, projects, pools, deleted] = await Promise.all([
        get(`/projects/${link.project}`).then(({ data }) => data),
        get('/projects?status=all').then(({ data }) => itemsIn(data)), poolsOf(link.project),
        get('/agents?status=deleted').then(({ data }) => itemsIn(data)),
    ]);
    const inputs = basics(link, pools);
    const preferred = preference(link, project, deleted);
    const headStart = headStartField(link.headStartSeconds, t('link.form.headStartHint'));
    const utm = UTM.map((key) => h('input', { maxlength: 100, value: link.utm?.[key] ?? '' }));
    const rules = rulesField(link, projects, poolsOf);
    const start = project.botProgram?.enabled || link.programStart
        ? codeInput({ value: link.programStart ?? '' }) : null;
    const said = h('p.said', { role: 'alert' });
    const show = () => { preferred.node.disabled = Boolean(inputs.pool.value); };
    const body = () => ({
        name: inputs.name.value.trim(), code: inputs.code.value.trim(),
        enabled: inputs.enabled.checked, open: inputs.open.value,
        expires: momentOf(inputs.expires.value, link.expires),
        pool: inputs.pool.value, prefer: inputs.pool.value ? NOBODY : preferred.value(),
        headStartSeconds: headStart.value(),
        language: inputs.language.value, addresses: inputs.addresses.value,
        utm: Object.fromEntries(UTM.map((key, at) => [key, utm[at].value.trim()])),
        rules: rules.value(), programStart: start?.value.trim(),
    });
    let saved = JSON.stringify(body());
    const form = h('form.card.grid.link-form', {
        onchange: show,
        onsubmit: saving(said, async () => {
            await put(`/links/${link.id}`, body(), link.etag).catch(explainTakenCode);
            saved = JSON.stringify(body());
            tell(t('link.saved'));
            await reload();
        }, reload),
    }, h('h2', t('link.form.general')), basicFields(inputs),
    start && field(t('link.form.programStart'), start, t('link.form.programStartHint')),
    h('h2', t('link.form.routing')),
    h('p.hint.link-wide', t('link.form.routingHint', { project: project.name })),
    field(t('link.pool'), inputs.pool, t('link.form.poolHint')), headStart.node,
    field(t('link.by.language'), inputs.language),
    preferred.node,
    h('h2', t('link.form.utm')), h('p.hint.link-wide', t('link.form.utmHint')),
    UTM.map((key, at) => field(t(`link.by.${key}`), utm[at])),
    h('h2', t('link.rule.title')), rules.node, said,
    h('footer', h('button.primary', { type: 'submit' }, t('common.save'))));
    show();
    guardEdits(form, () => JSON.stringify(body()) !== saved);
    return form;
}

const NOBODY = { agents: [], tags: [] };

/** The pools of a project as choices. */
async function poolsOf(project) {
    const pools = itemsIn((await get(`/projects/${project}/pools`)).data);
    return [['', t('link.noPool')], ...pools.map((each) => [each.id, each.name])];
}

function basics(link, pools) {
    return {
        name: h('input', { required: true, maxlength: 100, value: link.name }),
        code: codeInput({ required: true, value: link.code }),
        expires: h('input', { type: 'datetime-local', value: local(link.expires) }),
        open: select(OPENS.map((key) => [key, t(`link.open.${key}`)]), link.open ?? 'web'),
        enabled: h('input', { type: 'checkbox', checked: link.enabled }),
        pool: select(keeping(pools, link.pool), link.pool ?? ''),
        language: languagePicker(link.language, { none: t('link.form.ownLanguage') }),
        addresses: select(ADDRESSES.map((key) => [key, t(`link.addresses.${key}`)]),
            link.addresses ?? 'whole'),
    };
}

const basicFields = (inputs) => [
    field(t('common.name'), inputs.name, t('link.nameHint')),
    field(t('link.code'), inputs.code, t('link.form.codeHint')),
    field(t('link.form.open'), inputs.open),
    field(t('link.expires'), inputs.expires, t('link.form.expiresHint')),
    field(t('link.form.addresses'), inputs.addresses),
    h('label.check.link-wide', inputs.enabled, t('link.form.enabled')),
];

/** Agents and tags that come first: { node, value() }. */
function preference(link, project, deleted) {
    const chosen = new Set((link.prefer?.agents ?? []).map((each) => each.id ?? each));
    for (const { id } of deleted) chosen.delete(id);
    const agents = (project.members ?? []).map((each) => each.agent?.id ?? each.agent);
    const boxes = [...new Set([...agents, ...chosen])].map((id) => h('input', {
        type: 'checkbox', value: id, checked: chosen.has(id),
    }));
    const name = (id) => project.members?.find((each) => each.agent?.id === id)?.agent.name
        ?? state.agents.get(id)?.name ?? t('link.agentNumber', { id });
    const tags = agentTags(link.prefer?.tags ?? []);
    return {
        node: h('fieldset.link-wide', h('legend', t('link.form.prefer')),
            h('p.hint', t('link.form.preferHint')),
            h('div.link-agents', boxes.map((box) => h('label.check', box, name(box.value)))),
            agentTagsField(t('link.form.tags'), tags, t('link.form.tagsHint'))),
        value: () => ({
            agents: boxes.filter((box) => box.checked).map((box) => box.value),
            tags: tags.value(),
        }),
    };
}

/** The moment that a field says; one that is as it was keeps its seconds. */
function momentOf(value, before) {
    if (value === local(before)) return before ?? '';
    return value ? new Date(value).toISOString() : '';
}

/** A moment as the local date-and-time field wants it. */
const local = (at) => (at ? localValue(at) : '');
