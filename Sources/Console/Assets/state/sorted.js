// A list of sessions that stays sorted as single sessions change.

/** Compares sort keys, which are arrays of numbers. An unreadable time, NaN, counts as 0. */
function compare(a, b) {
    for (let at = 0; at < a.length; at++) {
        const [one, other] = [a[at] || 0, b[at] || 0];
        if (one !== other) return one < other ? -1 : 1;
    }
    return 0;
}

/** The sessions that `includes` accepts, in ascending order of their unique `keyOf`. */
export class SortedSessions {
    constructor(candidates, includes, keyOf) {
        const entries = candidates.filter(includes).map((each) => [keyOf(each), each])
            .sort((a, b) => compare(a[0], b[0]));
        this.includes = includes;
        this.keyOf = keyOf;
        this.keys = entries.map(([key]) => key);
        this.sessions = entries.map(([, each]) => each);
    }

    /** The number of sessions before a key. */
    countBefore(key) {
        let [low, high] = [0, this.keys.length];
        while (low < high) {
            const middle = (low + high) >>> 1;
            if (compare(this.keys[middle], key) < 0) low = middle + 1;
            else high = middle;
        }
        return low;
    }

    /** The position that a session has, or would have. */
    placeOf(session) {
        return this.countBefore(this.keyOf(session));
    }

    /** The position of a session, or -1. */
    indexOf(session) {
        const at = session ? this.placeOf(session) : -1;
        return session && this.sessions[at]?.id === session.id ? at : -1;
    }

    /** Replaces one version of a session with the next. Either may be missing. */
    replace(before, after) {
        const from = this.indexOf(before);
        if (from >= 0) {
            this.keys.splice(from, 1);
            this.sessions.splice(from, 1);
        }
        if (!after || !this.includes(after)) return;
        const key = this.keyOf(after);
        const to = this.countBefore(key);
        this.keys.splice(to, 0, key);
        this.sessions.splice(to, 0, after);
    }
}
