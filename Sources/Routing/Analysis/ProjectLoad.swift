import Wire

/// A project's current workload, for monitoring.
public struct ProjectLoad: Sendable {
    /// The project.
    public let project: ProjectID
    /// The username of its bot.
    public let bot: Text
    /// Sessions in the queue.
    public let waitingSessions: Int
    /// Since when the first of them waits.
    public let waitingSince: LogTime?
    /// Open sessions that have an agent.
    public let assignedSessions: Int
    /// Customers who wait for an answer, in the queue or assigned.
    public let unanswered: UnansweredLoad
    /// The assigned sessions that are snoozed.
    public let snoozedSessions: Int
    /// Members who may reply and are online.
    public let agentsOnline: Int
    /// False outside business hours.
    public let isOpen: Bool
    /// Messages that are queued or being sent.
    public let outboxMessages: Int
    /// When the oldest of them was written.
    public let outboxSince: LogTime?
    /// Enabled outgoing webhooks with queued events whose last delivery failed.
    public let failingHooks: Int
    /// The same for conversion destinations.
    public let failingDestinations: Int
    /// Whether `getUpdates` fails.
    public let isPollingFailing: Bool
    /// Open sessions that the bot has.
    public let botSessions: Int
    /// Nil unless the project has a bot program.
    public let program: ProgramStatus?
}

extension RoutingState {
    /// The load of every project, in order of creation. The cost grows with projects and agents,
    /// and not with sessions or messages.
    public func projectLoads(at time: LogTime) -> [ProjectLoad] {
        var online = [Int](repeating: 0, count: rooms.count)
        for desk in desks where desk.isOnline {
            for slot in desk.rooms where rooms[slot].mayReply(desk.account.id) {
                let grace = rooms[slot].project.settings.hiddenGraceMilliseconds
                let absence = desk.absence(at: time, graceMilliseconds: grace)
                if absence.reasons.isEmpty { online[slot] += 1 }
            }
        }
        var snoozed: [ProjectID: Int] = [:]
        for desk in desks where !desk.snoozed.isEmpty {
            for open in desk.openCounts { snoozed[open.project, default: 0] += open.snoozed }
        }
        return zip(rooms, online).filter { room, _ in
            room.project.lifecycle == .active || outgoing.backlog(of: room.project.id) != nil
        }.map { room, online in
            let id = room.project.id
            let outbox = outgoing.backlog(of: id)
            let failing = hooks(of: id).count {
                $0.settings.isEnabled && $0.failures > 0 && waitingCount(for: $0.id) > 0
            }
            return ProjectLoad(
                project: id, bot: room.project.settings.botUsername,
                waitingSessions: room.queue.count, waitingSince: room.queue.waitingSince,
                assignedSessions: room.sessions.count - room.completed.count - room.queue.count,
                unanswered: unanswered(in: id),
                snoozedSessions: snoozed[id] ?? 0,
                agentsOnline: online, isOpen: room.openTimes?.isOpen(at: time) ?? true,
                outboxMessages: outbox?.count ?? 0, outboxSince: outbox?.oldest.at,
                failingHooks: failing,
                failingDestinations: conversionDestinations(of: id).count(where: isFailing),
                isPollingFailing: room.project.intake.pollFailure != nil,
                botSessions: botSessionCount(in: id),
                program: hasProgram(id) ? programStatus(of: id, at: time) : nil)
        }
    }

    /// The number of agents who are online, in any project or none.
    public func agentsOnline(at time: LogTime) -> Int {
        desks.count { $0.isOnline && presence(of: $0.account.id, at: time) == .receiving }
    }
}
