import Wire

/// Identifies a customer's outcome.
public struct OutcomeID: Identifier {
    /// The log index that recorded it.
    public let rawValue: Int64
    /// The outcome with this number.
    @inlinable public init(_ rawValue: Int64) { self.rawValue = rawValue }
}

extension OutcomeID: Coded {}

/// Whom reports credit with an outcome, as of the time when it happened. An order's refund has the
/// credit of its sale.
public struct OutcomeCredit: Hashable, Sendable {
    /// The customer's first link, if it was clicked within the attribution window.
    public var firstTouch: Touch?
    /// The same for their last link.
    public var lastTouch: Touch?
    /// The agent who served the customer.
    public var agent: AgentID?
    /// The customer's dedicated agent (level 7).
    public var dedicatedAgent: AgentID?
    /// The last broadcast that the customer got within the window.
    public var broadcast: BroadcastID?

    /// No credit.
    public init() {}
}

extension OutcomeCredit: Coded {
    private static let extras = ExtraFields<OutcomeCredit>([
        .init(1, \.firstTouch), .init(2, \.lastTouch), .init(3, \.agent), .init(4, \.broadcast),
        .init(5, \.dedicatedAgent),
    ])

    package func encode(into writer: inout ByteWriter) { Self.extras.encode(self, into: &writer) }

    package init(from reader: inout ByteReader) throws(WireError) {
        try Self.extras.decode(into: &self, from: &reader)
    }
}

/// A lead, sale or refund of a customer. It is stored in the row of one of their sessions.
public struct CustomerOutcome: Hashable, Sendable {
    /// Who recorded it.
    public enum Source: UInt8, Hashable, Sendable, CaseIterable {
        /// An agent, in a session.
        case agent = 0
        /// A caller of the API, by Telegram ID.
        case api = 1
        /// Telegram's payment or refund message.
        case telegram = 2
    }

    /// The type and amount that a corrected outcome was recorded with.
    package struct Original: Hashable, Sendable {
        package let type: UInt32
        package let kind: OutcomeType.Kind
        package let amount: Money?
    }

    /// The outcome's ID.
    public let id: OutcomeID
    /// When it was recorded.
    public let at: LogTime
    /// Who recorded it.
    public let source: Source
    /// The number of its `OutcomeType`.
    public package(set) var type: UInt32
    /// The kind of that type.
    public package(set) var kind: OutcomeType.Kind
    /// Nil if it has none.
    public package(set) var amount: Money?
    /// Empty if it has none, after erasure, and in history items.
    public package(set) var transactionID: Text = ""
    /// Level 5: tells the refunds of one transaction apart. It is empty where `transactionID` is.
    public package(set) var refundID: Text = ""
    /// The account that recorded it; nil for Telegram.
    public package(set) var recordedBy: AgentID?
    /// Whom reports credit.
    public package(set) var credit = OutcomeCredit()
    /// Whether a correction has cancelled it.
    public package(set) var isVoided = false
    /// A repeated request is compared with this, so that it still succeeds after a correction.
    package var original: Original?
    /// Level 5: its conversions take their event ID from `transactionID`. Earlier outcomes keep the
    /// event ID that platforms already know.
    package var isNamedByTransaction = false
    /// Level 5: how often its IDs were recorded before, so that its event ID is a new one.
    package var revision: UInt32 = 0
    /// Level 5: digests of the destinations and names under which Meta has accepted it.
    package var reportMarks: [UInt64] = []
    /// Level 5: the attribution window when it was recorded, so that its conversions keep their
    /// click if the window changes.
    package var attributionMilliseconds: Int64?
    /// Level 6: nil if it happened when it was recorded.
    package var dating: OutcomeDating?
    /// Level 6: what corrections have replaced, oldest first. A tracker keeps an order under the
    /// click for which it was first reported.
    package var formerBases: [ConversionBasis] = []
    /// Level 6: a correction has changed it from the sale of an order into another kind.
    package var isFormerSale = false

