import Routing
import Wire

/// Edits and deletions of notes.
extension Workload {
    /// Reads a note from some node's disk, which may be behind. Then its author edits it while a
    /// colleague or the author deletes it, or only one of the two happens.
    func changeNote(in session: SessionID) throws {
        guard let view, let count = view.state.session(session)?.historyCount else { return }
        simulated?.members[view.node]?.disk.flush()
        simulated?.members[view.node]?.disk.settle()
        let disk = cluster.rows(of: view.node)
        for ordinal in (0..<count).reversed() {
            guard let item = try disk.history(of: session, at: ordinal),
                let note = NoteReference(item, at: ordinal, in: session, readAt: disk.writtenIndex)
            else { continue }
            let deleter = cluster.chance.pick([note.author, somebody])
            let edit = Command.changeNote(note, by: note.author, to: "corrected")
            let deletion = Command.changeNote(note, by: deleter, to: nil)
            for command in cluster.chance.pick([[edit], [deletion], [deletion, edit]]) {
                try submit(command) { [cluster] answer in
                    cluster.note { "changing a note of session \(session): \(answer)" }
                }
            }
            return
        }
    }
}
