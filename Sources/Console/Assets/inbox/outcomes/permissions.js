// What the signed-in agent may do with outcomes.

import { isErased, isInUse, manages, may, project, state, talk } from '../../state/store.js';

/** Whether the session's project has outcome types, and the agent may record one. */
export const mayRecord = (session) => Boolean(project(session.project).outcomeTypesRevision)
    && isInUse(project(session.project)) && !isErased(session) && !talk(session.id).isGone
    && (manages(session.project) || may(session.project, 'reply'));

/** Managers correct any outcome of a project, and agents their own. */
export const mayCorrect = ({ agentId }, projectID) => isInUse(project(projectID))
    && (manages(projectID) || (agentId === state.me.agent.id && may(projectID, 'reply')));
