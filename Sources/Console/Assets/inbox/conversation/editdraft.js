// Keeps the text of an edit dialog as a draft, in case the sign-in or the page ends first.

import { h } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { setRevision } from '../../state/composer/changes.js';
import { workOn } from '../../state/store.js';

/**
 * @param {string} session
 * @param {string} path The API path of the message or note.
 * @param {string} base Its present text. The draft for an earlier one is not offered.
 */
export function editDraft(session, path, base = '') {
    const work = workOn(session);
    const { revision } = work.state;
    const restored = revision?.path === path && revision.base === base ? revision.words : null;
    return {
        restored,
        hint: restored && h('p.hint', t('message.edit.restored')),
        /** @param {import('../../state/composer/changes.js').FormattedText} words */
        keep: (words) => work.applyQuietly(setRevision, { path, base, words }),
        /** The end of a sign-in stores the drafts before it closes the dialogs. */
        drop() {
            if (work.state.revision?.path === path) work.apply(setRevision, null);
        },
    };
}
