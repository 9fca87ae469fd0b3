// The cards that only some projects have. Other projects do not load their code.

import { h } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { retryButton } from '../../lib/notice.js';
import { isErased, talk } from '../../state/store.js';
import { outcomesFeature, profileFeature } from '../features.js';

/** Returns { row(session), stop() } for one session. `open(module, session)` makes the card. */
function featureRow(key, feature, failure, open) {
    let card = null;
    const notLoaded = (retry) => h('section.card', h('p.hint', failure), retryButton(retry));

    function stop() {
        card?.stop?.();
        card = null;
    }

    function row(each) {
        const { data, module, loading, retry } = !isErased(each) && !talk(each.id).isGone
            && feature(each.project) || {};
        if (!data) {
            stop();
            if (retry) return { key, stamp: retry, part: () => notLoaded(retry) };
            return loading && { key, part: () => h('div', { 'aria-busy': 'true', hidden: true }) };
        }
        card ??= open(module, each);
        card.draw(each, data);
        return { key, stamp: card, part: () => card.node };
    }

    return { row, stop };
}

export const profileRow = () => featureRow('profile', profileFeature,
    t('panel.profileNotLoaded'), (module, each) => module.profileCard(each));

export const outcomesRow = () => featureRow('outcomes', outcomesFeature,
    t('panel.outcomesNotLoaded'), (module, each) => module.outcomesCard(each));
