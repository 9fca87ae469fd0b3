// Holds one session's unsent work. A request keeps the holder that it began with, so its result
// reaches neither another session nor the next agent who signs in.

import { applied, BLANK } from './changes.js';

/** @typedef {import('./changes.js').Work} Work */

export class WorkHolder {
    #state = BLANK;
    #announce;

    /**
     * @param {string} id The session.
     * @param {() => void} announce Has the page drawn again.
     */
    constructor(id, announce) {
        this.id = id;
        this.#announce = announce;
    }

    get state() { return this.#state; }

    /**
     * @template {unknown[]} Arguments
     * @param {import('./changes.js').Change<Arguments>} change
     * @param {Arguments} values
     */
    apply(change, ...values) {
        this.applyQuietly(change, ...values);
        this.#announce();
    }

    /**
     * The same for a caller that shows the change itself. Typing must not redraw the history.
     * @template {unknown[]} Arguments
     * @param {import('./changes.js').Change<Arguments>} change
     * @param {Arguments} values
     */
    applyQuietly(change, ...values) {
        this.#state = applied(this.#state, change, ...values);
    }
}
