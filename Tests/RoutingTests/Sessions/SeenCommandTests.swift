import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// Actions that must not bury a message that the agent has not seen.
@Suite struct SeenCommandTests {
    enum Action: CaseIterable { case complete, returnToBot, snooze }

    /// One session of Ana's, in a project that has a bot.
    private struct Team {
        var world = World.newest
        let ana: AgentID
        let project: ProjectID
        let session: SessionID

        init() {
            ana = world.agent("ana")
            project = world.project([ana])
            world.show(ana)
            session = world.write(project, user: 1)
            world.change(project) { $0.botProgram.enabled = true }
        }

        mutating func take(_ action: Action, seen: Int64) -> Outcome {
            let version = world.version(session)
            let until = world.time.adding(milliseconds: 600_000)
            let command: SeenCommand =
                switch action {
                case .complete: .complete(session, by: ana, version: version, seen: seen)
                case .returnToBot: .returnToBot(session, by: ana, version: version, seen: seen)
                case .snooze: .snooze(session, by: ana, version: version, seen: seen, until: until)
                }
            return world.apply(.ifSeen(command))
        }

        /// The customer writes or edits a message.
        mutating func receive(isEdit: Bool) {
            let message = world.message(1, "one more thing")
            world.updateID += 1
            let update = InboundUpdate(
                project: project, updateID: world.updateID,
                content: isEdit ? .edit(message) : .message(message))
            world.done(.bot(.receive(update, asks: nil)))
        }
    }

    @Test(arguments: Action.allCases, [false, true])
    func `An unseen message or edit refuses the action, also behind a reply`(
        action: Action, isEdit: Bool
    ) throws {
        var team = Team()
        let seen = team.world.index
        team.receive(isEdit: isEdit)
        let written = team.world.index
        team.world.done(.reply(team.session, by: team.ana, text: "Goodbye"))
        team.world.state = try team.world.rebuilt()
        #expect(team.take(action, seen: seen) == .refused(.customerWrote))
        #expect(team.world.state.activeSessions(of: team.ana) == [team.session])
        #expect(team.take(action, seen: written).isDone)
        #expect(team.world.state.activeSessions(of: team.ana).isEmpty)
    }

    @Test func `The agent's own reply and note refuse nothing`() {
        var team = Team()
        let seen = team.world.index
        team.world.done(.reply(team.session, by: team.ana, text: "Goodbye"))
        team.world.done(.addRemark(team.session, by: team.ana, text: "Solved"))
        #expect(team.take(.complete, seen: seen).isDone)
    }

    @Test func `Level 4 keeps no index and refuses the condition`() {
        var world = World()
        world.done(.raiseLevel(to: .fourth))
        let ana = world.agent("ana")
        let project = world.project([ana])
        world.show(ana)
        let id = world.write(project, user: 1)
        #expect(world.state.session(id)?.writtenIndex == 0)
        let command = SeenCommand.complete(id, by: ana, version: world.version(id), seen: 0)
        #expect(world.apply(.ifSeen(command)) == .refused(.needsLevel(.fifth)))
    }
}
