// Loads the configuration and the code of a feature, only for the projects that use it.

import { get } from '../lib/api.js';
import { queued } from '../lib/modules.js';
import { reloadPage } from '../state/move.js';
import { changed, project, state } from '../state/store.js';

/**
 * Returns a function of a project's ID that gives { data, module, loading, retry }, all absent
 * while `revisionOf(project)` is empty. `retry` is set after a failure, and a reconnection repeats
 * a failed request.
 */
function projectFeature(revisionOf, resource, loadModule) {
    const entries = new Map();

    async function load(id, entry) {
        const [answer, module] = await Promise.all([
            get(`/projects/${id}/${resource}`).catch(() => null), loadModule().catch(() => null),
        ]);
        // A browser does not retry a failed import until the page is reloaded.
        if (!module) entry.retry = reloadPage;
        else if (!answer) entry.retry = () => load(id, entry);
        else Object.assign(entry, { data: answer.data, module, retry: null });
        changed();
    }

    return (id) => {
        const revision = revisionOf(project(id));
        if (!revision) return {};
        const known = entries.get(id);
        if (known?.revision !== revision || (known.retry && known.link !== state.link)) {
            const entry = { ...known, revision, link: state.link, retry: null };
            entry.loading = load(id, entry);
            entries.set(id, entry);
        }
        return entries.get(id);
    };
}

/** A project's customer fields and tags, and the profile card. It also has the dedicated agent. */
export const profileFeature = projectFeature(
    (each) => each.customerSchemaRevision ?? each.dedicatedAgents, 'customer-schema',
    () => queued(() => import('./details/profile.js')));

/** A project's outcome types, and the module of the outcomes card. */
export const outcomesFeature = projectFeature((each) => each.outcomeTypesRevision, 'outcome-types',
    () => queued(() => import('./outcomes/card.js')));
