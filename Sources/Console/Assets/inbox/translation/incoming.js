// Translations of a conversation's messages: finds the stored ones, and requests those in view.

import { call } from '../../lib/api.js';
import { isAmong, languageCode, readLanguages } from '../../lib/languages.js';
import { changed, isWritable, itemsOf, state, talk, translates } from '../../state/store.js';
import { hiddenIn, revealedIn } from '../conversation/hiding.js';

/** The API's limit of messages per request. */
const BATCH = 20;
/** Messages within this many pixels of the view count as visible. */
const MARGIN = 200;
// Times are in milliseconds.
/** Messages that arrive or scroll into view within this time share a request. */
const GATHER = 80;
/** How long a request may wait for the translation service. */
export const TIMEOUT = 90_000;
/** The pauses before a message is requested again. In all, they outlast another node's claim. */
const RETRY_PAUSES = [1_000, 2_000, 4_000, 8_000, 15_000, 30_000, 30_000, 30_000];
/** A shorter message, such as a name or "OK", is often the same in both languages. */
const SHORT = 20;
const BOT_COMMAND = /^\/\w+(@\w+)?( [\w-]+)?$/;

/**
 * What is known about each history, which is a conversation or one of its earlier sessions:
 * { languages, results, forced, isRequesting }. `results` has the API's results by ordinal, and
 * { state: 'pending', attempts, isDue } for a message that will be requested again. `forced` has
 * { text, result, isLoading } for the messages that the agent has asked to translate.
 */
const records = new WeakMap();
/** The conversation on the page: { scroll, log }. */
let view = null;
let timer = null;

function recordOf(history) {
    const languages = readLanguages();
    if (String(records.get(history)?.languages) !== String(languages)) {
        records.set(history,
            { languages, results: new Map(), forced: new Map(), isRequesting: false });
    }
    return records.get(history);
}

/** The customer's own words in an item, if there is anything to translate. */
function customerText(item) {
    // The summary of a sticker or a payment is always English, whatever the customer writes.
    if (item.summary || item.staff) return null;
    const isCustomers = item.kind === 'edited'
        || (item.kind === 'message' && item.from === 'customer');
    const text = isCustomers ? item.text : item.rating?.comment;
    return text && /\p{L}/u.test(text) && !BOT_COMMAND.test(text) ? text : null;
}

/** The words that an agent, the project or its bot sent, if there is anything to translate. */
function sentText({ kind, from, text, summary }) {
    const isSent = kind === 'revised'
        || (kind === 'message' && !['customer', 'staff'].includes(from));
    return isSent && !summary && text && /\p{L}/u.test(text) ? text : null;
}

/** The results for a history, including the translations that anybody's request has stored. */
function resultsOf(history) {
    const { languages, results, forced } = recordOf(history);
    const known = new Map(results);
    // The newest translation into the agent's first language replaces all others.
    const settled = new Set();
    for (const { translation: stored } of itemsOf(history)) {
        if (!stored) continue;
        const language = languageCode(stored.language);
        const isReadable = isAmong(stored.sourceLanguage, languages);
        if (language === languages[0]) settled.add(stored.of);
        else if (settled.has(stored.of)) continue;
        if (isReadable) known.set(stored.of, { ...stored, state: 'readable' });
        else if (languages.includes(language) && stored.text) {
            known.set(stored.of, { ...stored, state: 'translated' });
        }
    }
    for (const [ordinal, { text, result }] of forced) {
        const item = history.items.get(ordinal)?.item;
        // A reply can change after its translation, and an erasure removes every text.
        if (result && item && text === (customerText(item) ?? sentText(item))) {
            known.set(ordinal, { ...result, isForced: true });
        }
    }
    return known;
}

/** What a message shows of a result, given its own text; undefined if nothing. */
function shownOf(result, original, history) {
    if (result?.state === 'failed' && translates(state.route.id)) {
        return { problem: result.problem, retry: () => retryFailed(history) };
    }
    if (result?.state !== 'translated') return undefined;
    const { text, language, sourceLanguage, changed: altered, isForced } = result;
    if (text !== original) return { text, language, sourceLanguage, altered };
    return isForced || text.length > SHORT ? { isUnchanged: true } : undefined;
}

/**
 * A history's items. Those with a translation or a failure to show have it as `translated`, and
 * those that the agent can have translated have the values for their button as `translatable`.
 */
export function withTranslations(history, items) {
    const results = resultsOf(history);
    const { forced } = recordOf(history);
    const isOn = translates(state.route.id);
    return items.map((item) => {
        const original = customerText(item) ?? sentText(item);
        // An erasure removes the text, and the translation must not outlast it in this page.
        if (!original) return item;
        const result = results.get(item.ordinal);
        const translatable = isOn ? {
            sourceLanguage: result?.sourceLanguage, isTranslated: result?.state === 'translated',
            isLoading: forced.get(item.ordinal)?.isLoading, isEnabled: isWritable(),
            run: (source) => force(history, item.ordinal, original, source),
        } : undefined;
        return { ...item, translated: shownOf(result, original, history), translatable };
    });
}

