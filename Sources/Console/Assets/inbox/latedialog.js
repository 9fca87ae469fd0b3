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

/**
 * Call this before loading a dialog. It returns a function that tells whether the dialog may open,
 * and shows a notice if it is too late.
 * @returns {() => boolean}
 */
export function expectDialog() {
    const hasMovedOn = noteMovingOn(state.route.id);
    return () => {
        if (document.querySelector('dialog[open]')) return false;
        if (!hasMovedOn()) return true;
        inform(t('action.lateDialog.title'), { detail: t('action.lateDialog.text') });
        return false;
    };
}
