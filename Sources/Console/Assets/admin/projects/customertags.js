// The editor of a project's customer tags, and of how each one routes sessions.

import { field } from '../../lib/dialog.js';
import { h } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { agentTags, agentTagsField } from '../agenttags.js';
import { headStartField } from '../headstart.js';
import { choice, line, rowList } from './controls.js';
import { textError } from './validation.js';

await Promise.all([loadTexts('projects'), loadTexts('schema')]);

const MAX_TAGS = 100;
const NAME_BYTES = 64;
const PREFER = 'prefer';

/** The agents and member tags that a customer tag prefers: { node, value() }. */
function preference({ agents = [], tags = [] }, members) {
    const boxes = members.map(({ agent }) =>
        h('input', { type: 'checkbox', value: agent.id, checked: agents.includes(agent.id) }));
    const isChecked = (id) => boxes.find((box) => box.value === id)?.checked;
    // Former members stay listed, so that they are preferred again if they return.
    const chosen = () => [...new Set([...agents, ...boxes.map((box) => box.value)])]
        .filter((id) => isChecked(id) ?? true);
    const skills = agentTags(tags,
        (current) => !current.length && !chosen().length && t('projects.error.emptyPool'));
    return {
        node: h('div.schema-wide.schema-prefer',
            h('fieldset', { hidden: !members.length }, h('legend', t('schema.preferredAgents')),
                h('div.ps-boxes',
                    members.map(({ agent }, at) => h('label.check', boxes[at], agent.name)))),
            agentTagsField(t('schema.preferredSkills'), skills, t('schema.preferredSkillsHint'))),
        value: () => ({ agents: chosen(), tags: skills.value() }),
    };
}

/** `names` returns the names of all rows. */
function tagRow(stored, names, { members }, pools) {
    const name = line(stored.name, (text) => textError(text, NAME_BYTES)
        || names().filter((each) => each === text).length > 1 && t('projects.error.duplicate'),
    { dir: 'auto' });
    const prefer = stored.prefer ?? {};
    const isPreferring = prefer.agents?.length > 0 || prefer.tags?.length > 0;
    const isPoolGone = stored.pool && !pools.some(({ id }) => id === stored.pool);
    const routing = choice([
        ['', t('schema.routing.none')], [PREFER, t('schema.routing.prefer')],
        ...pools.map((pool) => [pool.id, t('schema.routing.pool', pool)]),
        ...(isPoolGone ? [[stored.pool, t('schema.routing.deletedPool')]] : []),
    ], stored.pool ?? (isPreferring ? PREFER : ''), { oninput: update });
    const headStart = headStartField(stored.headStartSeconds);
    const node = h('div.schema-row.schema-tag', field(t('schema.tagName'), name.node),
        field(t('schema.routing.label'), routing.node), headStart.node);
    /** Built on demand, because it lists every member. */
    let preferred = null;

    function update() {
        if (!preferred && routing.value() === PREFER) {
            preferred = preference(prefer, members);
            node.append(preferred.node);
        }
        if (preferred) preferred.node.hidden = routing.value() !== PREFER;
    }

    update();
    return {
        node,
        value: () => ({
            name: name.value(), headStartSeconds: headStart.value(),
            ...(stored.name && stored.name !== name.value() && { previousName: stored.name }),
            ...(routing.value() === PREFER
                ? { prefer: preferred.value() } : routing.value() && { pool: routing.value() }),
        }),
    };
}

/** The list of tags, as a control of a settings form. */
export function tagList(tags, project, pools) {
    const list = rowList(tags, {
        kind: 'schema', max: MAX_TAGS, fresh: () => ({ name: '' }),
        add: t('schema.addTag'), remove: t('schema.removeTag'), move: t('schema.moveTag'),
        make: (each) => tagRow(each, () => list.value().map(({ name }) => name), project, pools),
    });
    return list;
}
