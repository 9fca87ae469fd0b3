// Pasting into a <textarea>, such as a note, a canned reply or a broadcast. The clipboard's plain
// text can have tracked deletions and lack list numbers. In that case its HTML is pasted as text.

import { t } from '../i18n.js';
import { warn } from '../notice.js';
import { readHTML } from './html.js';

/** WebKit fires `beforeinput` for this module's own insertion too. */
let isInserting = false;

/** A browser silently drops what exceeds a field's `maxlength`. */
function warnIfCut({ maxLength, value, selectionStart, selectionEnd }, text) {
    const kept = value.length - (selectionEnd - selectionStart);
    if (maxLength < 0 || kept + text.replaceAll('\r\n', '\n').length <= maxLength) return;
    warn(t('editor.pasteCut'), t('editor.pasteCutDetail', { limit: maxLength }));
}

addEventListener('paste', (event) => {
    const { target, clipboardData } = event;
    if (event.defaultPrevented || !target.matches?.('textarea:read-write')) return;
    const read = readHTML(clipboardData);
    const isCleaned = read?.hasOmissions || read?.hasLists;
    warnIfCut(target, isCleaned ? read.text : clipboardData.getData('text/plain'));
    if (!isCleaned) return;
    event.preventDefault();
    isInserting = true;
    // Unlike a change of the value, this can be undone.
    if (read.text) document.execCommand('insertText', false, read.text);
    isInserting = false;
});

// An on-screen keyboard can insert its clipboard's text without a paste event.
addEventListener('beforeinput', ({ target, inputType, data }) => {
    if (isInserting || inputType !== 'insertText' || !target.matches?.('textarea')) return;
    if (Array.from(data ?? '').length > 1) warnIfCut(target, data);
});
