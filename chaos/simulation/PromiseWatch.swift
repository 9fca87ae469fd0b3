import Routing
import Wire

/// Checks the promise of a project with untouched settings, as a manager would state it: while an
/// agent is there, a waiting customer is answered or in a manager's list within an hour. And
/// nobody waits in the queue for an agent who has had nothing to do for ten minutes.
struct PromiseWatch {
    private static let hour: Int64 = 3_600_000
    private static let tenMinutes: Int64 = 600_000

    /// The time in which an agent was there, in milliseconds.
    private var clock: Int64 = 0
    private var wasStaffed = false
    private var epoch: UInt64 = 0
    private var time = LogTime(milliseconds: 0)
    /// The reading at which each waiting customer wrote.
    private var waiting: [SessionID: Int64] = [:]

    /// The sessions that have been in a manager's list after waiting a whole hour.
    private var listed: Set<SessionID> = []

    /// Takes the next entry. Returns by how many sessions `listed` has grown.
    mutating func follow(
        _ items: [NewItem], of project: Project, in state: RoutingState, at now: LogTime
    ) throws(Violation) -> Int {
        let standard = ProjectSettings.standard(
            name: project.settings.name, botUsername: project.settings.botUsername)
        guard project.settings == standard else { return 0 }
        // Nobody could answer while the cluster had no leader.
        if wasStaffed, state.epoch == epoch { clock += now.milliseconds - time.milliseconds }
        let present = project.members.map(\.agent).filter {
            state.presence(of: $0, in: project.id, at: now) == .receiving
        }
        (time, epoch, wasStaffed) = (now, state.epoch, !present.isEmpty)
        for new in items {
            let id = new.session
            switch new.item.what {
            case .inbound: waiting[id] = waiting[id] ?? clock
            case .outbound(let reply) where reply.agent != .automatic: waiting[id] = nil
            case .completed, .snoozed: waiting[id] = nil
            default: break
            }
        }
        // An entry does a limited amount of work, and leaves the rest to the next one.
        guard state.nextDeadline.map({ now < $0 }) ?? true else { return 0 }
        let late = waiting.filter { clock - $1 > Self.hour }.keys
        if let id = late.filter({ !state.needsManager($0, in: project.id) }).min() {
            throw Violation("session \(id) has waited an hour, and no manager sees it")
        }
        let added = Set(late).subtracting(listed).count
        listed.formUnion(late)
        guard let queued = state.waiting(in: project.id, limit: 1).first else { return added }
        for agent in present where hasNothingToDo(agent, in: state) {
            guard state.session(queued)?.exclusions.isEmpty == true else { continue }
            throw Violation("session \(queued) waits, although \(agent) has nothing to do")
        }
        return added
    }

    private func hasNothingToDo(_ agent: AgentID, in state: RoutingState) -> Bool {
        let sessions = state.activeSessions(of: agent).compactMap(state.session)
        return !sessions.isEmpty
            && sessions.allSatisfy { session in
                let last = [session.last?.at, session.assignedAt, session.restsFrom].compactMap {
                    $0
                }
                return session.isAnswered && !session.awaitsPerson
                    && last.allSatisfy { $0.adding(milliseconds: Self.tenMinutes) <= time }
            }
    }
}
