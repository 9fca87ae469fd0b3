import Wire

/// The time that somebody has stated for an outcome (level 6).
package struct OutcomeDating: Hashable, Sendable {
    package let time: LogTime
    /// The customer's latest session when the time was stated. It can be later than the outcome's
    /// own, and a session leads only to earlier ones.
    package let latestSession: SessionID

    package init(_ time: LogTime, latestSession: SessionID) {
        (self.time, self.latestSession) = (time, latestSession)
    }
}

/// The time and last touch from which an outcome's conversions choose their click.
package struct ConversionBasis: Hashable, Sendable {
    package let time: LogTime
    package let touch: Touch?
}

extension CustomerOutcome {
    /// The limit of `formerBases`. The earliest are kept, because trackers had those first.
    private static let maxFormerBases = 4

    /// The time for attribution, reports and conversions: the stated one, or else `at`.
    public var happenedAt: LogTime { dating?.time ?? at }

    /// Whether it is a refund of an order, and so has no credit but that of the order's sale.
    package var followsSale: Bool { kind == .refund && !transactionID.isEmpty }

    /// Whether it is such a refund, and no sale has given it any credit.
    package var awaitsCredit: Bool { followsSale && credit == OutcomeCredit() }

    package var basis: ConversionBasis {
        ConversionBasis(time: happenedAt, touch: credit.lastTouch)
    }

    /// The touch in its event ID, which a correction must not change.
    package var namingTouch: Touch? { (formerBases.first ?? basis).touch }

    /// Whether it has never been credited to a click.
    package var neverHadTouch: Bool { (formerBases + [basis]).allSatisfy { $0.touch == nil } }

    /// Keeps the basis of the version that this one replaces, if that may have been reported.
    package mutating func rememberBasis(of old: CustomerOutcome) {
        let former = old.basis
        guard former != basis, former.touch != nil || !old.followsSale,
            formerBases.count < Self.maxFormerBases,
            !formerBases.contains(where: { $0.touch?.key == former.touch?.key })
        else { return }
        formerBases.append(former)
    }
}

extension OutcomeLimits {
    /// How far the caller's clock may be ahead. Such a time is taken for the present.
    public static let clockAheadMinutes: Int64 = 5

    /// Whether an outcome can have happened at a time.
    public static func allows(_ time: LogTime, at now: LogTime) -> Bool {
        time.milliseconds >= 0 && time <= now.adding(milliseconds: clockAheadMinutes * 60_000)
    }
}

extension OutcomeDating: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(time)
        writer.put(latestSession)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(try reader.take(), latestSession: try reader.take())
    }
}

extension ConversionBasis: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(time)
        writer.put(touch)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(time: try reader.take(), touch: try reader.take())
    }
}
