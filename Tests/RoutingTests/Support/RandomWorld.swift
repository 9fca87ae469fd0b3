import Raft
import Replica
import Testing
import Wire

@testable import Routing
@testable import RoutingModel
@testable import Simulation

/// A `World` on which the simulator's workload acts, with up to three projects and any settings.
final class RandomWorld: WorkloadHost {
    var world = World()
    var chance: Simulation.Generator
    /// Which features are used, and how often.
    var faults = Faults()
    /// Whether projects, links and agents are also archived, restored and deleted.
    var archives = false
    /// Every command with its time, for a replay on another state.
    private(set) var log: [(LogTime, Command)] = []
    private(set) var projects: [ProjectID] = []
    private(set) lazy var workload = Workload(self)
    var agents: [AgentID] { workload.agents }
    private var observer: ((World, Command) -> Void)?

    /// A world with an even seed is at the newest level, and the others are at the one before.
    init(seed: UInt64, hasBots: Bool = false) throws {
        chance = Simulation.Generator(seed: seed)
        faults.seldom = 40
        faults.program = hasBots ? 250 : 0
        faults.broadcasts = seed % 10 == 8 ? 250 : 0
        faults.conversions = seed % 10 == 2 ? 100 : 0
        faults.push = seed % 10 == 6 ? 150 : 0
        commit(.raiseLevel(to: seed.isMultiple(of: 2) ? .newest : .oldestServed))
        while workload.link == nil { try workload.act() }
        projects = [workload.project!]
        for _ in 0..<chance.number(0...2) {
            commit(.createProject(by: nil, ProjectSettings(name: "desk", botUsername: "")))
            projects.append(ProjectID(world.index))
        }
        for project in projects { try workload.arrange(project) }
        let leases = agents.map {
            Lease(connection: UInt64($0.rawValue), agent: $0, isVisible: true)
        }
        commit(.renewLeases(node: 1, incarnation: 5, leases))
    }

    @discardableResult
    func commit(_ command: Command) -> Outcome {
        log.append((world.time, command))
        let outcome = world.apply(command)
        observer?(world, command)
        return outcome
    }

    /// Somebody acts after a random pause. `after` sees the world after each command.
    func step(after: (World, Command) -> Void = { _, _ in }) throws {
        switch chance.number(1...60) {
        case 1: world.time = world.time.adding(milliseconds: chance.number(1...100_000))
        case 2...19: world.time = world.time.adding(milliseconds: chance.number(1...4000))
        case 20...27: world.time = max(world.time, world.state.nextDeadline ?? world.time)
        default: break
        }
        try withoutActuallyEscaping(after) { after in
            observer = after
            defer { observer = nil }
            try act(in: chance.pick(projects))
            // A leader would go on at once.
            for _ in 0..<40 {
                guard let due = world.state.nextDeadline, due <= world.time else { return }
                commit(.advance)
            }
            Issue.record("A deadline stays due at \(world.index)")
        }
    }

    private func act(in project: ProjectID) throws {
        switch chance.number(1...60) {
        case 1: commit(.beginEpoch(world.state.epoch + 1))
        case 2...25: try workload.actDisorderly(in: project, archives: archives)
        default: try workload.act(in: project)
        }
    }

    /// Lets the first project serve Business accounts and groups, and waits for some clients.
    func serveConnectedChats() throws {
        faults.chats = 400
        var members = world.state.project(projects[0])!.members.filter { $0.agent != agents[0] }
        members.append(Member(agent: agents[0], permissions: .all))
        commit(.setMembers(projects[0], by: nil, members))
        for _ in 0..<200 where connectedCustomers.count < 4 { try workload.actInChats(projects[0]) }
    }

    var connectedCustomers: [TelegramID] { workload.chatCustomers(of: projects[0], world.state) }

    // MARK: WorkloadHost

    let ids = [NodeID(1)]
    let telegram = TelegramChats()
    let clientChats = ClientChats()
    var now: Int64 { world.time.milliseconds * 1000 }

    func randomView() -> NodeView? {
        NodeView(
            node: ids[0], state: world.state, time: world.time, index: world.index, isSender: true)
    }

    func rows(of node: NodeID) -> any StoredRows { world }

    func submit(
        _ command: Command, at node: NodeID, patience: Int64,
        completion: @escaping (Answer) -> Void
    ) -> Bool {
        let outcome = commit(command)
        completion(.applied(index: LogIndex(UInt64(world.index)), outcome))
        return true
    }

    func note(_ line: () -> String) {}
}

extension World: StoredRows {
    var writtenIndex: Int64 { index }

    func row(_ table: RowTable, _ major: Int64, _ minor: Int64) -> [UInt8]? {
        rows[RowKey(table: table.rawValue, major: major, minor: minor)]
    }

    func evicted(_ ids: [SessionID]) -> [EvictedSession] {
        ids.filter(state.isEvicted).map(evicted)
    }
}
