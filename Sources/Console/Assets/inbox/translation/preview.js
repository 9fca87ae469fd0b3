// The translation of an agent's text, which the agent checks and may edit before it is sent.

import { call, Problem } from '../../lib/api.js';
import { h, iconButton, reconcile } from '../../lib/dom.js';
import { languageName } from '../../lib/format.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { languageCode, readLanguages } from '../../lib/languages.js';
import { explain } from '../../lib/notice.js';
import { changed, isWritable } from '../../state/store.js';
import { trimmed } from '../conversation/entities.js';
import { submitOnSendKey } from '../conversation/sendkey.js';
import { TIMEOUT } from './incoming.js';
import { alteredWarning } from './words.js';

await loadTexts('translation');

/** A translation takes at least this many milliseconds, so that a double click cannot send it. */
const LEAST_WAIT = 400;

let serial = 0;
/** Identifies each preview, so that its text field is kept for as long as it is shown. */
const keys = new WeakMap();

/** The text to translate. Formatting does not survive, so each link's address follows its label. */
export function sourceOf(words) {
    let { text } = words;
    const links = words.entities.filter((each) => each.type === 'text_link');
    for (const { offset, length, url } of links.sort((a, b) => b.offset - a.offset)) {
        const end = offset + length;
        if (text.slice(offset, end) === url) continue;
        text = `${text.slice(0, end)} (${url})${text.slice(end)}`;
    }
    return text;
}

/** Numbers and emoji alone need no translation. */
export const hasLetters = ({ text }) => /\p{L}/u.test(text);

/** The message for a preview: { text, entities, original }. */
function messageOf({ source, sourceLanguage, text }) {
    const sent = trimmed({ text, entities: [] });
    const language = languageCode(sourceLanguage) ?? readLanguages()[0];
    return { ...sent, original: sent.text === source ? undefined : { text: source, language } };
}

/**
 * Translates formatted text in the session `id`. `holder.preview` is { state, source, language,
 * isFormatted }, where `state` is 'loading', 'failed' with a `problem`, or 'ready' with `text`,
 * `sourceLanguage` and `altered`. A result is ignored if the preview was discarded meanwhile.
 */
async function translate(holder, id, words, language) {
    const loading = {
        state: 'loading', source: sourceOf(words), language,
        isFormatted: words.entities.length > 0,
    };
    holder.preview = loading;
    changed();
    const [result] = await Promise.all([
        call('POST', `/sessions/${id}/translations/draft`, { text: loading.source, language },
            { timeout: TIMEOUT })
            .then(({ data: { text, sourceLanguage, changed: altered } }) => (
                { state: 'ready', text, sourceLanguage, altered }))
            .catch((problem) => ({ state: 'failed', problem })),
        new Promise((done) => { setTimeout(done, LEAST_WAIT); }),
    ]);
    if (holder.preview === loading) holder.preview = { ...loading, ...result };
    changed();
}

/**
 * Builds the element that shows a preview: { node, draw(holder) }. `submit` does what the form's
 * main button does, and `untranslated` is the { name, run } of the way around the translation.
 */
export function openPreview({ submit, untranslated }) {
    const node = h('div', { 'aria-live': 'polite' });

    function content(preview) {
        if (preview.state === 'loading') return null;
        if (preview.state === 'failed') {
            return h('p.said', { role: 'alert' }, explain(preview.problem));
        }
        return [
            // It comes first, so that a long translation cannot push it out of view.
            alteredWarning(preview.altered),
            h('textarea', {
                value: preview.text, rows: 3, dir: 'auto', lang: preview.language,
                'aria-label': t('translation.preview.text'), onkeydown: submitOnSendKey(submit),
                oninput: ({ target }) => { preview.text = target.value; },
            }),
            preview.isFormatted && h('p.hint', t('translation.preview.formatting')),
        ];
    }

    function panel({ holder, preview }) {
        const title = t(`translation.preview.${preview.state}`,
            { language: languageName(preview.language) });
        const discard = () => {
            holder.preview = null;
            changed();
            node.closest('form').querySelector('rich-text').focus();
        };
        return h('div.translation-preview', { 'data-state': preview.state },
            h('div.heading', h('p.title', title),
                h('button.quiet.untranslated', { type: 'button', onclick: untranslated.run },
                    untranslated.name),
                iconButton('close', t('translation.preview.discard'), discard)),
            content(preview));
    }

    return {
        node,
        draw(holder) {
            const { preview } = holder;
            if (preview && !keys.has(preview)) keys.set(preview, ++serial);
            reconcile(node, preview ? [{ key: keys.get(preview), holder, preview }] : [], panel);
            if (preview) node.querySelector('.untranslated').disabled = !isWritable();
        },
    };
}

/**
 * Handles Send for formatted text. Returns the message if its translation has been shown, and
 * otherwise null after starting the translation.
 */
export function reviewedMessage(holder, id, words, language) {
    const { preview } = holder;
    if (!preview || preview.state === 'failed') translate(holder, id, words, language);
    if (preview?.state !== 'ready') return null;
    if (preview.text.trim()) return messageOf(preview);
    const problem = new Problem(0, { title: t('translation.preview.empty') });
    holder.preview = { ...preview, state: 'failed', problem };
    changed();
    return null;
}
