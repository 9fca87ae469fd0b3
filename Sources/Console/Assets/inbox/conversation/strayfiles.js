// Refuses files that are dropped or pasted in the inbox where they cannot be attached. The browser
// would ignore them, or open them in place of the console.

import { refuse } from '../../lib/attachable.js';
import { t } from '../../lib/i18n.js';
import { state } from '../../state/store.js';
import { hasFiles, pastedFiles } from '../../lib/richtext/clipboard.js';

const isUnhandled = (event) => !event.defaultPrevented && state.me && state.route.area !== 'admin';

function refuseHere(event) {
    event.preventDefault();
    refuse([t('file.notHere')]);
}

document.addEventListener('dragover', (event) => {
    if (isUnhandled(event) && hasFiles(event)) event.preventDefault();
});
document.addEventListener('drop', (event) => {
    if (isUnhandled(event) && hasFiles(event)) refuseHere(event);
});
document.addEventListener('paste', (event) => {
    if (isUnhandled(event) && pastedFiles(event.clipboardData).length) refuseHere(event);
});
