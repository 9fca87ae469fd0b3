// The editor's undo history. The browser's own knows nothing of entities or of scripted edits.

/** The number of revisions kept. */
const LIMIT = 1_000;

/** Starts a history at a formatted text. */
export function openRevisions(first) {
    /** Each is { value, before, after, kind }, with the selections around the change. */
    const revisions = [{ value: first }];
    let at = 0;
    let canJoin = false;
    return {
        current: () => revisions[at].value,
        /** Adds a revision. Changes of one `kind` that continue each other are one step. */
        add(revision) {
            const last = revisions[at];
            if (canJoin && revision.kind && revision.kind === last.kind
                && String(revision.before) === String(last.after)) {
                revisions[at] = { ...revision, before: last.before };
                return;
            }
            revisions.splice(at + 1, Infinity, revision);
            if (revisions.length > LIMIT) revisions.shift();
            at = revisions.length - 1;
            canJoin = true;
        },
        /** Undoes (-1) or redoes (1) a step. Returns the selection, or null if there is no step. */
        step(direction) {
            if (!revisions[at + direction]) return null;
            at += direction;
            canJoin = false;
            return direction < 0 ? revisions[at + 1].before : revisions[at].after;
        },
    };
}
