// The reply that a program suggests. It reaches the reply box only when the agent asks for it.

import { h, reconcile } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { compose, offerComposer } from '../../state/focus.js';
import { session } from '../../state/store.js';
import { settleSuggestion } from '../../state/composer/changes.js';
import { shortcutLabel } from '../keys.js';

/**
 * @param {import('./access.js').WorkHolder} work
 * @param {(offered: API.Suggestion) => void} accept
 */
export function suggestionBar(work, accept) {
    const node = h('div', { 'aria-live': 'polite' });

    /** @param {API.Suggestion} offered */
    function row(offered) {
        const use = () => {
            accept(offered);
            compose();
        };
        const dismiss = () => {
            work.apply(settleSuggestion, offered.id);
            offerComposer();
        };
        return h('div.suggestion',
            h('header', h('span', h('span.author', t('suggestion.by', offered.agent)), ' ',
                offered.isOutdated && h('strong', t('suggestion.outdated'))),
            h('button.use', { type: 'button', onclick: use },
                t('suggestion.use'), h('kbd', shortcutLabel('g'))),
            h('button.quiet', { type: 'button', onclick: dismiss }, t('suggestion.dismiss'))),
            h('p', { dir: 'auto', tabindex: '0' }, offered.text));
    }

    /** @param {boolean} mayReply */
    function draw(mayReply) {
        const offered = session(work.id)?.suggestion;
        const isShown = mayReply && offered && offered.id !== work.state.settledSuggestion;
        reconcile(node, isShown ? [{ ...offered, key: offered.id, stamp: offered.isOutdated }] : [],
            row);
    }

    return { node, draw };
}
