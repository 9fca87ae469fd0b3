import Assignment
import RoutingModel
import Testing
import Wire

/// The policy by itself, without a state machine. Agents are numbered by their list position.
@Suite struct RouterTests {
    private struct Fixture {
        var team = Team()
        var statuses: [AgentStatus]
        var settings: RoutingSettings
        var rotation = Rotation()
        var request = AssignmentRequest(session: SessionID(1), cause: .new, at: Moment(index: 7))

        init(tags: [[Text]] = [[], [], [], []]) {
            let members = tags.enumerated().map {
                Member(agent: AgentID(Int64($0)), permissions: .reply, tags: $1)
            }
            let project = Project(
                id: ProjectID(1), createdAt: LogTime(milliseconds: 0),
                settings: ProjectSettings(name: "shop", botUsername: "shop_bot"), members: members,
                rosterVersion: 1)
            settings = RoutingSettings(project, level: .newest)
            statuses = members.map { _ in AgentStatus() }
            team.setMembers(
                members, agentIndexes: .init(uniqueKeysWithValues: members.map { ($0.agent, 0) }))
            team.updateRules(scope: .allAgents, seats: nil) { _ in true }
        }

        var router: Router {
            Router(team: team, statuses: statuses, settings: settings, rotation: rotation)
        }

        /// Decides for this many sessions, and keeps each new state of the rotation.
        mutating func assign(_ count: Int = 1) -> [Int64?] {
            (0..<count).map { _ in
                let choice = router.decide(request)
                if let cursor = choice.cursor { rotation.move(cursor) }
                return choice.decision.chosen?.rawValue
            }
        }
    }

    @Test func `Round robin skips an ineligible member and says why`() {
        var fixture = Fixture()
        (fixture.statuses[1].open, fixture.statuses[1].openLimit) = (3, 3)
        #expect(fixture.assign(4) == [0, 2, 3, 0])
        let decision = fixture.router.decide(fixture.request).decision
        #expect(decision.candidates.map(\.reasons) == [[], .atCapacity, [], []])
        #expect(decision.cursorBefore == AgentID(0) && decision.cursorAfter == AgentID(2))
    }

    @Test func `Least loaded takes the fewest open sessions, then the oldest assignment`() {
        var fixture = Fixture()
        (fixture.settings.mode, fixture.settings.balance) = (.onlineFirst, .leastLoaded)
        for (position, (open, index)) in [(2, Int64(1)), (1, 9), (1, 5), (1, 5)].enumerated() {
            fixture.statuses[position].open = open
            fixture.statuses[position].lastAssignment = index
        }
        #expect(fixture.assign() == [2])
        #expect(
            Strategy.leastLoaded.order(of: [0, 1, 2, 3], from: 2, fixture.router) == [2, 3, 1, 0])
    }

    @Test func `A draw depends only on the log index and the session, and reaches everybody`() {
        var fixture = Fixture()
        (fixture.settings.mode, fixture.settings.balance) = (.onlineFirst, .random)
        #expect(Set(fixture.assign(5)).count == 1)
        let chosen = (1...40).flatMap { index in
            fixture.request.moment.index = Int64(index)
            return fixture.assign()
        }
        #expect(Set(chosen) == [0, 1, 2, 3])
    }

    @Test func `Consoles come before phones, and a busy colleague keeps offline agents out`() {
        var fixture = Fixture()
        fixture.settings.assignOffline = .after(milliseconds: 0)
        for position in 0...2 { fixture.statuses[position].absence = .offline }
        fixture.statuses[2].reliesOnPhone = true
        #expect(fixture.assign(2) == [3, 3])
        fixture.statuses[3].absence = .neverSignedIn
        #expect(fixture.assign(2) == [2, 2])
        fixture.statuses[2].hasUnopenedSessions = true
        #expect(fixture.assign() == [nil])
        (fixture.statuses[2].reliesOnPhone, fixture.statuses[2].absence) = (false, .away)
        #expect(fixture.assign(4) == [0, 1, 2, 0])
    }

    @Test func `Each language has its own turns, and a returning customer uses none`() {
        var fixture = Fixture(tags: [[], ["lang:de"], [], ["lang:de-at"]])
        fixture.request.language = "de-ch"
        #expect(fixture.assign(3) == [1, 3, 1])
        fixture.request.lastAgent = AgentID(2)
        #expect(fixture.assign() == [2])
        (fixture.request.language, fixture.request.lastAgent) = ("", nil)
        #expect(fixture.assign(2) == [0, 1])
        fixture.request.language = "de-ch"
        #expect(fixture.assign() == [3])
    }

    @Test(
        arguments: [([0, 2, 3], 0), ([3, 0, 2], 0), ([2, 3], 3), ([7], nil)] as [([Int], Int?)])
    func `The next member keeps their turn when the last agent leaves`(list: [Int], last: Int?) {
        func ids(_ numbers: [Int]) -> [AgentID] { numbers.map { AgentID(Int64($0)) } }
        var rotation = Rotation()
        rotation.lastAgent = AgentID(1)
        #expect(
            rotation.keepTurns(from: ids([0, 1, 2, 3]), to: ids(list)) == [Rotation.projectKey])
        #expect(rotation.lastAgent == last.map { AgentID(Int64($0)) })
    }
}
