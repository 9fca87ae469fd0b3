import Wire

/// An event that needs an agent's attention, even while their console is closed.
public enum Notice: UInt8, Hashable, Sendable, CaseIterable {
    /// The router or a colleague gave the agent a session.
    case assigned = 0
    /// The customer wrote in one of the agent's sessions.
    case message = 1
    /// A team note mentions the agent.
    case mention = 2
    /// A session that the agent manages missed its reply target, or its customer waits too long.
    case overdue = 3
    /// The agent asked for a test.
    case test = 4
    /// The customer edited a message in a session that the agent has or completed.
    case edited = 5
    /// A snooze ended, and neither the agent nor the customer ended it.
    case woke = 6
    /// A session that the agent manages got a poor rating.
    case ratedPoor = 7
    /// The agent's availability on their phone reached its end.
    case phoneExpired = 8
    /// It ended because the agent did not open sessions in time.
    case phoneMissed = 9
    /// It ended because none of the agent's projects allows it any more.
    case phoneDisallowed = 10
    /// It was stopped, or the agent was set away.
    case phoneStopped = 11
    /// A reply of the agent, or one in their session, failed or may not have arrived.
    case undelivered = 12
    /// A session will move to a colleague unless the agent returns.
    case reassignSoon = 13

    /// The lowest feature level that has this kind.
    package var level: FeatureLevel {
        self == .reassignSoon ? .seventh : rawValue <= Self.test.rawValue ? .fourth : .fifth
    }

    /// Whether it reports the end of the availability on a phone.
    public var isPhoneEnd: Bool {
        switch self {
        case .phoneExpired, .phoneMissed, .phoneDisallowed, .phoneStopped: true
        case .assigned, .message, .mention, .overdue, .test, .edited, .woke, .ratedPoor,
            .undelivered, .reassignSoon:
            false
        }
    }
}
