// API calls on accounts and memberships that the Agents page and the setup share.

import { allItems, call, post, put } from '../../lib/api.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { folded } from '../../lib/text.js';
import { isOnPhone } from '../../lib/words.js';
import { state } from '../../state/store.js';

await loadTexts('agents');

/** The permissions of an invited agent. */
export const AGENT_PERMISSIONS = ['reply', 'transfer'];
/** The permissions with which an administrator joins a project. */
export const ALL_PERMISSIONS = ['view', 'reply', 'transfer', 'manage'];

const LOCAL_HOST = /^(localhost|127\.[\d.]+|0\.0\.0\.0|\[::1?\])$/;

/** Whether an address works only on the machine that opens it. */
export const isLocal = (url) => LOCAL_HOST.test(new URL(url).hostname);

/** Every item of a paged list, such as `/agents`, optionally those with a `status`. */
export function listAll(path, status) {
    return allItems(path, { limit: 1000, ...(status && { status }) });
}

/** The accounts whose name or login contains a text. */
export function matching(agents, text) {
    const wanted = folded(text.trim());
    return agents.filter(({ name, login }) => folded(`${name}\n${login}`).includes(wanted));
}

/** Creates an account. Without a password it gets a random one, which nobody learns. */
export async function createAgent({ password, ...fields }) {
    const random = crypto.getRandomValues(new Uint32Array(8)).join('');
    return (await post('/agents', { ...fields, password: password ?? random })).data;
}

/** Issues a one-time link, which ends the account's password and earlier links. */
export async function issueLink(agent) {
    const { data } = await post(`/agents/${agent.id}/invitation`);
    // A node behind a proxy may know only its loopback address.
    const url = isLocal(data.url) ? `${location.origin}/${new URL(data.url).hash}` : data.url;
    return { url, expires: data.expires };
}

/** Adds an agent to the end of a project's members, or removes the agent without `permissions`. */
export async function setMember(projectID, agentID, permissions) {
    const path = `/projects/${projectID}`;
    const { data } = await call('GET', `${path}?fresh=1`);
    const members = data.members.map((each) => (
        { agent: each.agent.id, permissions: each.permissions, inScope: each.inScope }));
    const others = members.filter((each) => each.agent !== agentID);
    if (permissions && others.length < members.length) return data;
    const next = permissions ? [...others, { agent: agentID, permissions }] : others;
    return (await put(`${path}/members`, next, data.membersETag)).data;
}

/** Whether an account needs a one-time link before it can sign in. */
export const isInvited = (agent) => agent.hasChosenPassword === false
    && !(agent.sso && state.me.sso);

/** Whether an account is archived because the company's provider refused it. */
export const isSuspended = (agent) => agent.status === 'archived'
    && agent.sso?.status === 'suspended';

/** The sessions that count towards an agent's limit. An older node sends no `load`. */
const loadOf = (agent) => agent.load ?? agent.openSessions;

/** An agent's status as [text, tone of a pill]. */
export function statusOf(agent) {
    if (agent.status === 'deleted') return [t('lifecycle.status.deleted'), 'plain'];
    if (isSuspended(agent)) return [t('agents.status.suspended'), 'warn'];
    if (!agent.isActive) return [t('agents.status.deactivated'), 'plain'];
    if (isOnPhone(agent)) return [t('status.onPhone'), 'warn'];
    if (agent.presence === 'offline') {
        if (!isInvited(agent)) return [t('status.offline'), 'plain'];
        const isNew = !agent.onlineSeconds && !agent.formerSso;
        return [isNew ? t('agents.status.invited') : t('agents.status.noPassword'), 'warn'];
    }
    if (agent.presence === 'away') return [t('status.away'), 'warn'];
    if (agent.presence === 'idle') return [t('status.idle'), 'warn'];
    if (agent.presence === 'hidden') return [t('status.hidden'), 'warn'];
    const isFull = agent.openLimit > 0 && loadOf(agent) >= agent.openLimit;
    return isFull ? [t('status.atCapacity'), 'warn'] : [t('status.online'), 'good'];
}
