// The requests behind the fixes for a waiting session.

import { Problem, get, post, put } from '../../lib/api.js';
import { t } from '../../lib/i18n.js';
import { about, alertOf, inform, tell } from '../../lib/notice.js';
import { customerName } from '../../state/alerts.js';
import { absorbSession, manages, state } from '../../state/store.js';

// Each function below reads a resource and returns an edit: { path, etag, before, after }.

async function editFields(path, change) {
    const { data } = await get(path);
    const after = change(data);
    // Of the fields that a fix changes, only `assignOffline` can be absent.
    const before = Object.fromEntries(
        Object.keys(after).map((name) => [name, data[name] ?? 'default']));
    return { path, etag: data.etag, before, after };
}

async function editMember(projectID, id, change) {
    const { data } = await get(`/projects/${projectID}`);
    const before = data.members.map(({ agent, permissions, inScope, tags }) => (
        { agent: agent.id, permissions, inScope, tags }));
    const all = before.some(({ agent }) => agent === id)
        ? before : [...before, { agent: id, permissions: ['transfer'], inScope: true }];
    const after = all.map((each) => (each.agent === id ? { ...each, ...change(each) } : each));
    return { path: `/projects/${projectID}/members`, etag: data.membersETag, before, after };
}

const withReply = ({ permissions }) => ({ permissions: [...new Set([...permissions, 'reply'])] });
const ofAccount = (change) => ({
    role: 'administrator',
    edit: (release) => editFields(`/agents/${release.agent.id}`, () => change(release)),
});
const ofProject = (change) => ({
    role: 'manager',
    edit: (release, { project }) => editFields(
        `/projects/${project}`, (settings) => change(release, settings)),
});
const ofMember = (change) => ({
    role: 'manager', edit: ({ agent }, { project }) => editMember(project, agent.id, change),
});

/** By the code of a release: who can make the change, and the edit that makes it. */
const RELEASES = {
    openLimit: ofAccount(({ limit }) => ({ openLimit: limit })),
    newPerMinute: ofAccount(({ limit }) => ({ newPerMinute: limit })),
    activated: ofAccount(() => ({ isActive: true })),
    projectOpenLimit: ofProject(({ limit }) => ({ openLimit: limit })),
    projectNewPerMinute: ofProject(({ limit }) => ({ newPerMinute: limit })),
    seats: ofProject(({ limit }) => ({ seats: limit })),
    assignedOffline: ofProject(() => ({ assignOffline: { afterSeconds: 0 } })),
    assigned: ofProject(() => ({ claimOnly: false })),
    routedOutsideHours: ofProject((_, { hours }) => ({ hours: { ...hours, outside: 'route' } })),
    mayReply: ofMember(withReply),
    inScope: ofMember(() => ({ inScope: true })),
    inPool: {
        role: 'manager',
        edit: ({ agent }, { pool }) => editFields(`/pools/${pool.id}`,
            ({ only }) => ({ only: { ...only, agents: [...only.agents, agent.id] } })),
    },
    notAway: {
        role: 'agent',
        edit: () => ({ path: '/me/presence', before: { away: true }, after: { away: false } }),
    },
    pageVisible: { role: 'agent' },
    online: { role: 'agent' },
};

/** Who can make a release happen: 'administrator', 'manager', 'agent' or undefined. */
export const roleFor = ({ code }) => RELEASES[code]?.role;

/** Whether the signed-in agent can apply a release of a session. */
export function mayApply({ code, agent }, session) {
    if (!RELEASES[code]?.edit) return false;
    const me = state.me.agent;
    return {
        administrator: me.isAdmin, manager: manages(session.project), agent: agent?.id === me.id,
    }[RELEASES[code].role];
}

/**
 * Saves an edit for the customer `name`. Returns the notice action that undoes it, unless it is
 * changed again first.
 */
async function save({ path, etag, before, after }, name, subject) {
    const { data } = await put(path, after, etag);
    const saved = Array.isArray(after) ? data.membersETag : data.etag;
    const run = () => put(path, before, saved).then(
        () => tell(t('why.undone')),
        (problem) => (problem.status === 412
            ? inform(about(name, t('why.notUndone')), { detail: t('why.changedAgain'), subject })
            : alertOf(problem, t('why.notUndone'), name, subject)));
    return { name: t('common.undo'), run };
}

/** Applies a release, which `text` describes. */
export async function applyRelease(release, session, text) {
    const name = customerName(session.id);
    const edit = await RELEASES[release.code].edit(release, session);
    // Checked after the ETag was read, so that an outdated release never overwrites a newer value.
    const { data } = await get(`/sessions/${session.id}`);
    const isOffered = data.releases?.some(({ code, agent, limit }) => code === release.code
        && agent?.id === release.agent?.id && limit === release.limit);
    if (!isOffered) throw new Problem(409, { code: 'version_conflict' });
    tell(t('why.applied'), { detail: text, action: await save(edit, name, session.id) });
}

async function transfer({ id, version }, to, confirm) {
    const { data, index } = await post(`/sessions/${id}/transfer`, { version, to, confirm });
    if (data) absorbSession(data, index);
}

/** Assigns a waiting session. `isOverride` confirms an absent or fully loaded agent. */
export async function assign(session, agent, isOverride) {
    await transfer(session, agent.id, isOverride);
    tell(t('why.assigned', { name: agent.name }));
}

/** Gives the signed-in manager the Reply permission, then the session. */
export async function joinAndTake(session) {
    const { id } = state.me.agent;
    const name = customerName(session.id);
    const action = await save(await editMember(session.project, id, withReply), name, session.id);
    tell(t('why.joined'), { action });
    const { data } = await get(`/sessions/${session.id}`);
    if (data.state === 'unassigned') await transfer(data, id, true);
}
