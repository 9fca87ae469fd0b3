// The order of a list while the pointer is on it. No row moves: a session that leaves the list
// leaves a gap, and one that enters it goes to the end.

/** @typedef {{ id: string }} Row */

export class HeldOrder {
    /**
     * Null stands for a gap.
     * @type {(Row | null)[]}
     */
    sessions = [];
    /** @type {Map<string, number>} */
    #places = new Map();

    /** @param {Row[]} shown The list's sessions as they are now. */
    update(shown) {
        this.sessions = Array(this.#places.size).fill(null);
        for (const each of shown) {
            if (!this.#places.has(each.id)) this.#places.set(each.id, this.#places.size);
            this.sessions[this.placeOf(each)] = each;
        }
    }

    /**
     * The position that a session has, had or would get.
     * @param {Row} session
     */
    placeOf(session) {
        return this.#places.get(session.id) ?? this.#places.size;
    }

    /**
     * The position of a session, or -1.
     * @param {Row | undefined} session
     */
    indexOf(session) {
        return session && this.sessions[this.placeOf(session)] ? this.placeOf(session) : -1;
    }
}
