import Wire

/// A conversion that waits to be sent. It holds references and no customer data: the leader reads
/// the click, the outcome and the profile for each attempt, so an erasure or a correction applies.
public struct Conversion: Hashable, Sendable {
    /// What happened.
    public struct Subject: Hashable, Sendable {
        /// The rule's trigger.
        public let trigger: ConversionRule.Trigger
        /// The session in which it happened.
        public let session: SessionID
        /// The link that is credited; nil if none is.
        public let touch: Touch?
        /// The session's outcome, if that is the trigger.
        public let outcome: OutcomeID?

        /// A subject of these parts.
        public init(
            trigger: ConversionRule.Trigger, session: SessionID, touch: Touch?, outcome: OutcomeID?
        ) {
            (self.trigger, self.session, self.touch) = (trigger, session, touch)
            self.outcome = outcome
        }

        /// The ID by which the platform recognises a repetition. It depends only on what happened.
        /// `CustomerOutcome.transactionEventID` takes precedence.
        public var eventID: String { eventID(for: touch?.key) }

        /// The event ID if the conversion is reported for another click than that of `touch`.
        public func eventID(for click: ClickKey?) -> String {
            Self.eventID(click, outcome.map { "\($0)" } ?? trigger.kind.word)
        }

        /// The event ID of a click and an outcome's ID or a trigger's name.
        public static func eventID(_ click: ClickKey?, _ event: String) -> String {
            "\(click.map { "\(String($0.epoch, radix: 16))-\($0.sequence)" } ?? "0")-\(event)"
        }
    }

    /// The type of a conversion in a `DeliveryHistory`, which stores these numbers.
    public enum Kind: UInt8, Sendable, CaseIterable {
        /// A manager's test.
        case test = 0
        /// `ConversionRule.Trigger.started`.
        case started = 1
        /// `ConversionRule.Trigger.reachedPerson`.
        case reachedPerson = 2
        /// `ConversionRule.Trigger.outcome`.
        case outcome = 3

        /// The API's name of the case.
        public var word: String {
            switch self {
            case .test: "test"
            case .started: "started"
            case .reachedPerson: "reachedPerson"
            case .outcome: "outcome"
            }
        }
    }

    /// The lane of tests, which also runs while the destination is disabled.
    public static let testLane: Int64 = 0

    /// Identifies it within its destination, like `HookDelivery.sequence`.
    public let sequence: Int64
    /// When it was queued.
    public let at: LogTime
    /// Nil for a test.
    public let subject: Subject?
    /// Its backoff, which holds while the destination has `edition`.
    var retry = RetryState()
    var edition: UInt32 = 0
    /// Level 5: the click that names its lane, in place of the subject's.
    var laneClick: ClickKey?
    /// Level 5: `reachedPerson` can be reported for an earlier click from this time on.
    var clicksSince: LogTime?
    /// Level 5: whether it follows a correction or is resent.
    public internal(set) var isRepeat = false
    /// Level 5: the time of a resent event, or the time at which an outcome got its amount.
    public internal(set) var datedAt: LogTime?

    /// The index of the log entry that queued it.
    public var logIndex: UInt64 { UInt64(clamping: sequence / HookDelivery.perEntry) }

    /// Its type.
    public var kind: Kind { subject?.trigger.kind ?? .test }

    /// The conversions of one click share a lane and are sent in order, because trackers keep the
    /// latest status. A customer's postbacks all use the lane of their first click, because any of
    /// them can be reported for an earlier click. A failing conversion delays only its own lane.
    public var lane: Int64 {
        guard let subject else { return Self.testLane }
        let click = (laneClick ?? subject.touch?.key).map { $0.epoch &+ $0.sequence } ?? 0
        return Int64(truncatingIfNeeded: click << 1 | 1)
    }

    /// The ID by which the platform recognises a repetition.
    public var eventID: String { subject?.eventID ?? "test-\(sequence)" }
}

extension ConversionRule.Trigger {
    /// The trigger without its outcome type.
    public var kind: Conversion.Kind {
        switch self {
        case .started: .started
        case .reachedPerson: .reachedPerson
        case .outcome: .outcome
        }
    }
}

extension Conversion.Subject: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(trigger)
        writer.put(session)
        writer.put(touch)
        writer.put(outcome)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            trigger: try reader.take(), session: try reader.take(), touch: try reader.take(),
            outcome: try reader.take())
    }
}

extension Conversion {
    private static let extras = ExtraFields<Conversion>([
        .init(1, \.retry.failures, default: 0), .init(2, \.retry.notBefore),
        .init(3, \.edition, default: 0), .init(4, \.laneClick), .init(5, \.clicksSince),
        .init(6, \.isRepeat, default: false), .init(7, \.datedAt),
    ])

    func encoded() -> [UInt8] {
        var writer = ByteWriter()
        writer.put(at)
        writer.put(subject)
        Self.extras.encode(self, into: &writer)
        return writer.bytes
    }

    init(sequence: Int64, value: [UInt8]) throws(WireError) {
        var reader = ByteReader(value)
        self.init(sequence: sequence, at: try reader.take(), subject: try reader.take())
        try Self.extras.decode(into: &self, from: &reader)
        try reader.expectEnd()
    }
}

/// The conversions that wait for one destination.
struct ConversionQueue: Equatable, Sendable {
    private(set) var all: [Int64: Conversion] = [:]
    /// The sequence numbers of each lane, ascending.
    private(set) var lanes: [Int64: [Int64]] = [:]

    /// Adds a conversion, or replaces the one with its number.
    mutating func put(_ conversion: Conversion) {
        guard all.updateValue(conversion, forKey: conversion.sequence) == nil else { return }
        let place = lanes[conversion.lane]?.lastIndex { $0 < conversion.sequence } ?? -1
        lanes[conversion.lane, default: []].insert(conversion.sequence, at: place + 1)
    }

    mutating func remove(_ conversion: Conversion) {
        all[conversion.sequence] = nil
        lanes[conversion.lane]?.removeAll { $0 == conversion.sequence }
        if lanes[conversion.lane]?.isEmpty == true { lanes[conversion.lane] = nil }
    }
}
