// Reads a customer's outcomes from all sessions.

import { get } from '../../lib/api.js';

/**
 * Newest first. It reads more than `limit` outcomes, if there are that many.
 * @param {{ project: string, customer: { id: string } }} session
 * @returns {Promise<API.Outcome[]>}
 */
export async function readOutcomes({ project, customer }, limit = Infinity) {
    const path = `/projects/${project}/customers/${customer.id}/outcomes`;
    const all = [];
    for (let query = ''; query !== null && all.length <= limit;) {
        const { data } = await get(path + query);
        all.push(...data.outcomes);
        query = data.next && `?before=${data.next}`;
    }
    return all;
}
