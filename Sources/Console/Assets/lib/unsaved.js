// Asks before unsaved edits are lost by leaving a page or closing the browser tab.

import { t } from './i18n.js';

/** The function that reports unsaved edits, by the element of each form. */
const forms = new Map();
let address = '';
let isAsking = false;

const edited = () => [...forms].filter(([node, isEdited]) => node.isConnected && isEdited());

/** Whether a form has edits that leaving would lose. */
export const hasUnsavedEdits = () => edited().length > 0;

addEventListener('beforeunload', (event) => {
    if (edited().length) event.preventDefault();
});

/** Protects a form at the current address for as long as its element is in the page. */
export function guardEdits(node, isEdited) {
    for (const old of forms.keys()) if (!old.isConnected) forms.delete(old);
    forms.set(node, isEdited);
    address = location.hash;
}

/** Resolves to true if there are no unsaved edits, or if the user agrees to discard them. */
export async function mayLeave() {
    if (!edited().length) return true;
    const { ask } = await import('./dialog.js');
    return ask(t('unsaved.title'), t('unsaved.text'), t('unsaved.discard'));
}

/**
 * Whether a change of the address must wait because of unsaved edits. If the user discards them,
 * `proceed` is called. Otherwise the form's address is restored.
 */
export function holdsRoute(proceed) {
    if (!edited().length) return false;
    if (isAsking || location.hash === address) return true;
    isAsking = true;
    mayLeave().then((isAgreed) => {
        isAsking = false;
        if (!isAgreed) return history.pushState(null, '', address);
        for (const node of forms.keys()) node.closest('dialog')?.close();
        forms.clear();
        proceed();
    });
    return true;
}
