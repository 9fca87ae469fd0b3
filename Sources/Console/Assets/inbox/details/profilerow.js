// Decides whether the panel has a profile card. Only projects with fields or tags load its code.

import { get } from '../../lib/api.js';
import { h } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { queued } from '../../lib/modules.js';
import { reloadPage } from '../../state/move.js';
import { changed, isErased, project, state, talk } from '../../state/store.js';

/** By project: { revision, link, schema, retry }. `retry` is set after a failure. */
const schemas = new Map();
let cardModule = null;

async function load(id, entry) {
    const [answer, module] = await Promise.all([
        get(`/projects/${id}/customer-schema`).catch(() => null),
        cardModule ?? queued(() => import('./profile.js')).catch(() => null),
    ]);
    cardModule = module;
    // A browser does not retry a failed import until the page is reloaded.
    if (!module) entry.retry = reloadPage;
    else if (!answer) entry.retry = () => load(id, entry);
    else Object.assign(entry, { schema: answer.data, retry: null });
    changed();
}

/** The project's entry, or null without a schema. A reconnection repeats a failed request. */
function entryOf(id) {
    const revision = project(id).customerSchemaRevision;
    if (!revision) return null;
    const known = schemas.get(id);
    if (known?.revision !== revision || (known.retry && known.link !== state.link)) {
        schemas.set(id, { revision, link: state.link, schema: known?.schema });
        load(id, schemas.get(id));
    }
    return schemas.get(id);
}

const notLoaded = (retry) => h('section.card', h('p.hint', t('panel.profileNotLoaded')),
    h('button.quiet', { type: 'button', onclick: retry }, t('common.retry')));

/** Returns { row(session), stop() } for one session. */
export function profileRow() {
    let card = null;

    function stop() {
        card?.stop();
        card = null;
    }

    function row(each) {
        const { schema, retry } = !isErased(each) && !talk(each.id).isGone
            && entryOf(each.project) || {};
        if (!schema) {
            stop();
            return retry && { key: 'profile', stamp: retry, part: () => notLoaded(retry) };
        }
        card ??= cardModule.profileCard(each);
        card.draw(each, schema);
        return { key: 'profile', stamp: card, part: () => card.node };
    }

    return { row, stop };
}
