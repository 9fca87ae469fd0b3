// Who wrote a message in a group, or in Telegram on the team's behalf.

import { h } from '../../lib/dom.js';
import { t, textOr } from '../../lib/i18n.js';
import { queued } from '../../lib/modules.js';
import { alertNotLoaded } from '../../lib/notice.js';
import { manages, session, state } from '../../state/store.js';
import { openWhenLoaded } from '../../state/focus.js';

export const isErasedAuthor = (author) => author?.id === '0';

/** The name of an item's author. */
export function authorName({ author, agent }) {
    if (isErasedAuthor(author)) return t('message.author.erased');
    if (author?.kind === 'anonymousAdministrator') {
        return [t('message.author.anonymous'), author.signature].filter(Boolean).join(' · ');
    }
    return author?.name || agent?.name || t('message.author.unknown');
}

/** The name, and how a message that is not a client's was written. */
export function authorLabel(item) {
    const name = authorName(item);
    if (!item.staff) return name;
    const member = t('message.staff.member', { name });
    return textOr(`message.staff.${item.staff.role}`, member, { name });
}

/** The label above a bubble. For a manager, that of a group's member opens the author's dialog. */
export function authorLine(item) {
    const each = session(state.route.id);
    const label = h('bdi', authorLabel(item));
    const isMember = ['person', 'bot'].includes(item.author?.kind) && Number(item.author.id) > 0;
    if (!isMember || each?.customer.kind !== 'group' || !manages(each.project)) {
        return h('span.sender', label);
    }
    return h('button.sender', {
        type: 'button', 'aria-haspopup': 'dialog', title: t('message.author.open'),
        onclick: () => openWhenLoaded(queued(() => import('./authordialog.js')),
            (loaded) => loaded.openAuthor(each, item.author)).catch(alertNotLoaded),
    }, label);
}
