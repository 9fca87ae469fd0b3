// What a screen reader says by itself. The history is no live region, because its rows are also
// added when they are loaded or drawn again.

import { h } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { isErasedSession, isMe, itemsOf, session, talk } from '../../state/store.js';

/** An announcement leaves the page after this many milliseconds. */
const DURATION = 2_000;
/** Only this many of a burst of messages are read. */
const MOST = 5;
const UNSPOKEN = 'time, .when, .spoiler, .note-tools, details > :not(summary)';

/**
 * Returns the function to call after each draw of a session that has just been opened.
 * @param {string} id @param {HTMLElement} log @param {HTMLElement} region
 */
export function openAnnouncer(id, log, region) {
    let isNamed = false;
    /**
     * The newest ordinal that needs no announcement.
     * @type {number | null}
     */
    let known = null;

    /** @param {string | null} text */
    function say(text) {
        const line = region.appendChild(h('p', text));
        setTimeout(() => line.remove(), DURATION);
    }

    region.replaceChildren();
    return () => {
        if (isErasedSession(id)) region.replaceChildren();
        if (!isNamed && session(id)) say(t('talk.opened', session(id).customer));
        isNamed ||= Boolean(session(id));
        if (known === null && (!talk(id).isLoaded || talk(id).isLoading)) return;
        const items = itemsOf(talk(id));
        for (const { ordinal, agent } of items.slice(-MOST)) {
            if (known === null || Number(ordinal) <= known || isMe(agent)) continue;
            const row = log.querySelector(`[data-row="item ${ordinal}"]`);
            const copy = h('div', (row?.querySelector('.bubble') ?? row)?.cloneNode(true));
            for (const part of copy.querySelectorAll(UNSPOKEN)) part.remove();
            if (row) say(copy.textContent);
        }
        known = Math.max(known ?? -1, Number(items.at(-1)?.ordinal ?? -1));
    };
}
