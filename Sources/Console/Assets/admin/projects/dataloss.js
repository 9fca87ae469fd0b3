// How much stored data a change of a project's settings would delete.

import { post } from '../../lib/api.js';

/**
 * The node's counts: { values, sessions, clicks }. Null while the node cannot count, for example
 * because it rebuilds its reports; the form then asks without numbers.
 */
export async function countLoss(project, settings) {
    try {
        return (await post(`/projects/${project}/data-loss`, settings)).data;
    } catch (problem) {
        if (problem.status === undefined) throw problem;
        return null;
    }
}

/** The request for changes whose loss the user has accepted. A count of zero confirms no loss. */
export function confirmed(changes, counts) {
    const isHarmless = counts && !counts.values && !counts.sessions && !counts.clicks;
    return isHarmless ? changes : { ...changes, confirm: true };
}
