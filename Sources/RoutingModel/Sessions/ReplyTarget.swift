import Wire

/// Whether one wait was answered within the project's reply target. A wait that resumes can have
/// several results, of which the last counts.
public struct ReplyTargetResult: Hashable, Sendable {
    /// The start of the wait.
    public var since: LogTime
    /// Whether the answer came in time.
    public var isMet: Bool
    /// The agent who answered, or who had the session at the miss; nil in the queue.
    public var agent: AgentID?

    /// A result of these parts.
    public init(since: LogTime, isMet: Bool, agent: AgentID?) {
        self.since = since
        self.isMet = isMet
        self.agent = agent
    }
}

extension ReplyTargetResult: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(since)
        writer.put(isMet)
        writer.put(agent)
    }
    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(since: try reader.take(), isMet: try reader.take(), agent: try reader.take())
    }
}

/// How much of the reply target a wait has used, in milliseconds of the project's `BusinessClock`.
package enum TargetTimer: Hashable, Sendable {
    /// It has run since this reading.
    case running(start: Int64)
    /// It stands, and goes on if the wait resumes.
    case paused(elapsed: Int64)
    /// It ran out, which the entry at this log index recorded.
    case missed(index: Int64)

    package var isMissed: Bool { if case .missed = self { true } else { false } }
}

extension TargetTimer: Coded {
    package func encode(into writer: inout ByteWriter) {
        switch self {
        case .running(let start):
            writer.u8(0)
            writer.put(start)
        case .paused(let elapsed):
            writer.u8(1)
            writer.put(elapsed)
        case .missed(let index):
            writer.u8(2)
            writer.put(index)
        }
    }
    package init(from reader: inout ByteReader) throws(WireError) {
        let start = reader.offset
        let tag = try reader.u8()
        switch tag {
        case 0: self = .running(start: try reader.take())
        case 1: self = .paused(elapsed: try reader.take())
        case 2: self = .missed(index: try reader.take())
        default: throw reader.unknown(tag, at: start)
        }
    }
}

extension Session {
    /// Whether the customer still waits after the reply target ran out.
    public var isOverdue: Bool { overdueIndex != nil }

    /// The log index at which the reply target ran out, while the customer still waits.
    public var overdueIndex: Int64? {
        guard case .missed(let index) = targetTimer, unansweredSince != nil else { return nil }
        return index
    }

    /// Whether managers have it in their list of alerts.
    public var needsManager: Bool { isAlerted && state != .completed || isOverdue }

    /// The reading from which the reply target counts; nil if it does not run. A wait that began
    /// without a target has `.min`, and counts from `BusinessClock.targetFrom`.
    public var targetStart: Int64? {
        guard unansweredSince != nil, !isOutOfReach else { return nil }
        return switch targetTimer {
        case .running(let start): start
        case .paused, nil: .min
        case .missed: nil
        }
    }
}
