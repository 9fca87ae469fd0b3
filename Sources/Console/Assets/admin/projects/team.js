// The Team tab: the roster, and the scope, seats and limits that apply to it.

import { allItems, put } from '../../lib/api.js';
import { h } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { state } from '../../state/store.js';
import { choice, count } from './controls.js';
import { section } from './form.js';
import { SCOPES, projectForm, saveSettings } from './projectform.js';
import { roster } from './roster.js';

/** The choice of a successor, offered while the edits take sessions away from a member. */
function successorRow(fields, project, accounts) {
    const control = choice([], '');
    const replying = () => fields.value('members')
        .filter((each) => each.permissions.includes('reply')).map((each) => each.agent);
    const isNeeded = () => {
        const staying = new Set(replying());
        return project.members.some((each) => each.permissions.includes('reply')
            && !staying.has(each.agent.id));
    };
    let shown = null;
    fields.onEdit(() => {
        const ids = isNeeded() ? replying().filter((id) => accounts.get(id).isActive) : [];
        if (String(ids) === shown) return;
        shown = String(ids);
        const chosen = control.value();
        control.input.replaceChildren(h('option', { value: '' }, t('projects.team.routeAgain')),
            ...ids.map((id) =>
                h('option', { value: id, selected: id === chosen }, accounts.get(id).name)));
    });
    return fields.row('handOver', control, isNeeded);
}

export async function teamTab(view) {
    const accounts = new Map((await allItems('/agents')).map((each) => [each.id, each]));
    return projectForm(view, (fields, project) => {
        for (const { agent } of project.members) {
            if (!accounts.has(agent.id)) accounts.set(agent.id, { ...agent, isActive: true });
        }
        const members = roster(project.members, accounts);
        fields.onEdit(() => members.update(fields.value('scope'), fields.value('seats')));
        return [
            section(t('projects.team.members'), t('projects.team.membersText'),
                fields.track('members', members), successorRow(fields, project, accounts)),
            section(t('projects.team.limits'), null,
                fields.row('scope', choice(SCOPES, project.scope)),
                fields.row('seats', count(project.seats, 1_000_000)),
                fields.row('openLimit', count(project.openLimit, 1_000_000)),
                fields.row('newPerMinute', count(project.newPerMinute, 240)),
                state.me.agent.isAdmin
                    && h('a', { href: '#/admin/agents' }, t('projects.team.accounts'))),
        ];
    }, async ({ members, handOver, ...settings }) => {
        await saveSettings(view, settings);
        if (!members) return;
        const { id, membersETag } = view.project;
        const query = handOver ? `?handOver=${handOver}` : '';
        view.show((await put(`/projects/${id}/members${query}`, members, membersETag)).data);
    });
}
