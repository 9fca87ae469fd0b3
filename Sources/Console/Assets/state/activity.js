// Whether a person is using the page. The node treats an agent without activity as idle.

/** The shortest time between two reports, in milliseconds. */
const REPORT_EVERY = 3_000;
/** After this many milliseconds, input no longer shows that the agent is there. */
const RECENT = 30_000;
/** Screen readers send only `click`, and dictation only `beforeinput`. */
const INPUT_EVENTS = ['pointerdown', 'pointermove', 'keydown', 'wheel', 'click', 'beforeinput'];

/** The last input and its report. Times are wall-clock milliseconds, so that sleep counts. */
export class Activity {
    #touchedAt = -Infinity;
    #reportedAt = -Infinity;
    #isReported = true;
    /** @type {Set<() => void>} */
    #waiting = new Set();

    /** @param {number} now */
    touch(now) {
        this.#touchedAt = now;
        this.#isReported = false;
        const waiting = [...this.#waiting];
        this.#waiting.clear();
        for (const callback of waiting) callback();
    }

    /** @param {() => void} callback Called once, at the next input. */
    whenTouched(callback) {
        this.#waiting.add(callback);
    }

    /** @param {number} now */
    isRecent(now) {
        return Math.abs(now - this.#touchedAt) < RECENT;
    }

    /**
     * Whether to send a report now. If so, the input counts as reported.
     * @param {number} now
     */
    takeReport(now) {
        // The clock may have been set back.
        const isTooSoon = Math.abs(now - this.#reportedAt) < REPORT_EVERY;
        if (this.#isReported || isTooSoon || !this.isRecent(now)) return false;
        this.#isReported = true;
        this.#reportedAt = now;
        return true;
    }
}

/** This page's activity. */
export const activity = new Activity();

/** Records a person's input from now on. Events that a script makes do not count. */
export function listenForInput() {
    let place = '';
    /** @param {Event} event */
    const note = (event) => {
        if (!event.isTrusted || document.hidden) return;
        if (event instanceof PointerEvent && event.type === 'pointermove') {
            const before = place;
            place = `${event.screenX} ${event.screenY}`;
            // A browser may report a resting pointer when the content under it moves.
            if (place === before) return;
        }
        activity.touch(Date.now());
    };
    for (const type of INPUT_EVENTS) addEventListener(type, note, { capture: true, passive: true });
    document.addEventListener('visibilitychange', note);
}
