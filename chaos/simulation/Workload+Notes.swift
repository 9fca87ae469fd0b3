import Routing
import Wire

/// Edits and deletions of notes.
extension Workload {
    /// Reads a note from some node's disk, which may be behind. Then its author edits it while a
    /// colleague or the author deletes it, or only one of the two happens.
    func changeNote(in session: SessionID) throws {
        guard let view, view.state.level >= .sixth, let member = cluster.members[view.node],
            let count = view.state.session(session)?.historyCount
        else { return }
        member.disk.flush()
        member.disk.settle()
        let readAt = Int64(member.disk.mark.index.rawValue)
        for ordinal in (0..<count).reversed() {
            let key = SimulatedDisk.RowKey(
                table: RowTable.history.rawValue, major: session.rawValue, minor: ordinal)
            guard let row = member.disk.rows[key],
                let note = NoteReference(
                    try HistoryItem(value: row), at: ordinal, in: session, readAt: readAt)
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
