// The Team tab: the roster, and the scope, seats and limits that apply to it.

import { allItems, put } from '../../lib/api.js';
import { h } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { state } from '../../state/store.js';
import { rateNote } from '../agents/ratenote.js';
import { KEEP, fixedChoices, passCustomers } from '../customers/successor.js';
import { choice, count } from './controls.js';
import { section } from './form.js';
import { SCOPES, projectForm, saveSettings } from './projectform.js';
import { roster } from './roster.js';

const repliers = (members) => members
    .filter((each) => each.permissions.includes('reply')).map((each) => each.agent);

/** The agents of a project who can no longer reply once `members` are saved. */
function leavers(project, members) {
    const staying = new Set(repliers(members));
    return repliers(project.members).filter(({ id }) => !staying.has(id));
}

/**
 * The choice of a successor, offered while the edits remove a member who can reply. `fixed` are the
 * [value, name] pairs before the colleagues.
 */
function successorRow(name, fixed, { fields, project, accounts }) {
    const control = choice(fixed, fixed[0][0]);
    const replying = () => repliers(fields.value('members'));
    const isNeeded = () => leavers(project, fields.value('members')).length > 0;
    let shown = null;
    fields.onEdit(() => {
        const ids = isNeeded() ? replying().filter((id) => accounts.get(id).isActive) : [];
        if (String(ids) === shown) return;
        shown = String(ids);
        const chosen = control.value();
        const choices = [...fixed, ...ids.map((id) => [id, accounts.get(id).name])];
        control.input.replaceChildren(...choices.map(([value, text]) =>
            h('option', { value, selected: value === chosen }, text)));
    });
    const row = fields.row(name, control, isNeeded);
    let wasNeeded = false;
    // Save is always in sight, so the question must be too.
    fields.onEdit(() => {
        if (isNeeded() && !wasNeeded) {
            requestAnimationFrame(() => control.input.scrollIntoView({ block: 'center' }));
        }
        wasNeeded = isNeeded();
    });
    return row;
}

export async function teamTab(view) {
    const accounts = new Map((await allItems('/agents')).map((each) => [each.id, each]));
    return projectForm(view, (fields, project) => {
        for (const { agent } of project.members) {
            if (!accounts.has(agent.id)) accounts.set(agent.id, { ...agent, isActive: true });
        }
        const members = roster(project.members, accounts, project.mode === 'fairShare');
        const form = { fields, project, accounts };
        fields.onEdit(() => members.update(fields.value('scope'), fields.value('seats')));
        const rates = rateNote();
        fields.onEdit(() => rates.show(
            repliers(fields.value('members')).map((id) => accounts.get(id))));
        return [
            section(t('projects.team.members'), t('projects.team.membersText'),
                fields.track('members', members),
                successorRow('handOver', [['', t('projects.team.routeAgain')]], form),
                project.dedicatedAgents && successorRow('customersTo', fixedChoices(), form)),
            section(t('projects.team.limits'), null,
                rates.node,
                fields.row('scope', choice(SCOPES, project.scope)),
                fields.row('seats', count(project.seats, 1_000_000)),
                fields.row('openLimit', count(project.openLimit, 1_000_000)),
                fields.row('newPerMinute', count(project.newPerMinute, 240)),
                state.me.agent.isAdmin
                    && h('a', { href: '#/admin/agents' }, t('projects.team.accounts'))),
        ];
    }, async ({ members, handOver, customersTo = KEEP, ...settings }) => {
        await saveSettings(view, settings);
        if (!members) return;
        const { id, membersETag } = view.project;
        const leaving = leavers(view.project, members);
        const query = handOver ? `?handOver=${handOver}` : '';
        view.show((await put(`/projects/${id}/members${query}`, members, membersETag)).data);
        await passCustomers(id, leaving, customersTo);
    });
}
