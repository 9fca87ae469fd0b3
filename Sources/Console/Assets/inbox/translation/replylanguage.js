// The language into which an agent's replies in a session are translated.

import { isAmong, languageCode, readLanguages } from '../../lib/languages.js';
import { choice, store } from '../../lib/theme.js';
import { session, state, translates } from '../../state/store.js';
import { detectedLanguage } from './incoming.js';

/** The choice that turns translation off in a session. An empty choice follows the customer. */
export const OFF = 'off';
/** The number of sessions whose choice the browser remembers. */
const REMEMBERED = 200;

const entries = () => choice('replyLanguages').split(' ').filter(Boolean);
const prefixOf = (id) => `${state.me.agent.id}:${id}:`;

/** The agent's choice for a session: a language, `OFF` or an empty string. */
export function chosenLanguage(id) {
    const value = entries().find((each) => each.startsWith(prefixOf(id)))?.split(':')[2];
    return value === OFF ? OFF : languageCode(value) ?? '';
}

/** Stores a choice in the browser, which shares it with other tabs and takes it on a failover. */
export function chooseLanguage(id, value) {
    const others = entries().filter((each) => !each.startsWith(prefixOf(id)));
    const all = value ? [...others, prefixOf(id) + value] : others;
    store({ replyLanguages: all.slice(-REMEMBERED).join(' ') });
}

/** The customer's language if the agent does not read it; otherwise null. */
function automaticLanguage(one) {
    const stated = languageCode(session(one.id)?.spokenLanguage);
    const detected = detectedLanguage(one);
    // Services detect "pt" and "zh" without the variant, which the session may know.
    const isVariant = stated?.startsWith(`${detected}-`);
    const language = isVariant ? stated : detected ?? stated;
    return language && !isAmong(language, readLanguages()) ? language : null;
}

/** The language for a conversation's replies, or null if they are sent as written. */
export function replyLanguage(one) {
    const chosen = chosenLanguage(one.id);
    if (chosen === OFF || !translates(one.id)) return null;
    return chosen || automaticLanguage(one);
}