/** Translates one message again, from `sourceLanguage` if that is given. Returns the result. */
async function force(history, ordinal, text, sourceLanguage) {
    const { forced } = recordOf(history);
    const entry = { text, isLoading: true };
    if (forced.get(ordinal)?.text === text) entry.result = forced.get(ordinal).result;
    forced.set(ordinal, entry);
    changed();
    try {
        const [result] = await post(
            history, [ordinal], state.route.id, { force: true, sourceLanguage });
        if (result.state === 'translated' || result.state === 'readable') entry.result = result;
        return result;
    } finally {
        entry.isLoading = false;
        changed();
    }
}

/** Whether the language of the customer's newest words is unknown. */
export function isUndetected(one) {
    const results = resultsOf(one);
    for (const item of itemsOf(one).filter(customerText).reverse()) {
        const result = results.get(item.ordinal);
        if (result?.sourceLanguage) return false;
        // A link or an order number alone is readable, but says nothing about the language.
        if (result?.state !== 'readable') return true;
    }
    return !one.hasHistory;
}

/** Whether a conversation waits for translations. */
export const isTranslating = (one) => [one, ...one.earlier ?? []]
    .some((history) => records.get(history)?.isRequesting);

function retryFailed(history) {
    const { results } = recordOf(history);
    for (const [ordinal, result] of results) if (result.state === 'failed') results.delete(ordinal);
    changed();
}

/** Soon requests the untranslated messages that `scroll` shows of the list `log`. */
export function requestVisible(scroll, log) {
    view = { scroll, log };
    if (timer === null) timer = setTimeout(requestNow, GATHER);
}

function requestNow() {
    timer = null;
    const { id } = state.route;
    if (!state.me || !view.log.isConnected || document.hidden) return;
    if (!isWritable() || !translates(id) || isTranslating(talk(id))) return;
    for (const history of [talk(id), ...[...talk(id).earlier ?? []].reverse()]) {
        const ordinals = missingInView(history).slice(0, BATCH);
        if (!ordinals.length) continue;
        request(history, ordinals, id);
        return;
    }
}

/** The ordinals of a history's visible messages that need a request, newest first. */
function missingInView(history) {
    const results = resultsOf(history);
    const hidden = hiddenIn(history);
    const isConcealed = (ordinal) => hidden.has(ordinal) && !revealedIn(history).has(ordinal);
    // The node can know that a message is hidden before this page does.
    const isDue = (ordinal) => results.get(ordinal).isDue
        || (results.get(ordinal).state === 'hidden' && revealedIn(history).has(ordinal));
    const isMissing = (ordinal) => history.items.has(ordinal) && !isConcealed(ordinal)
        && (!results.has(ordinal) || isDue(ordinal))
        && customerText(history.items.get(ordinal).item);
    const frame = view.scroll.getBoundingClientRect();
    const found = new Set();
    for (const row of view.log.children) {
        if (row.dataset.session !== history.id) continue;
        const ordinals = row.dataset.ordinals.split(' ').filter(isMissing);
        if (!ordinals.length) continue;
        const { top, bottom } = row.getBoundingClientRect();
        if (bottom < frame.top - MARGIN || top > frame.bottom + MARGIN) continue;
        for (const ordinal of ordinals) found.add(ordinal);
    }
    return [...found].reverse();
}

/** The API's results. `open` is the session through which the agent sees an earlier one. */
async function post(history, ordinals, open, fields = {}) {
    const query = history.id === open ? '' : `?from=${open}`;
    const body = { languages: recordOf(history).languages, ordinals, ...fields };
    const revealed = ordinals.filter((ordinal) => revealedIn(history).has(ordinal));
    if (revealed.length) body.revealed = revealed;
    const path = `/sessions/${history.id}/translations${query}`;
    return (await call('POST', path, body, { timeout: TIMEOUT })).data.translations;
}

async function request(history, ordinals, open) {
    const record = recordOf(history);
    let results = [];
    let fallback = { state: 'failed', problem: 'translation_failed' };
    record.isRequesting = true;
    changed();
    try {
        results = await post(history, ordinals, open);
    } catch ({ status, code }) {
        // An election passes without the agent's help, and translation may be turned on again.
        const isTemporary = code === 'translation_off'
            || ((status === 0 || status >= 500) && !code?.startsWith('translation_'));
        fallback = { state: isTemporary ? 'pending' : 'failed', problem: code };
    }
    for (const ordinal of ordinals) {
        keep(record, ordinal, results.find((each) => each.ordinal === ordinal) ?? fallback);
    }
    record.isRequesting = false;
    changed();
}

function keep({ results }, ordinal, result) {
    const attempts = results.get(ordinal)?.attempts ?? 0;
    if (result.state !== 'pending') results.set(ordinal, result);
    else if (attempts === RETRY_PAUSES.length) {
        results.set(ordinal, { state: 'failed', problem: result.problem ?? 'translation_busy' });
    } else {
        const pending = { state: 'pending', attempts: attempts + 1, isDue: false };
        results.set(ordinal, pending);
        setTimeout(() => {
            pending.isDue = true;
            requestVisible(view.scroll, view.log);
        }, RETRY_PAUSES[attempts]);
    }
}

document.addEventListener('visibilitychange', () => view && requestVisible(view.scroll, view.log));
