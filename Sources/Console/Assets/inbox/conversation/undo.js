// The undo history of formatting. The browser undoes text edits and knows nothing of entities, so
// this history restores the entities of each text and adds the steps that only changed formatting.

/** The number of revisions kept. Beyond it, undone text takes the formatting of its place. */
const LIMIT = 1_000;

/** Starts a history at a formatted text. A direction is -1 for undo and 1 for redo. */
export function openRevisions(first) {
    const revisions = [first];
    let at = 0;
    return {
        current: () => revisions[at],
        add(value) {
            revisions.splice(at + 1, Infinity, value);
            if (revisions.length > LIMIT) revisions.shift();
            at = revisions.length - 1;
        },
        /** Takes one step if it changes only formatting; returns whether it did. */
        stepFormatting(direction) {
            if (revisions[at + direction]?.text !== revisions[at].text) return false;
            at += direction;
            return true;
        },
        /** Moves to the nearest revision with the text; returns whether there is one. */
        seek(direction, text) {
            let next = at + direction;
            while (revisions[next] && revisions[next].text !== text) next += direction;
            if (!revisions[next]) return false;
            at = next;
            return true;
        },
    };
}
