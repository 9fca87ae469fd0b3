import Assignment
import Wire

/// A project with what routing keeps for it in memory.
struct ProjectRoom: Equatable, Sendable {
    /// Settings and members.
    var project: Project
    /// The members and pools as the router sees them.
    var team = Team()
    /// Whose turn is next.
    var rotation = Rotation()
    /// Nil unless the mode is `fairShare`.
    var fairShare: FairShare?
    /// Who waits.
    var queue = WaitingQueue()
    /// Answered sessions, by the time since which they rest.
    var resting = OrderedSet<QueuePlace>()
    /// The hours in UTC; nil while they are not resolved.
    var openTimes: OpenTimes?
    /// The time in which the project was open.
    var clock = BusinessClock()
    /// Open sessions whose customers wait for an answer.
    var unanswered = UnansweredSessions()
    /// Customers whom the desk has barred.
    var barred = OrderedSet<TelegramID>()
    /// The agents whose blocks those are. A block without an entry counts as a manager's.
    var blockOwners: [TelegramID: AgentID] = [:]
    /// How long customers have waited for their agents.
    var timers = ProjectTimers()
    /// The long waits, and the answered sessions that still take up capacity.
    var aging = AgingSessions()
    /// When each member was present lately; empty unless the mode is `fairShare`.
    var shifts: [AgentID: Shift] = [:]
    /// Agents who went while they had sessions, below level 7.
    var gone: GoneWatch?
    /// Every session.
    var sessions = OrderedSet<SessionID>()
    /// Open sessions whose customers have waited too long, or that missed the reply target.
    var alerted = OrderedSet<SessionID>()
    /// Every completed session.
    var completed = OrderedSet<SessionID>()
    /// Update ids seen.
    var seen = SeenIntervals(lifetimeMilliseconds: 48 * 3_600_000, capacity: 512)

    /// Whether a session waits in the queue, or with its agent for a free colleague.
    var needsAgents: Bool { !queue.isEmpty || !timers.late.isEmpty }

    /// The sessions that need an agent, in classes for which the same agents are eligible.
    var waitingClasses: [WaitingQueue.Class] {
        timers.late.isEmpty ? queue.classes : queue.classes + timers.late.classes
    }

    /// Rebuilds the team after a change of the settings, members or pools.
    mutating func seat(desks: [AgentDesk], slots: [AgentID: Int]) {
        team.setMembers(project.members, agentIndexes: slots)
        updateRules(desks: desks)
    }

    /// Recomputes all that depends on whether accounts are active: rule reasons and staffed pools.
    mutating func updateRules(desks: [AgentDesk]) {
        team.updateRules(scope: project.settings.scope, seats: project.settings.seats) {
            desks[$0.agentIndex].account.isActive
        }
    }

    /// Whether an agent who may answer now belongs to the project.
    func mayReply(_ agent: AgentID) -> Bool { team.member(agent)?.mayReply ?? false }
}
