// Decides whether the panel has a profile card. Only projects with fields or tags load its code.

import { h } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { isErased, talk } from '../../state/store.js';
import { profileFeature } from '../features.js';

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
        const { data: schema, module, retry } = !isErased(each) && !talk(each.id).isGone
            && profileFeature(each.project) || {};
        if (!schema) {
            stop();
            return retry && { key: 'profile', stamp: retry, part: () => notLoaded(retry) };
        }
        card ??= module.profileCard(each);
        card.draw(each, schema);
        return { key: 'profile', stamp: card, part: () => card.node };
    }

    return { row, stop };
}
