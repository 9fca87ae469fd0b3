import Wire

/// Outcomes that no report tells apart, added up.
public struct OutcomeTotal: Hashable, Sendable {
    /// What the outcomes have in common.
    public struct Key: Hashable, Sendable {
        /// The number of their `OutcomeType`.
        public let type: UInt32
        /// The kind of that type.
        public let kind: OutcomeType.Kind
        /// Nil if they add no revenue.
        public let currency: Currency?
        /// The credited agent.
        public let agent: AgentID?
        /// The customer's dedicated agent (level 7).
        public let dedicatedAgent: AgentID?
        /// The link that is credited by first touch.
        public let firstLink: LinkID?
        /// The link that is credited by last touch.
        public let lastLink: LinkID?
    }

    /// What the outcomes have in common.
    public let key: Key
    /// The number of outcomes.
    public private(set) var count: Int64
    /// The sum of their amounts in minor units. That of refunds is positive too.
    public private(set) var units: Int128

    /// The total of one outcome; nil if it is voided. A lead's amount is no revenue.
    public init?(_ outcome: CustomerOutcome) {
        guard !outcome.isVoided else { return nil }
        let (amount, credit) = (outcome.kind == .lead ? nil : outcome.amount, outcome.credit)
        key = Key(
            type: outcome.type, kind: outcome.kind, currency: amount?.currency, agent: credit.agent,
            dedicatedAgent: credit.dedicatedAgent,
            firstLink: credit.firstTouch?.link, lastLink: credit.lastTouch?.link)
        (count, units) = (1, Int128(amount?.units ?? 0))
    }

    /// The sum of two totals with the same key.
    package static func + (a: OutcomeTotal, b: OutcomeTotal) -> OutcomeTotal {
        var sum = a
        (sum.count, sum.units) = (a.count &+ b.count, a.units &+ b.units)
        return sum
    }
}

extension OutcomeTotal: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.varint(UInt64(key.type))
        writer.put(key.kind)
        writer.put(key.currency)
        writer.put(key.agent)
        writer.put(addition: key.dedicatedAgent, default: nil)
        writer.put(key.firstLink)
        writer.put(key.lastLink)
        writer.put(count)
        writer.varint(UInt64(truncatingIfNeeded: units >> 64))
        writer.varint(UInt64(truncatingIfNeeded: units))
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        key = Key(
            type: UInt32(truncatingIfNeeded: try reader.varint()), kind: try reader.takeCase(),
            currency: try reader.take(), agent: try reader.take(),
            dedicatedAgent: try reader.takeAddition(default: nil), firstLink: try reader.take(),
            lastLink: try reader.take())
        count = try reader.take()
        units = Int128(try reader.varint()) << 64 | Int128(try reader.varint())
    }
}

extension Currency {
    /// A currency as it was stored, which this release may not know.
    public init(code: Text, exponent: Int) { (self.code, self.exponent) = (code, exponent) }
}
