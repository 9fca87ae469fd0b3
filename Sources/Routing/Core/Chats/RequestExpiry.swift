import Wire

// A request names a person or a group that nobody has approved, so it is not kept for long. A chat
// whose request has expired asks again with its next message.
extension RoutingState {
    /// How long a request is kept, unless the project's session retention is shorter.
    private static let requestMilliseconds: Int64 = 30 * 86_400_000

    /// Sets the deadline of a project's oldest request.
    mutating func scheduleRequestExpiry(of project: ProjectID) {
        guard let slot = roomSlots[project] else { return }
        let retention = rooms[slot].project.settings.sessionRetentionMilliseconds
        let span = min(retention ?? .max, Self.requestMilliseconds)
        let due = oldestRequest(of: project)?.requestedAt.adding(milliseconds: span)
        expiries.set(.chatRequest(project), due)
    }

    /// Removing the request schedules the next one.
    mutating func expireOldestRequest(of project: ProjectID) {
        if let request = oldestRequest(of: project) { remove(connectedChat: request.id) }
    }

    /// After log time was set back, the age of a request from the future is unknown.
    mutating func removeRequestsFromFuture() {
        for chat in chats.all.values.sorted(by: { $0.id < $1.id })
        where chat.status == .requested && chat.requestedAt > now.time {
            remove(connectedChat: chat.id)
        }
    }

    private func oldestRequest(of project: ProjectID) -> ConnectedChat? {
        ChatKind.allCases.compactMap {
            chats.lists[.init(project: project, kind: $0, status: .requested)]?.first
        }.min().flatMap(connectedChat)
    }
}
