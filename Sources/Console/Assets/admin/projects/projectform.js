// Forms over a project's own settings, and the names of their choices.

import { put } from '../../lib/api.js';
import { t } from '../../lib/i18n.js';
import { settingsForm } from './form.js';

/** The [value, name] pairs of a choice. */
export const options = (group, values) =>
    values.map((value) => [value, t(`projects.option.${group}.${value}`)]);

export const MODES = options('mode', ['roundRobin', 'onlineFirst', 'fairShare']);
export const BALANCES = options('balance', ['roundRobin', 'leastLoaded', 'random']);
export const SCOPES = options('scope', ['allAgents', 'specifiedAgents']);
export const OFFLINE = options('offline', ['default', 'never', 'after']);

/** The API's value for a choice of `OFFLINE` with its delay. */
export function offlineValue(kind, seconds) {
    return kind === 'after' ? { afterSeconds: Number(seconds) } : kind;
}

/** Saves settings. The member list keeps its loaded version, so that conflicts still show. */
export async function saveSettings(view, changes) {
    if (!Object.keys(changes).length) return;
    const { id, etag, members, membersETag } = view.project;
    const { data } = await put(`/projects/${id}`, changes, etag);
    view.show({ ...data, members, membersETag });
}

/** A form that `build(fields, project)` fills with fields named after the project's settings. */
export function projectForm(view, build, save = (changes) => saveSettings(view, changes)) {
    return settingsForm({
        build: (fields) => build(fields, view.project), save, reload: view.reload,
    });
}
