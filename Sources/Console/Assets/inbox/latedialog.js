// Keeps a dialog that would open late from taking keys that are meant for something else.

import { t } from '../lib/i18n.js';
import { inform } from '../lib/notice.js';
import { state } from '../state/store.js';
import { noteTyping } from '../state/unsent.js';

/** For this many milliseconds, an agent who types still expects the dialog. */
const PATIENCE = 1_000;

/**
 * Returns a function that tells whether a dialog about a session would now interrupt other work.
 * @param {string} id
 * @returns {() => boolean}
 */
export function noteMovingOn(id) {
    const startedAt = performance.now();
    const hasTyped = noteTyping();
    return () => id !== state.route.id || (hasTyped() && performance.now() - startedAt > PATIENCE);
}

/** The load that the agent waits for, until it ends or they have been warned. */
let awaited = null;

/**
 * Waits for what a dialog needs. Returns it, or null if the dialog must not open any more.
 * @template T
 * @param {Promise<T>} loading
 * @returns {Promise<T | null>}
 */
export async function loadForDialog(loading) {
    const hasMovedOn = noteMovingOn(state.route.id);
    awaited = loading;
    const loaded = await loading.finally(() => {
        if (awaited === loading) awaited = null;
    });
    if (document.querySelector('dialog[open]')) return null;
    if (!hasMovedOn()) return loaded;
    inform(t('action.lateDialog.title'), { detail: t('action.lateDialog.text') });
    return null;
}

/**
 * Warns once that a reply's text may have been meant for a dialog. Returns whether it did.
 * @returns {boolean}
 */
export function warnIfDialogLoads() {
    if (!awaited) return false;
    awaited = null;
    inform(t('composer.notSent'), { detail: t('action.lateDialog.loading') });
    return true;
}
