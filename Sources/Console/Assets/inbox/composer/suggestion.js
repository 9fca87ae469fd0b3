// The reply that a program suggests. It reaches the reply box only when the agent asks for it.

import { h, reconcile } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { compose, offerComposer } from '../../state/focus.js';
import { changed, session, translates } from '../../state/store.js';
import { settleSuggestion } from '../../state/composer/changes.js';
import { shortcutLabel } from '../keys.js';
import { translation } from '../translation/feature.js';

/**
 * @param {import('./access.js').WorkHolder} work
 * @param {(offered: API.Suggestion) => void} accept
 */
export function suggestionBar(work, accept) {
    const node = h('div', { 'aria-live': 'polite' });
    /**
     * By the suggestion's ID. A request that is still running has null.
     * @type {Map<string, API.DraftTranslation | null>}
     */
    const translations = new Map();
    const canTranslate = () => Boolean(translation) && translates(work.id);

    /** @param {API.Suggestion} offered */
    async function translate({ id, text }) {
        translations.set(id, null);
        offerComposer();
        changed();
        const result = await translation.translateSuggestion(work.id, text);
        if (result) translations.set(id, result);
        else translations.delete(id);
        changed();
    }

    /** @param {API.Suggestion} offered */
    function row(offered) {
        const translated = translations.get(offered.id);
        const { text } = translated ?? offered;
        const use = () => {
            accept({ ...offered, text });
            compose();
        };
        const dismiss = () => {
            work.apply(settleSuggestion, offered.id);
            offerComposer();
        };
        return h('div.suggestion',
            h('header', h('span', h('span.author', t('suggestion.by', offered.agent)), ' ',
                offered.isOutdated && h('strong', t('suggestion.outdated'))),
            canTranslate() && !translated && h('button.quiet', {
                type: 'button', disabled: translated === null, onclick: () => translate(offered),
            }, t('suggestion.translate')),
            h('button.use', { type: 'button', disabled: translated === null, onclick: use },
                t('suggestion.use'), h('kbd', shortcutLabel('g'))),
            h('button.quiet', { type: 'button', onclick: dismiss }, t('suggestion.dismiss'))),
            h('p', { dir: 'auto', tabindex: '0' }, text),
            translated && translation.alteredWarning(translated.changed));
    }

    /** @param {boolean} mayReply */
    function draw(mayReply) {
        const offered = session(work.id)?.suggestion;
        const isShown = mayReply && offered && offered.id !== work.state.settledSuggestion;
        const stamp = isShown && [offered.isOutdated, canTranslate(), translations.has(offered.id),
            Boolean(translations.get(offered.id))].join();
        reconcile(node, isShown ? [{ ...offered, key: offered.id, stamp }] : [], row);
    }

    return { node, draw };
}
