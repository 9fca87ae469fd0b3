// The parts of a history item that both bubbles and event lines show.

import { h } from '../../lib/dom.js';
import { clock, day, full } from '../../lib/format.js';
import { t } from '../../lib/i18n.js';
import { isErasedSession } from '../../state/store.js';
import { fileOf } from './files.js';
import { concealed } from './hiding.js';
import { wordsNow } from './messages.js';
import { originsOf } from './origins.js';

/** The time of writing. Rows stay in their order of arrival, under the day of arrival. */
export function time({ at, writtenAt }) {
    if (!writtenAt) return h('time', { datetime: at, title: full(at) }, clock(at));
    const date = day(writtenAt) === day(at) ? '' : `${day(writtenAt)}, `;
    return h('time', {
        datetime: writtenAt,
        title: t('message.late', { written: full(writtenAt), received: full(at) }),
    }, date, clock(writtenAt));
}

/** Forwarded and quoted content, which a rule hides together with the text. */
export function origins(item, isHidden) {
    const shown = originsOf(item);
    if (!isHidden || !shown.length) return shown;
    return h('details', h('summary', t('message.showOrigin')), shown);
}

/** A text, which is shown on demand if its message is hidden. */
export function words(item, isHidden, revision) {
    const shown = wordsNow(item, revision);
    return isHidden ? concealed(item, shown) : shown;
}

/** An item's file. `row` names its session, and the open session if that is another. */
export function file(item, isHidden, { id, from }) {
    if (!item.file) return null;
    if (isErasedSession(id)) return h('p.kind', t('message.erased'));
    return fileOf(item, from ? { id, from } : id, isHidden);
}
