// The Pools tab: named groups of members to which magic links can restrict sessions.

import { again, pill, table } from '../page.js';
import { get, post, put } from '../../lib/api.js';
import { h, icon, iconButton } from '../../lib/dom.js';
import { duration } from '../../lib/format.js';
import { t } from '../../lib/i18n.js';
import { tell } from '../../lib/notice.js';
import { drawEach } from '../../lib/placeholder.js';
import { agentTags, tagName } from '../agenttags.js';
import { DAY, line, period, toggle } from './controls.js';
import { deleteDialog, section, settingsDialog } from './form.js';
import { reject, textError } from './validation.js';

const MAX_POOLS = 48;
const NAMES_SHOWN = 6;

function edit(project, pool, refresh) {
    const listed = pool?.only.agents ?? [];
    const agents = project.members.map((each) => each.agent);
    // Former members stay listed, so that they are in the pool again if they return.
    const former = listed.filter((id) => !agents.some((each) => each.id === id));
    const boxes = agents.map(({ id }) =>
        h('input', { type: 'checkbox', value: id, checked: listed.includes(id) }));
    const chosen = () => [...former, ...boxes.filter((box) => box.checked).map((box) => box.value)];
    const name = line(pool?.name ?? '', (text) => textError(text, 100));
    const tags = agentTags(pool?.only.tags ?? [],
        (current) => !current.length && !chosen().length && t('projects.error.emptyPool'));
    settingsDialog(pool ? t('projects.pools.edit') : t('projects.pools.new'), (fields) => [
        fields.row('poolName', name),
        fields.track('agents', {
            node: h('fieldset', { hidden: !agents.length }, h('legend', t('projects.team.members')),
                h('div.ps-boxes',
                    agents.map((each, at) => h('label.check', boxes[at], each.name)))),
            value: chosen,
        }),
        fields.row('poolTags', { ...tags, node: h('div', tags.input, tags.languages) }),
        fields.row('untilSeconds',
            period(pool?.untilSeconds, { max: 7 * DAY, off: [-1, t('projects.never')] })),
        fields.row('acceptsTransfers', toggle(pool ? pool.acceptsTransfers : true)),
    ], {
        verb: pool ? t('common.save') : t('projects.pools.create'),
        reload: refresh,
        submit: async (fields) => {
            const body = {
                name: name.value(), only: { agents: chosen(), tags: tags.value() },
                untilSeconds: fields.value('untilSeconds'),
                acceptsTransfers: fields.value('acceptsTransfers'),
            };
            try {
                await (pool ? put(`/pools/${pool.id}`, body, pool.etag)
                    : post(`/projects/${project.id}/pools`, body));
            } catch (problem) {
                if (problem.code !== 'already_exists') throw problem;
                return reject(name.input, t('projects.error.duplicate'));
            }
            tell(t('projects.pools.saved'));
            refresh();
        },
    });
}

function remove(pool, refresh) {
    deleteDialog(t('projects.pools.deleteTitle', pool), h('p', t('projects.pools.deleteText')), {
        path: `/pools/${pool.id}`, etag: pool.etag, message: t('projects.pools.deleted'), refresh,
    });
}

function memberNames({ members, manned }) {
    const names = members.slice(0, NAMES_SHOWN).map((each) => each.name).join(', ');
    const count = members.length - NAMES_SHOWN;
    return [count > 0 ? t('projects.pools.more', { names, count }) : names, ' ',
        !manned && pill(t('projects.pools.unstaffed'), 'warn')];
}

export async function poolsTab({ project }) {
    const list = h('div');
    const refresh = () => again(load);
    const add = h('button', { type: 'button', onclick: () => edit(project, null, refresh) },
        icon('plus'), t('projects.pools.new'));

    async function load() {
        const pools = (await get(`/projects/${project.id}/pools`)).data.items;
        add.disabled = pools.length >= MAX_POOLS;
        list.replaceChildren(table(t('projects.tab.pools'), [
            t('common.name'), t('projects.team.members'), t('projects.label.poolTags'),
            t('projects.label.untilSeconds'), '',
        ], drawEach(pools, (pool) => [
            pool.name, memberNames(pool),
            (pool.only.tags ?? []).map((tag) => [pill(tagName(tag)), ' ']),
            pool.untilSeconds === null ? t('projects.never') : duration(pool.untilSeconds),
            h('div.ps-inline',
                h('button', {
                    type: 'button', 'aria-label': t('projects.pools.editNamed', pool),
                    onclick: () => edit(project, pool, refresh),
                }, t('common.edit')),
                iconButton('trash', t('projects.pools.deleteNamed', pool),
                    () => remove(pool, refresh))),
        ]), [t('projects.pools.none'), t('projects.pools.noneText')]));
    }

    await load();
    return section(t('projects.tab.pools'), t('projects.pools.text'), h('div.ps-list', list, add));
}