    package init(
        id: OutcomeID, at: LogTime, source: Source, type: UInt32, kind: OutcomeType.Kind,
        amount: Money? = nil, transactionID: Text = "", recordedBy: AgentID? = nil
    ) {
        (self.id, self.at, self.source, self.type, self.kind) = (id, at, source, type, kind)
        (self.amount, self.transactionID, self.recordedBy) = (amount, transactionID, recordedBy)
    }

    /// What it adds to net revenue in `amount`'s currency: negative for a refund, and 0 for a lead
    /// or a voided outcome.
    public var revenueUnits: Int64 {
        guard let amount, !isVoided else { return 0 }
        return switch kind {
        case .lead: 0
        case .sale: amount.units
        case .refund: -amount.units
        }
    }

    package var asRecorded: Original {
        original ?? Original(type: type, kind: kind, amount: amount)
    }

    /// Whether a tracker may know it as a sale.
    package var wasEverSale: Bool { kind == .sale || asRecorded.kind == .sale || isFormerSale }

    /// The form for history items and events, which then hold no customer data.
    package var withoutTransaction: CustomerOutcome {
        var outcome = self
        (outcome.transactionID, outcome.original) = ("", nil)
        (outcome.isNamedByTransaction, outcome.refundID, outcome.revision) = (false, "", 0)
        (outcome.reportMarks, outcome.formerBases, outcome.isFormerSale) = ([], [], false)
        return outcome
    }
}

extension CustomerOutcome.Original: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(type)
        writer.put(kind)
        writer.put(amount)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(type: try reader.take(), kind: try reader.takeCase(), amount: try reader.take())
    }
}

extension CustomerOutcome: Coded {
    private static let extras = ExtraFields<CustomerOutcome>([
        .init(1, \.amount), .init(2, \.transactionID, default: ""), .init(3, \.recordedBy),
        .init(4, \.credit, default: OutcomeCredit()), .init(5, \.isVoided, default: false),
        .init(6, \.original), .init(7, \.isNamedByTransaction, default: false),
        .init(8, \.refundID, default: ""), .init(9, \.revision, default: 0),
        .init(12, \.reportMarks, default: []), .init(13, \.attributionMilliseconds),
        .init(14, \.dating), .init(15, \.formerBases, default: []),
        .init(16, \.isFormerSale, default: false),
    ])

    package func encode(into writer: inout ByteWriter) {
        writer.put(id)
        writer.put(at)
        writer.put(source)
        writer.put(type)
        writer.put(kind)
        Self.extras.encode(self, into: &writer)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            id: try reader.take(), at: try reader.take(), source: try reader.takeCase(),
            type: try reader.take(), kind: try reader.takeCase())
        try Self.extras.decode(into: &self, from: &reader)
    }
}

extension Session {
    /// Whether `outcomes` has any, without decoding them.
    public var hasOutcomes: Bool { !$packedOutcomes.isEmpty }

    /// The outcomes that were recorded in this session, oldest first. Each access decodes them.
    public package(set) var outcomes: [CustomerOutcome] {
        // Only the setter writes these bytes, so they always decode.
        get { (hasOutcomes ? try? [CustomerOutcome](alone: packedOutcomes) : nil) ?? [] }
        set { packedOutcomes = newValue.isEmpty ? [] : newValue.encodedAlone() }
    }

    /// One of `outcomes`.
    public func outcome(_ id: OutcomeID) -> CustomerOutcome? { outcomes.first { $0.id == id } }

    /// Whether so many outcomes are recorded that the customer's next conversation needs a new
    /// session, which leaves room for the payments of this one.
    package var isCrowdedWithOutcomes: Bool {
        hasOutcomes && outcomes.count >= OutcomeLimits.perSession / 2
    }
}

extension Session {
    package var hasRoomForOutcome: Bool { outcomes.count < OutcomeLimits.perSession }
}

extension CustomerOutcome {
    /// Whether an entry has the values that the outcome was recorded with, or has now.
    package func isRepeated(by entry: OutcomeEntry, _ types: OutcomeTypes) -> Bool {
        [(asRecorded.type, asRecorded.amount), (type, amount)].contains { number, amount in
            types.type(number: number)?.key == entry.type && amount == entry.amount
        }
    }
}
