// Read marks: the time of the last message that the agent has seen in each session.

const KEPT_MARKS = 2000;

/** One account's read marks. They are stored in the browser and shared between its tabs. */
export class ReadMarks {
    #marks = new Map();
    #name = null;

    /** `onChanged` is called when another tab has changed the marks. */
    constructor(onChanged) {
        addEventListener('storage', ({ key }) => {
            if (!key || key !== this.#name) return;
            this.#load();
            onChanged();
        });
    }

    /** Switches to an account's marks. */
    open(agent) {
        if (this.#name === `seen.${agent}`) return;
        this.#name = `seen.${agent}`;
        this.#load();
    }

    /** Drops the marks from memory. The stored ones remain for the next sign-in. */
    clear() {
        this.#name = null;
        this.#marks.clear();
    }

    get(id) {
        return this.#marks.get(id);
    }

    set(id, at) {
        this.#marks.delete(id);
        this.#marks.set(id, at);
        if (this.#marks.size > KEPT_MARKS) this.#marks.delete(this.#marks.keys().next().value);
        try {
            if (this.#name) localStorage.setItem(this.#name, JSON.stringify([...this.#marks]));
        } catch {
            // The storage is full: the marks last until the page is reloaded.
        }
    }

    #load() {
        try {
            this.#marks = new Map(JSON.parse(localStorage.getItem(this.#name)));
        } catch {
            this.#marks = new Map();
        }
    }
}
