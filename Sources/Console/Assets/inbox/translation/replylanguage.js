// The language into which a session's replies are translated, which all its agents share.

import { get, put } from '../../lib/api.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { isAmong, languageCode, readLanguages } from '../../lib/languages.js';
import { alertsAbout } from '../../state/alerts.js';
import {
    absorbSession, changed, itemsOf, session, state, translates,
} from '../../state/store.js';
import { isTranslating } from './incoming.js';

await loadTexts('translation');

/** The choice that turns translation off in a session. An empty choice follows the customer. */
export const OFF = 'off';
/** The milliseconds before a failed request for the customer's language is repeated. */
const RETRY_PAUSE = 5_000;

/** The choices that are on their way to the node, as { value } by session ID. */
const saving = new Map();
/** For conversations whose session stores no language: { evidence, language, isKnown }. */
const requested = new WeakMap();

/** An agent's choice for a session: a language, `OFF` or an empty string. */
export function chosenLanguage(id) {
    const value = saving.get(id)?.value ?? session(id)?.replyLanguage?.chosen;
    return value === OFF ? OFF : languageCode(value) ?? '';
}

/** Stores a choice with the session. It holds in this page at once. */
export async function chooseLanguage(id, value) {
    const [mine, earlier, alert] = [{ value }, saving.get(id), alertsAbout(id)];
    saving.set(id, mine);
    mine.saved = (async () => {
        await earlier?.saved;
        try {
            const { data, index } = await put(
                `/sessions/${id}/translations/language`, { language: value || 'auto' });
            if (data && state.me) absorbSession(data, index);
        } catch (problem) {
            alert(problem, t('translation.reply.notChosen'));
        }
    })();
    await mine.saved;
    if (saving.get(id) === mine) saving.delete(id);
    changed();
}

/** Has the node derive the language from the translations, if the session does not store it. */
function requestDetection(one) {
    const votes = itemsOf(one).filter((item) => item.translation?.sourceLanguage);
    if (!votes.length) {
        requested.delete(one);
        return undefined;
    }
    const evidence = `${votes.length} ${votes.at(-1).ordinal} ${session(one.id)?.spokenLanguage}`;
    const before = requested.get(one);
    if (before?.evidence === evidence || isTranslating(one)) return before;
    const request = { evidence, language: before?.language, isKnown: false };
    requested.set(one, request);
    get(`/sessions/${one.id}/translations/language`).then(({ data }) => {
        Object.assign(request, { language: data.detected, isKnown: true });
        changed();
    }, () => setTimeout(() => {
        request.evidence = null;
        changed();
    }, RETRY_PAUSE));
    return request;
}

/** The language that the customer writes, or null if none has been detected. */
export const detectedLanguage = (one) => languageCode(
    session(one.id)?.replyLanguage?.detected ?? requestDetection(one)?.language);

/** Whether the node has yet to say which language the customer writes. */
export const isDetecting = (one) => !session(one.id)?.replyLanguage?.detected
    && requested.get(one)?.isKnown === false;

/** The customer's language if the agent does not read it; otherwise null. */
export function automaticLanguage(one) {
    const language = detectedLanguage(one) ?? languageCode(session(one.id)?.spokenLanguage);
    return language && !isAmong(language, readLanguages()) ? language : null;
}

/** The language for a conversation's replies, or null if they are sent as written. */
export function replyLanguage(one) {
    const chosen = chosenLanguage(one.id);
    if (chosen === OFF || !translates(one.id)) return null;
    return chosen || automaticLanguage(one);
}
