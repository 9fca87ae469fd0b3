// Keeps the browser's preferences and the account's the same. Changes that the cluster has not
// stored, as during an outage, stay in the browser until it can.

import { put } from '../lib/api.js';
import { LANGUAGES, browserLanguage, language } from '../lib/i18n.js';
import { ACCOUNT_DEFAULTS, choice, store, whenChosen } from '../lib/theme.js';
import { changed, isWritable, state, watch } from './store.js';

const NAMES = Object.keys(ACCOUNT_DEFAULTS);
const RETRY_PAUSE = 5_000;
/** The keys in localStorage of the preferences' account, and of the names that it lacks. */
const OWNER = 'preferences.owner';
const UNSAVED = 'preferences.unsaved';

let isDue = false;
let isSaving = false;

/** The names of the preferences that the account does not have yet. */
export const unsaved = () => (localStorage.getItem(UNSAVED) ?? '').split(' ').filter(Boolean);

function setUnsaved(names) {
    localStorage.setItem(UNSAVED, NAMES.filter((name) => names.includes(name)).join(' '));
}

/**
 * Applies the account's preferences after a sign-in or a page load. `carried` is the result of
 * `unsaved` on the previous node, after a failover.
 */
export function adoptPreferences(carried) {
    const { agent, preferences } = state.me;
    const owner = carried ? agent.id : localStorage.getItem(OWNER);
    let kept = carried ?? unsaved();
    if (owner === null) {
        // Choices from before the first sign-in fill in what the account lacks.
        kept = [...kept, ...NAMES.filter((name) => choice(name) !== ACCOUNT_DEFAULTS[name]
            && !preferences?.[name])];
    } else if (owner !== agent.id) {
        // The sign-in page has a switch for the language only.
        kept = kept.filter((name) => name === 'language');
    }
    localStorage.setItem(OWNER, agent.id);
    setUnsaved(kept);
    if (!preferences) return;
    store(Object.fromEntries(NAMES.filter((name) => !kept.includes(name))
        .map((name) => [name, preferences[name] ?? ACCOUNT_DEFAULTS[name]])));
    isDue = true;
    changed();
}

/** Whether the page must be loaded again to show the chosen language. */
export function isLanguageStale() {
    const chosen = choice('language');
    return language !== (Object.hasOwn(LANGUAGES, chosen) ? chosen : browserLanguage());
}

async function save() {
    if (!isDue || isSaving || !state.me?.preferences || !isWritable()) return;
    isDue = false;
    const preferences = Object.fromEntries(unsaved().map((name) => [name, choice(name)]));
    if (!Object.keys(preferences).length) return;
    isSaving = true;
    try {
        await put('/me/preferences', { preferences });
        setUnsaved(unsaved().filter((name) => choice(name) !== preferences[name]));
    } catch (problem) {
        isDue ||= problem.status === 0 || problem.status >= 429;
        await new Promise((done) => { setTimeout(done, RETRY_PAUSE); });
    }
    isSaving = false;
    save();
}

whenChosen((name) => {
    setUnsaved([...unsaved(), name]);
    isDue = true;
    changed();
});
watch(save);
addEventListener('storage', ({ key }) => {
    if (NAMES.includes(key)) changed();
});
