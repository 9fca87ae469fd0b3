import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// Edits and deletions of notes.
@Suite struct NoteChangeTests {
    /// Ana has written a note in her session. A team note mentions the manager.
    private struct Team {
        var world = World()
        let ana, wei, manager: AgentID
        let project: ProjectID
        let session: SessionID

        init(isPrivate: Bool = false, level: FeatureLevel = .newest) {
            world.done(.raiseLevel(to: level))
            (ana, wei) = (world.agent("ana"), world.agent("wei"))
            manager = world.agent("manager", isAdmin: true)
            project = world.project([ana, wei])
            world.show(ana)
            session = world.write(project, user: 1)
            world.done(
                isPrivate
                    ? .addNote(session, by: ana, text: "zebra")
                    : .mentions(.mention(session, by: ana, text: "zebra", colleagues: [manager])))
        }

        var note: NoteReference { world.lastNote(in: session)! }

        mutating func change(by agent: AgentID, to text: Text?) -> Outcome {
            world.apply(.changeNote(note, by: agent, to: text))
        }

        func tables(with text: Text) -> [UInt8] {
            world.rows.filter { $0.value.firstRange(of: text.utf8) != nil }.map(\.key.table)
        }
    }

    @Test(arguments: [true, false])
    func `No row keeps the text before an edit or a deletion`(isPrivate: Bool) throws {
        var team = Team(isPrivate: isPrivate)
        let (done, count) = (
            Outcome.done(id: team.note.index), team.world.history(team.session).count
        )
        #expect(team.change(by: team.ana, to: "giraffe") == done)
        #expect(team.tables(with: "zebra").isEmpty)
        #expect(team.tables(with: "giraffe") == [(isPrivate ? RowTable.note : .history).rawValue])
        #expect(team.change(by: team.ana, to: nil) == done)
        #expect(team.tables(with: "giraffe").isEmpty && team.note.isDeleted)
        #expect(team.world.history(team.session).count == count)
        #expect(team.change(by: team.ana, to: "again") == .refused(.wrongState))
        #expect(try team.world.rebuilt() == team.world.state)
    }

    @Test func `A manager can only delete, and only a team note`() {
        var hidden = Team(isPrivate: true)
        #expect(hidden.change(by: hidden.manager, to: nil) == .refused(.forbidden))
        var team = Team()
        #expect(team.change(by: team.manager, to: "mine") == .refused(.forbidden))
        #expect(team.change(by: team.wei, to: nil) == .refused(.notFound))
        _ = team.change(by: team.manager, to: nil)
        let change = NoteChange(
            by: team.manager, index: team.world.index, at: team.world.time, isDeletion: true)
        let deleted = HistoryItem.What.remarked(by: team.ana, text: "", change: change)
        #expect(team.world.history(team.session).last?.what == deleted)
        team.world.done(.addRemark(team.session, by: team.manager, text: "later"))
        #expect(team.change(by: team.ana, to: nil) == .refused(.forbidden))
    }

    @Test func `A mention survives an edit and goes with a deletion`() {
        var team = Team()
        _ = team.change(by: team.ana, to: "giraffe")
        #expect(team.world.state.unreadMentions(of: team.manager).count == 1)
        _ = team.change(by: team.ana, to: nil)
        #expect(team.world.state.unreadMentions(of: team.manager).isEmpty)
    }

    @Test func `A late edit brings back neither a deleted note nor an erased one`() {
        for erases in [false, true] {
            var team = Team()
            let late = Command.changeNote(team.note, by: team.ana, to: "giraffe")
            team.world.done(
                erases
                    ? .erasure(.eraseCustomer(TelegramID(1), of: team.project, by: team.manager))
                    : .changeNote(team.note, by: team.manager, to: nil))
            team.world.apply(late)
            #expect(team.tables(with: "giraffe").isEmpty)
        }
    }

    @Test func `An edit needs a text and level 6`() {
        var team = Team()
        #expect(team.change(by: team.ana, to: " ") == .refused(.invalid("text")))
        var old = Team(level: .fifth)
        #expect(old.change(by: old.ana, to: "giraffe") == .refused(.needsLevel(.sixth)))
    }
}
