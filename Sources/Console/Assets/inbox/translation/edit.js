// Translation in the dialog that edits a reply.

import { h } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { withCodeOf } from '../../lib/richtext/entities.js';
import { talk, watch } from '../../state/store.js';
import { hasLetters, openPreview, reviewedMessage } from './preview.js';
import { replyLanguage } from './replylanguage.js';

await loadTexts('translation');

/**
 * The dialog's part for the message `current` in the session `id`: { node, words, edited,
 * message }, or null if translation plays no part. A translated reply is edited in the agent's own
 * `words` and translated again. `submit` presses the dialog's main button, and `setVerb` names it.
 */
export function editTranslation(id, current, { submit, setVerb }) {
    const language = replyLanguage(talk(id));
    if (!language && !current.original) return null;
    if (!language || !current.original) {
        const node = h('p.translation-warning', t('translation.edit.asWritten'));
        return { node, words: current, edited() {}, message: (words) => words };
    }
    const holder = { preview: null };
    let isUntranslated = false;
    let shown;
    const run = () => {
        isUntranslated = true;
        holder.preview = null;
        submit();
        draw();
    };
    const preview = openPreview(
        { submit, untranslated: { name: t('translation.edit.untranslated'), run } });

    function draw() {
        if (shown === holder.preview) return;
        shown = holder.preview;
        preview.draw(holder);
        const isReady = isUntranslated || shown?.state === 'ready';
        setVerb(isReady ? t('common.save') : t('translation.translate'));
    }

    const unwatch = watch(() => (preview.node.isConnected ? draw() : unwatch()));
    queueMicrotask(draw);
    return {
        node: preview.node, words: withCodeOf(current, current.original.text),
        edited(words) {
            [holder.preview, isUntranslated, shown] = [null, !hasLetters(words), undefined];
            draw();
        },
        message: (words) => (isUntranslated ? words : reviewedMessage(holder, id, words, language)),
    };
}
