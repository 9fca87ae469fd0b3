// Hands the customers of a dedicated agent who leaves to a colleague, or releases them.

import { get, post } from '../../lib/api.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { explain, warn } from '../../lib/notice.js';

await loadTexts('agents');

export const KEEP = 'keep';
const RELEASE = 'release';
/** The pause between two reads of a running action, in milliseconds. */
const POLL = 500;

/** The choices other than a colleague, as [value, name]. */
export const fixedChoices = () => [
    [KEEP, t('agents.customers.keep')], [RELEASE, t('agents.customers.release')]];

/**
 * @param {string} path
 * @param {{id: string, state: string} | null} action
 */
async function untilEnded(path, action) {
    let latest = action;
    while (latest?.state === 'running') {
        await new Promise((resolve) => { setTimeout(resolve, POLL); });
        latest = (await get(`${path}/${latest.id}`)).data;
    }
}

/**
 * Starts a customer action for each agent. A project runs one at a time, so each waits for the one
 * before. The agents have already left, so a failure is a warning that leads to their customers.
 * @param {string} project
 * @param {{id: string, name: string}[]} agents
 * @param {string} choice A colleague's ID, or a value of `fixedChoices`.
 */
export async function passCustomers(project, agents, choice) {
    if (choice === KEEP) return;
    const path = `/projects/${project}/customer-actions`;
    const change = choice === RELEASE
        ? { action: 'clearDedicatedAgent' } : { action: 'setDedicatedAgent', agent: choice };
    let previous = null;
    for (const { id, name } of agents) {
        const filter = { dedicatedAgent: id };
        try {
            await untilEnded(path, previous);
            previous = (await post(path, { ...change, filter })).data;
        } catch (problem) {
            const query = new URLSearchParams({ project, filter: JSON.stringify(filter) });
            warn(t('agents.customers.notPassed', { name }), explain(problem), undefined, {
                name: t('agents.customers.show'),
                run: () => location.assign(`#/admin/customers?${query}`),
            });
        }
    }
}
