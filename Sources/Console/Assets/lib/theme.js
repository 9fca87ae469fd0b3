// The user's preferences as this browser has them. state/preferences.js stores them with the
// account.

import { readLuggage } from './luggage.js';

/** The events that an agent is notified of, and the ways to notify. */
export const EVENTS = ['assigned', 'transferred', 'message', 'alerted'];
export const CHANNELS = ['sound', 'toast', 'desktop'];

/** The preferences that belong to the account, with their defaults. */
export const ACCOUNT_DEFAULTS = {
    theme: 'auto', language: '', enterSends: 'yes', shortcuts: 'yes', zone: '', reads: '',
    ...Object.fromEntries(EVENTS.flatMap((event) =>
        CHANNELS.map((channel) => [`${event}-${channel}`, 'yes']))),
};

const DEFAULTS = { ...ACCOUNT_DEFAULTS, panel: 'yes' };
const listeners = [];

/** Preferences from another node. They apply at once, but are stored only after the sign-in. */
let carried = known(readLuggage()?.choices);

function known(values) {
    return Object.fromEntries(Object.entries(values ?? {})
        .filter(([name, value]) => Object.hasOwn(DEFAULTS, name) && typeof value === 'string'));
}

/** The value of a preference. */
export const choice = (name) => carried[name] ?? localStorage.getItem(name) ?? DEFAULTS[name];

/** All preferences, to take to another node. */
export const choices = () => Object.fromEntries(
    Object.keys(DEFAULTS).map((name) => [name, choice(name)]));

/** Changes a preference for the user. */
export function choose(name, value) {
    store({ [name]: value });
    for (const listener of listeners) listener(name);
}

/** Calls back with the name of each preference that the user changes in this tab. */
export function whenChosen(listener) {
    listeners.push(listener);
}

/** Stores preferences in the browser alone. */
export function store(values) {
    for (const [name, value] of Object.entries(values)) {
        delete carried[name];
        localStorage.setItem(name, value);
    }
    applyTheme();
}

/** Stores the preferences from another node if they are trusted, and otherwise discards them. */
export function settleCarried(isTrusted) {
    const values = isTrusted ? carried : {};
    carried = {};
    store(values);
}

function applyTheme() {
    const theme = choice('theme');
    document.documentElement.dataset.theme = theme;
    // The colour of a phone's status bar follows the top bar.
    for (const meta of document.querySelectorAll('meta[name="theme-color"]')) {
        const { scheme } = meta.dataset;
        if (theme === 'auto') meta.media = `(prefers-color-scheme: ${scheme})`;
        else meta.media = theme === scheme ? 'all' : 'not all';
    }
}

applyTheme();
addEventListener('storage', applyTheme);
