import Wire

/// The limits of outcomes.
public enum OutcomeLimits {
    /// Types that a project can record.
    public static let types = 50
    /// Removed types whose names a project keeps.
    public static let removedTypes = 500
    /// The length of a type's name.
    public static let nameBytes = 1...64
    /// The length of the attribution window.
    public static let attributionDays: ClosedRange<Int64> = 1...365
    /// Outcomes of one session. Every message rewrites them with the session's row.
    public static let perSession = 200
    /// The same for Telegram's payments and refunds, which nobody repeats after a refusal (level
    /// 5). The row must stay within half of a log entry, so that it can be restored after eviction.
    public static let perSessionWithPayments = 1_000
    /// Outcomes with one transaction ID, voided or not. Each new one reads all of their sessions.
    public static let perTransaction = 100
    /// The length of a transaction ID or a refund ID.
    public static let transactionBytes = 255
}

/// A result that a project records for its customers, such as a lead or a sale.
public struct OutcomeType: Hashable, Sendable {
    /// How reports count the amounts.
    public enum Kind: UInt8, Hashable, Sendable, CaseIterable {
        /// An amount is an estimate, and no revenue.
        case lead = 0
        /// An amount adds to revenue.
        case sale = 1
        /// An amount subtracts from revenue.
        case refund = 2

        /// The API's word.
        public var word: String {
            switch self {
            case .lead: "lead"
            case .sale: "sale"
            case .refund: "refund"
            }
        }
    }

    /// The name in the API. It has the form of a customer field's key.
    public var key: Text
    /// The name for people.
    public var name: Text
    /// How reports count the amounts.
    public var kind: Kind
    /// Identifies the type in outcomes. The state machine assigns one to each key and kind.
    public package(set) var number: UInt32 = 0

    /// A type of these parts.
    public init(key: Text, name: Text, kind: Kind) {
        (self.key, self.name, self.kind) = (key, name, kind)
    }
}

/// A project's outcome types, and how it records and credits outcomes.
public struct OutcomeTypes: Hashable, Sendable {
    /// The types that can be recorded, in the order of display. Without any, the feature is off.
    public var types: [OutcomeType]
    /// How long after a click its link is credited.
    public var attributionDays: Int64 = 30
    /// The key of the type that Telegram's payment messages record.
    public var payment: Text?
    /// The key of the type that Telegram's refund messages record.
    public var refund: Text?
    /// The reporting currency and the rates to it; nil if there is none. Needs level 5.
    public var exchange: ExchangeRates?
    /// The types that only past outcomes have, in the order of their removal.
    public package(set) var removed: [OutcomeType] = []
    var lastNumber: UInt32 = 0

    /// These types with the default window.
    public init(_ types: [OutcomeType] = []) { self.types = types }

    /// The attribution window.
    public var attributionMilliseconds: Int64 { attributionDays * 86_400_000 }

    /// Whether the project has ever had a type, and so may have outcomes.
    public var wasUsed: Bool { lastNumber > 0 }

    /// The type with this key, unless it is removed.
    public func type(_ key: Text) -> OutcomeType? { types.first { $0.key == key } }

    /// The type with this number, even if it is removed.
    public func type(number: UInt32) -> OutcomeType? {
        types.first { $0.number == number } ?? removed.first { $0.number == number }
    }

    /// The type with this key, or else the removed one that had the key last.
    public func typeEver(_ key: Text) -> OutcomeType? {
        type(key) ?? removed.last { $0.key == key }
    }

    /// Names the field that breaks a rule or a limit; nil if all are valid.
    package var refusal: Text? {
        guard types.count <= OutcomeLimits.types, Set(types.map(\.key)).count == types.count,
            types.allSatisfy({ CustomerField.isKey($0.key) }),
            types.allSatisfy({ OutcomeLimits.nameBytes.contains($0.name.utf8.count) })
        else { return "types" }
        if !OutcomeLimits.attributionDays.contains(attributionDays) { return "attributionDays" }
        if let payment, type(payment)?.kind != .sale { return "payment" }
        if let refund, type(refund)?.kind != .refund { return "refund" }
        if exchange?.isValid == false { return "rates" }
        return nil
    }

    /// The same types with the numbers that they have or had in `old`.
    package func numbered(after old: OutcomeTypes) -> OutcomeTypes {
        var new = self
        new.lastNumber = old.lastNumber
        var unused = old.removed + old.types
        for (place, type) in types.enumerated() {
            if let known = unused.firstIndex(where: { $0.key == type.key && $0.kind == type.kind })
            {
                new.types[place].number = unused.remove(at: known).number
            } else {
                new.lastNumber += 1
                new.types[place].number = new.lastNumber
            }
        }
        new.removed = unused.suffix(OutcomeLimits.removedTypes)
        return new
    }
}

extension OutcomeType: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(key)
        writer.put(name)
        writer.put(kind)
        writer.put(number)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(key: try reader.take(), name: try reader.take(), kind: try reader.takeCase())
        number = try reader.take()
    }
}

extension OutcomeTypes: Coded {
    private static let extras = ExtraFields<OutcomeTypes>([
        .init(1, \.attributionDays, default: 30), .init(2, \.payment), .init(3, \.refund),
        .init(4, \.removed, default: []), .init(5, \.lastNumber, default: 0),
        .init(6, \.exchange),
    ])

    package func encode(into writer: inout ByteWriter) {
        writer.put(types)
        Self.extras.encode(self, into: &writer)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(try reader.take())
        try Self.extras.decode(into: &self, from: &reader)
    }
}
