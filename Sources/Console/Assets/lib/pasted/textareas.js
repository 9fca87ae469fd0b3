// Pasting into a <textarea>, such as a note, a canned reply or a broadcast. The clipboard's plain
// text can have tracked deletions and lack list numbers. In that case its HTML is pasted as text.

import { readHTML } from './html.js';

addEventListener('paste', (event) => {
    const { target, clipboardData } = event;
    if (event.defaultPrevented || !target.matches?.('textarea:read-write')) return;
    const read = readHTML(clipboardData);
    if (!read?.hasOmissions && !read?.hasLists) return;
    event.preventDefault();
    // Unlike a change of the value, this can be undone.
    if (read.text) document.execCommand('insertText', false, read.text);
});
