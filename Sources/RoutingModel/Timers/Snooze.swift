import Wire

/// A period in which an assigned session takes up none of its owner's capacity and no timer runs.
public struct Snooze: Hashable, Sendable {
    /// What ended a snooze while the session stayed with its owner.
    public enum Waker: Hashable, Sendable {
        /// The chosen time came.
        case time
        /// The customer wrote or edited a message.
        case customer
        /// The owner or a manager woke the session early.
        case agent(AgentID)
        /// The answer did not arrive or was deleted, so the customer waits again.
        case lostAnswer
    }

    /// The longest snooze, in days.
    public static let maxDays: Int64 = 366

    /// When it began.
    public var since: LogTime
    /// When the session wakes at the latest.
    public var until: LogTime

    package init(since: LogTime, until: LogTime) { (self.since, self.until) = (since, until) }

    /// The same duration from `time` on, if the snooze began later than that.
    package func restarted(at time: LogTime) -> Snooze {
        guard since > time else { return self }
        let duration = until.milliseconds - since.milliseconds
        return Snooze(since: time, until: time.adding(milliseconds: duration))
    }
}

extension Snooze: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(since)
        writer.put(until)
    }
    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(since: try reader.take(), until: try reader.take())
    }
}

extension Snooze.Waker: Coded {
    private enum Tag: UInt8 { case time, customer, agent, lostAnswer }

    package func encode(into writer: inout ByteWriter) {
        switch self {
        case .time: writer.put(Tag.time)
        case .customer: writer.put(Tag.customer)
        case .lostAnswer: writer.put(Tag.lostAnswer)
        case .agent(let id):
            writer.put(Tag.agent)
            writer.put(id)
        }
    }
    package init(from reader: inout ByteReader) throws(WireError) {
        let tag: Tag = try reader.takeCase()
        switch tag {
        case .time: self = .time
        case .customer: self = .customer
        case .lostAnswer: self = .lostAnswer
        case .agent: self = .agent(try reader.take())
        }
    }
}

extension Session {
    /// Whether the session is snoozed. Only an assigned session can be.
    public var isSnoozed: Bool { snooze != nil }
}
