// The translation of an agent's text, which the agent checks and may edit before it is sent.

import { call, Problem } from '../../lib/api.js';
import { select } from '../../lib/dialog.js';
import { h, iconButton, reconcile } from '../../lib/dom.js';
import { languageName } from '../../lib/format.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { languageCode, readLanguages } from '../../lib/languages.js';
import { explain } from '../../lib/notice.js';
import { changed, isWritable, state } from '../../state/store.js';
import { trimmed, withCodeOf } from '../../lib/richtext/entities.js';
import { submitOnSendKey } from '../conversation/sendkey.js';
import { backTranslation } from './back.js';
import { withOrderedNumbers } from './direction.js';
import { TIMEOUT } from './incoming.js';
import { ownLanguage, preferLanguage } from './ownlanguage.js';
import { alteredWarning, warning } from './words.js';

await loadTexts('translation');

/** A translation takes at least this many milliseconds, so that a double click cannot send it. */
const LEAST_WAIT = 400;

let serial = 0;
/** Identifies each preview, so that its text field is kept for as long as it is shown. */
const keys = new WeakMap();

/** The text to translate. Links do not survive, so each one's address follows its label. */
function sourceOf(words) {
    let { text } = words;
    const links = words.entities.filter((each) => each.type === 'text_link');
    for (const { offset, length, url } of links.sort((a, b) => b.offset - a.offset)) {
        const end = offset + length;
        if (text.slice(offset, end) === url) continue;
        text = `${text.slice(0, end)} (${url})${text.slice(end)}`;
    }
    return text;
}

/** The texts that are formatted as code, which must not be translated. */
const codeOf = ({ text, entities }) => entities.filter(({ type }) => ['code', 'pre'].includes(type))
    .map(({ offset, length }) => text.slice(offset, offset + length));

/** Whether a preview was made from this formatted text. Release 0.3.0 stored no `code`. */
export const isPreviewOf = ({ source, code = [] }, words) => source === sourceOf(words)
    && JSON.stringify(code) === JSON.stringify(codeOf(words));

/** Numbers and emoji alone need no translation. */
export const hasLetters = ({ text }) => /\p{L}/u.test(text);

/**
 * The message for a preview of `words`: { text, entities, original }. A corrected translation has
 * no original, because the draft may no longer say what the customer receives.
 */
function messageOf({ source, sourceLanguage, text, uncorrected = text }, words) {
    const sent = trimmed(withCodeOf(words, text));
    const language = languageCode(sourceLanguage) ?? readLanguages()[0];
    const isTranslation = sent.text !== source && text.trim() === uncorrected.trim();
    return { ...sent, original: isTranslation ? { text: source, language } : undefined };
}

/**
 * Translates a request { id, source, language, sourceLanguage, code, isFormatted }.
 * `holder.preview` is the request with a `state`: 'loading', 'failed' with a `problem`, or 'ready'
 * with `text`, `altered`, `kept` and `doubt`. A result is ignored if the preview was discarded.
 */
async function translate(holder, request) {
    const loading = { ...request, state: 'loading' };
    delete loading.uncorrected;
    const { id, source, language, sourceLanguage, code } = request;
    holder.preview = loading;
    changed();
    const [result] = await Promise.all([
        call('POST', `/sessions/${id}/translations/draft`,
            { text: source, language, sourceLanguage, keep: code }, { timeout: TIMEOUT })
            .then(({ data }) => ({
                state: 'ready', text: withOrderedNumbers(data.text, code),
                altered: data.changed, kept: data.kept,
                doubt: data.warning, sourceLanguage: sourceLanguage ?? data.sourceLanguage,
            }))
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

    /** For an agent with several languages, the choice of the one that the draft is in. */
    function sourceMenu(holder, preview) {
        const current = languageCode(preview.sourceLanguage);
        const languages = [...new Set([...readLanguages(), current])].filter(Boolean);
        const onchange = ({ target }) => {
            preferLanguage(target.value);
            translate(holder, { id: state.route.id, ...preview, sourceLanguage: target.value });
            node.closest('form').querySelector('rich-text').focus();
        };
        return languages.length > 1 && h('label', t('translation.preview.source'),
            select(languages.map((each) => [each, languageName(each)]), current, { onchange }));
    }

    function content(holder, preview) {
        if (preview.state === 'loading') return null;
        if (preview.state === 'failed') {
            return [h('p.said', { role: 'alert' }, explain(preview.problem)),
                h('div.checks', sourceMenu(holder, preview))];
        }
        const back = backTranslation(holder, preview.id ?? state.route.id);
        const oninput = ({ target }) => {
            holder.preview = { uncorrected: preview.text, ...preview, text: target.value };
            keys.set(holder.preview, keys.get(preview));
            changed();
            back.clear();
        };
        return [
            // The warnings come first, so that a long translation cannot push them out of view.
            preview.doubt && warning(t(`translation.warning.${preview.doubt}`)),
            alteredWarning(preview.altered),
            h('textarea', {
                value: preview.text, rows: 3, dir: 'auto', lang: preview.language, oninput,
                'aria-label': t('translation.preview.text'), onkeydown: submitOnSendKey(submit),
            }),
            h('div.checks', back.button, sourceMenu(holder, preview)), back.node,
            preview.isFormatted && h('p.hint', t('translation.preview.formatting')),
        ];
    }

    function panel({ holder, preview }) {
        const isDoubtful = preview.state === 'ready' && preview.doubt;
        const title = t(`translation.preview.${isDoubtful ? 'doubtful' : preview.state}`,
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
            content(holder, preview));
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
    if (!preview || preview.state === 'failed') {
        const source = sourceOf(words);
        translate(holder, {
            id, source, language, sourceLanguage: ownLanguage(source, language),
            code: codeOf(words), isFormatted: words.entities.length > 0,
        });
    }
    if (preview?.state !== 'ready') return null;
    if (preview.text.trim()) return messageOf(preview, words);
    const problem = new Problem(0, { title: t('translation.preview.empty') });
    holder.preview = { ...preview, state: 'failed', problem };
    changed();
    return null;
}
