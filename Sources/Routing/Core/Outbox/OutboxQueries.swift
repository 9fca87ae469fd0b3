// The sender's view of the outbox. No query reads more messages than its caller rejects.
extension RoutingState {
    /// The projects with a chat whose next message is queued.
    public var outboxProjects: [ProjectID] { Array(outgoing.projects) }

    /// Whether a project has a chat whose next message is queued.
    public func hasQueuedMessages(_ project: ProjectID) -> Bool { outgoing.hasQueued(project) }

    /// How many of a project's messages are queued or being sent, apart from broadcasts.
    public func outboxCount(of project: ProjectID) -> Int { outgoing.count(of: project) }

    /// The first message of a lane that is due, is its chat's next, and is accepted. Retries come
    /// first, then the other messages from the oldest on.
    public func outboxFirst(
        of project: ProjectID, in lane: OutboxLane, at time: LogTime,
        where accepts: (OutboxMessage) -> Bool
    ) -> OutboxMessage? {
        outgoing.first(of: project, in: lane, at: time, where: accepts)
    }

    /// When a project's first retry after `time` is due.
    public func outboxNext(of project: ProjectID, after time: LogTime) -> LogTime? {
        outgoing.next(of: project, after: time)
    }
}
