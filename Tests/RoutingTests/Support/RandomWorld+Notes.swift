import Wire

@testable import Routing
@testable import RoutingModel

extension World {
    /// A session's newest note, as a node would read it now.
    func lastNote(in session: SessionID) -> NoteReference? {
        history(session).enumerated().compactMap {
            NoteReference($1, at: Int64($0), in: session, readAt: index)
        }.last
    }
}

extension RandomWorld {
    /// Sometimes, the author edits or deletes a session's newest note.
    func changeOfNote(in session: SessionID) -> Command? {
        guard world.state.level >= .sixth, world.index % 3 > 0,
            let note = world.lastNote(in: session)
        else { return nil }
        return .changeNote(note, by: note.author, to: world.index % 3 == 1 ? "look again" : nil)
    }
}

extension Samples {
    static var noteChanges: [Command] {
        let item = HistoryItem(
            index: 41, at: LogTime(milliseconds: 5),
            what: .remarked(by: AgentID(2), text: "old", mentions: [AgentID(3)]))
        let note = NoteReference(item, at: 2, in: SessionID(40), readAt: 42)!
        return [
            .changeNote(note, by: AgentID(2), to: "hi"), .changeNote(note, by: AgentID(3), to: nil),
        ]
    }
}
