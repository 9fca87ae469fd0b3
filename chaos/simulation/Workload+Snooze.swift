import Routing
import Wire

/// Snoozes and mentions.
extension Workload {
    /// An agent snoozes or wakes a session, mentions a colleague in it, or reads a mention.
    func snoozeOrMention() throws {
        guard let view, let (session, owner) = owned() else { return }
        let time = view.time
        let (id, version) = (session.id, session.version)
        if cluster.chance.happens(permille: 300) {
            if let mention = view.state.unreadMentions(of: owner).first {
                return try submit(.mentions(.markRead(owner, index: mention.index)))
            }
            return try submit(
                .mentions(.mention(id, by: owner, text: "look", colleagues: [somebody])))
        }
        if session.isReminder, cluster.chance.happens(permille: 500) {
            return try submit(.phone(.opened(id, by: owner)))
        }
        if session.isSnoozed {
            return try submit(.snoozing(.wake(id, by: owner, version: version)))
        }
        let until = time.adding(milliseconds: cluster.chance.pick([300, 2_000, 10_000]))
        try submit(.snoozing(.snooze(id, by: owner, version: version, until: until)))
    }
}
