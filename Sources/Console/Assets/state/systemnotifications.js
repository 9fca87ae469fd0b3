// Notifications that the operating system shows. They go through the service worker if the page has
// one, because only then does a push with the same tag replace them.

import { newKey } from '../lib/api.js';
import { startWorker, workers } from './serviceworker.js';

/** The tag of a session's notifications, which the server also gives its pushes. */
export const sessionTag = (id) => `session-${id}`;

let last = Promise.resolve();

/** Runs steps with the worker's registration in order. A failure costs only a notification. */
function withWorker(step) {
    last = last.then(startWorker).then(step).catch(() => {});
}

function closeMatching(matches) {
    withWorker(async (registration) => {
        for (const note of await registration.getNotifications()) if (matches(note)) note.close();
    });
}

/**
 * Shows a notification that opens `hash`, and returns the function that closes it. With one tag,
 * the notifications of several tabs replace each other.
 */
export function showNotification({ title, body, hash, tag = 'roundhouse' }) {
    const options = { body, tag, icon: '/assets/icons/app192.png', silent: true };
    const close = !workers?.controller && showFromPage(title, options, hash);
    if (close) return close;
    const key = newKey();
    withWorker((registration) => registration.showNotification(title,
        { ...options, badge: '/assets/icons/badge96.png', data: { hash, key } }));
    return () => closeMatching(({ data }) => data?.key === key);
}

/** Returns null on phones, which show notifications only from a service worker. */
function showFromPage(title, options, hash) {
    try {
        const note = new Notification(title, options);
        note.addEventListener('click', () => {
            window.focus();
            if (hash) location.hash = hash;
            note.close();
        });
        return () => note.close();
    } catch {
        return null;
    }
}

/** Closes the worker's notification with a tag, or without one all of them. */
export function closeNotification(tag) {
    if (workers?.controller) closeMatching((note) => !tag || note.tag === tag);
}
