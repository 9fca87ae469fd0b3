import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// A project whose agents keep their consoles open, hidden or closed while time passes.
struct Workday {
    var world = World()
    var agents: [AgentID] = []
    var project = ProjectID(0)
    /// Whether each open console is visible.
    private var consoles: [AgentID: Bool] = [:]
    /// The agents who keep touching their consoles.
    private var working: Set<AgentID> = []

    init(
        _ count: Int, level: FeatureLevel = .newest,
        _ change: (inout ProjectSettings) -> Void = { _ in }
    ) {
        world.done(.raiseLevel(to: level))
        agents = (0..<count).map { world.agent(Text("agent\($0)")) }
        for agent in agents { world.limit(agent) }
        project = world.project(agents, change)
        world.show(agents)
        for agent in agents { consoles[agent] = true }
    }

    subscript(_ place: Int) -> AgentID { agents[place] }

    mutating func show(_ place: Int) { setConsole(of: place, true) }
    mutating func work(_ place: Int) { working.insert(agents[place]) }
    mutating func lockScreen(_ place: Int) { setConsole(of: place, false) }
    mutating func goOffline(_ place: Int) { setConsole(of: place, nil) }
    mutating func setAway(_ place: Int, _ isAway: Bool = true) {
        world.done(.setAway(agents[place], isAway))
    }

    private mutating func setConsole(of place: Int, _ isVisible: Bool?) {
        consoles[agents[place]] = isVisible
        guard let isVisible else { return world.hide(agents[place]) }
        world.page(agents[place], isVisible: isVisible)
    }

    mutating func pass(seconds: Int) {
        for start in stride(from: 0, to: seconds, by: 30) {
            world.pass(milliseconds: Int64(min(30, seconds - start)) * 1000)
            for agent in consoles.keys.sorted() {
                world.page(agent, isVisible: consoles[agent]!, isTouched: working.contains(agent))
            }
        }
    }

    @discardableResult mutating func write(_ user: Int64 = 1) -> SessionID {
        world.write(project, user: user)
    }

    /// A new customer whom their agent has answered.
    mutating func answered(_ user: Int64 = 1) -> SessionID {
        let session = write(user)
        reply(session)
        return session
    }

    mutating func reply(_ session: SessionID) {
        world.done(.reply(session, by: world.owner(session)!, text: "hello"))
    }

    mutating func complete(_ session: SessionID) {
        world.done(.complete(session, by: world.owner(session)!, version: world.version(session)))
    }

    mutating func transfer(_ session: SessionID, to place: Int) {
        world.done(
            .transfer(
                session, by: world.owner(session)!, to: agents[place],
                version: world.version(session), remark: "", confirmed: true))
    }

    mutating func setWeights(_ weights: [UInt32]) {
        var members = world.state.project(project)!.members
        for place in members.indices { members[place].weight = weights[place] }
        world.done(.setMembers(project, by: nil, members))
    }

    /// New customers write. Returns how many of them each agent has then.
    mutating func leads(_ count: Int, language: (Int) -> Text = { _ in "en" }) -> [Int] {
        let sessions = newSessions(count, language: language)
        return counts(sessions)
    }

    mutating func newSessions(_ count: Int, language: (Int) -> Text = { _ in "en" }) -> [SessionID]
    {
        (0..<count).map { world.write(project, user: 1000 + world.index, language: language($0)) }
    }

    /// How many of these sessions each agent has.
    func counts(_ sessions: [SessionID]) -> [Int] {
        agents.indices.map { place in sessions.count { owner($0) == place } }
    }

    mutating func claim(_ session: SessionID, by place: Int) -> Outcome {
        world.apply(.claim(session, by: agents[place], version: world.version(session)))
    }

    /// A new customer who comes by a link for a pool of these agents.
    mutating func write(_ user: Int64, pool places: [Int], until: Int64? = nil) -> SessionID {
        let name = Text("pool\(user)")
        let pool = world.pool(
            project, name, MemberRule(agents: places.map { agents[$0] }), until: until)
        let click = world.click(world.link(project, name) { $0.pool = pool })
        return world.write(project, user: user, start: click)
    }

    /// Holds sessions outside these spans, which are in seconds from now.
    mutating func open(_ spans: Range<Int64>..., outside: Hours.Outside = .hold) {
        let hours = Hours(zone: "UTC", week: [.init(day: 1, from: 540, to: 1020)], outside: outside)
        world.change(project) { $0.hours = hours }
        let moment = { [now = world.time] (seconds: Int64) in
            now.adding(milliseconds: seconds * 1000)
        }
        let times = spans.map {
            OpenTimes.Span(from: moment($0.lowerBound), to: moment($0.upperBound))
        }
        world.done(.resolveHours(project, hours, OpenTimes(spans: times, end: moment(1_000_000))))
    }

    /// The position of a session's agent in the team.
    func owner(_ session: SessionID) -> Int? { world.owner(session).flatMap(agents.firstIndex) }
    func isAlerted(_ session: SessionID) -> Bool {
        world.state.alerted(in: project, limit: 100).contains(session)
    }

    /// The limits that have moved a session, in order.
    func moves(_ session: SessionID) -> [HistoryItem.Neglect] {
        world.history(session).compactMap {
            if case .rerouted(_, let why) = $0.what { why } else { nil }
        }
    }

    func records(_ session: SessionID) -> [AssignmentRecord] {
        var recorder = AssignmentRecorder()
        return world.history(session).enumerated().compactMap {
            recorder.take($1, ordinal: Int64($0), of: session, in: project)
        }
    }

    func check() throws {
        world.state.checkInvariants()
        #expect(world.state.overlooked().isEmpty)
        #expect(try world.rebuilt() == world.state)
    }
}
