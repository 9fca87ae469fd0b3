// The translation of a preview back into the agent's language, since they cannot read the preview.

import { call } from '../../lib/api.js';
import { h } from '../../lib/dom.js';
import { languageName } from '../../lib/format.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { isAmong, languageCode, readLanguages } from '../../lib/languages.js';
import { explain } from '../../lib/notice.js';
import { TIMEOUT } from './incoming.js';
import { warning } from './words.js';

await loadTexts('translation');

/** Builds the part for a holder's ready preview in the session `id`: { button, node, clear }. */
export function backTranslation(holder, id) {
    const { preview } = holder;
    const language = isAmong(preview.sourceLanguage, readLanguages())
        ? languageCode(preview.sourceLanguage) : readLanguages()[0];
    const node = h('div.back-translation');
    const button = h('button.quiet', { type: 'button', onclick: run },
        t('translation.back.button'));
    /** Counts the requests and edits, so that a result for an older text is dropped. */
    let serial = 0;

    const resultOf = ({ data }) => (data.warning ? warning(t(`translation.warning.${data.warning}`))
        : [h('p.hint', t('translation.back.title', { language: languageName(language) })),
            h('p.text', { dir: 'auto', lang: language }, data.text)]);

    async function run() {
        const { text } = holder.preview;
        if (!text.trim()) return;
        const mine = ++serial;
        node.replaceChildren(h('p.hint', t('translation.again.loading')));
        const body = { text, sourceLanguage: preview.language, language, keep: preview.kept };
        const content = await call('POST', `/sessions/${id}/translations/draft`, body,
            { timeout: TIMEOUT }).then(resultOf, (problem) => h('p.said', explain(problem)));
        if (mine !== serial) return;
        node.replaceChildren(h('div', content));
        node.scrollIntoView({ block: 'nearest' });
    }

    return {
        button, node,
        clear() {
            serial += 1;
            node.replaceChildren();
        },
    };
}
