// The menu that names a session's actions in a window too narrow for their buttons.

import { h, icon } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { changed } from '../../state/store.js';
import { restFocus } from './resting.js';

/**
 * @typedef {object} Entry
 * @property {string} name
 * @property {string} icon
 * @property {boolean} [isOff]
 * @property {string} [whyOff] Shown under the name, because a phone has no tooltips.
 * @property {() => unknown} run
 */

const NARROW = matchMedia('(max-width: 760px)');
NARROW.addEventListener('change', changed);

export const needsMenu = () => NARROW.matches;

/** @param {() => Entry[]} entries Asked whenever the menu opens. */
export function moreMenu(entries) {
    const node = h('div.menu.more-actions', {
        id: 'more-actions', popover: true, role: 'group', 'aria-label': t('talk.actions'),
    });
    /** @param {Entry} entry */
    const item = (entry) => h('button.item', {
        type: 'button', disabled: Boolean(entry.isOff),
        onclick: (/** @type {MouseEvent} */ { detail }) => {
            node.hidePopover();
            if (detail) restFocus();
            entry.run();
        },
    }, icon(entry.icon), h('span', entry.name, entry.whyOff && h('span.hint', entry.whyOff)));
    node.addEventListener('beforetoggle', (/** @type {{ newState: string }} */ { newState }) => {
        if (newState === 'open') node.replaceChildren(...entries().map(item));
    });
    return {
        node,
        button: () => h('button.more', { type: 'button', popovertarget: node.id }, t('talk.more')),
        close: () => node.matches(':popover-open') && node.hidePopover(),
    };
}
