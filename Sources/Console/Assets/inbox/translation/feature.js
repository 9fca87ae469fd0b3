// Loads the code of translation, only for the projects that use it or have used it.

import { queued } from '../../lib/modules.js';
import { alertNotLoaded } from '../../lib/notice.js';
import { changed } from '../../state/store.js';

let loading = null;

/** The exports of translation.js, or null until they are loaded. */
export let translation = null;

/** Resolves once the code is loaded, or has failed to load. */
export function loadTranslation() {
    loading ??= queued(() => import('./translation.js')).then((loaded) => {
        translation = loaded;
        changed();
    }, alertNotLoaded);
    return loading;
}
