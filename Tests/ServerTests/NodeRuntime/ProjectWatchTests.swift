import Raft
import Testing
import Wire

@testable import Routing
@testable import RoutingModel
@testable import NodeRuntime

/// What pages are told of projects, and whose pages read everything anew.
@Suite struct ProjectWatchTests {
    /// Two agents, and a project with the first of them in its list.
    private struct Desk {
        var state = RoutingState()
        var watch = ProjectWatch()
        var applied = Applied()
        var index: Int64 = 0
        var agents: [AgentID] = []
        var project = ProjectID(0)

        init() {
            _ = done(.raiseLevel(to: .newest))
            agents = ["ana", "wei"].map { (login: Text) in
                AgentID(
                    done(
                        .createAgent(
                            by: nil, login: login, name: login, passwordHash: "x",
                            isAdmin: false)))
            }
            project = ProjectID(
                done(.createProject(by: nil, ProjectSettings(name: "desk", botUsername: ""))))
            _ = done(.setMembers(project, by: nil, [member(0, [.reply])]))
            watch.begin(in: state)
        }

        func member(_ place: Int, _ permissions: Permissions) -> Member {
            Member(agent: agents[place], permissions: permissions)
        }

        /// Commits a command that must be done; gives its id.
        mutating func done(_ command: Command) -> Int64 {
            index += 1
            applied.removeAll()
            let outcome = state.apply(
                command, at: index, time: LogTime(milliseconds: 1_000_000 + index),
                into: &applied)
            guard case .done(let id) = outcome else {
                Issue.record("\(command) was answered by \(outcome)")
                return 0
            }
            return id
        }

        /// Commits a command and looks at what it changed.
        mutating func changes(by command: Command) -> [ProjectWatch.Change] {
            _ = done(command)
            let index = LogIndex(UInt64(index))
            return watch.look(at: applied.events.map { (index, $0) }, in: state)
        }
    }

    @Test func `Who joins a project, leaves it or may do something else there reads anew`() {
        var desk = Desk()
        let (ana, wei) = (desk.agents[0], desk.agents[1])
        let lists: [([Member], Set<AgentID>)] = [
            ([desk.member(0, [.reply]), desk.member(1, [.reply])], [wei]),
            ([desk.member(0, [.reply, .view]), desk.member(1, [.reply])], [ana]),
            ([desk.member(1, [.reply])], [ana]),
        ]
        for (members, affected) in lists {
            let found = desk.changes(by: .setMembers(desk.project, by: nil, members))
            #expect(found.compactMap(\.project) == [desk.project])
            #expect(found.map(\.agents) == [affected])
        }
    }

    @Test func `Other tags are told, and nobody reads anew for them`() {
        var desk = Desk()
        var book = DeskBook()
        book.tags = ["vip"]
        let found = desk.changes(by: .setDeskBook(desk.project, by: nil, book))
        #expect(found.compactMap(\.project) == [desk.project])
        #expect(found.map(\.agents) == [Set<AgentID>()])
        book.welcome = "Hello"
        #expect(desk.changes(by: .setDeskBook(desk.project, by: nil, book)).isEmpty)
    }

    @Test func `Who becomes an administrator reads anew, and presence is no such change`() {
        var desk = Desk()
        #expect(desk.changes(by: .setAway(desk.agents[1], true)).isEmpty)
        var change = AgentChange()
        change.isAdmin = true
        let found = desk.changes(by: .updateAgent(desk.agents[1], by: nil, change))
        #expect(found.map(\.agents) == [Set([desk.agents[1]])])
        #expect(found.compactMap(\.project).isEmpty)
    }

    @Test func `Who comes back is told what changed since, as far as it is remembered`() {
        var desk = Desk()
        let seen = LogIndex(UInt64(desk.index))
        _ = desk.changes(by: .setMembers(desk.project, by: nil, []))
        let latest = LogIndex(UInt64(desk.index))
        #expect(desk.watch.changes(after: seen).map(\.agents) == [Set([desk.agents[0]])])
        #expect(desk.watch.changes(after: latest).isEmpty)
        desk.watch.forget(through: latest)
        #expect(desk.watch.changes(after: seen).isEmpty)
    }
}
