import Wire

/// What the ads for one link cost on one day.
public struct SpendEntry: Hashable, Sendable {
    /// The link.
    public let link: LinkID
    /// Days since 1970. It is a calendar date, which reports place in their own time zone.
    public let day: Int64
    /// Nil if nothing was spent.
    public let amount: Money?

    /// An entry of these parts. An amount of zero is the same as none.
    public init(link: LinkID, day: Int64, amount: Money?) {
        (self.link, self.day, self.amount) = (link, day, amount?.units == 0 ? nil : amount)
    }

    /// A day as `2026-03-01`.
    public static func text(ofDay day: Int64) -> String {
        let (year, month, day) = Gregorian.date(days: day)
        return "\(year)-\(month < 10 ? "0" : "")\(month)-\(day < 10 ? "0" : "")\(day)"
    }
}

extension SpendEntry: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(link)
        writer.put(day)
        writer.put(amount)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(link: try reader.take(), day: try reader.take(), amount: try reader.take())
    }
}

/// A project's ad spend: at most one amount for each link and day.
public struct AdSpend: Equatable, Sendable {
    /// The limit of a project's entries.
    public static let maxEntries = 200_000
    /// The limit of the entries that one command sets.
    public static let maxChanges = 10_000
    /// The years 2000 to 2099, in days since 1970.
    public static let days: Range<Int64> = 10_957..<47_482

    /// By link and day. A link without entries is absent.
    public private(set) var amounts: [LinkID: [Int64: Money]] = [:]
    /// The number of entries.
    public private(set) var count = 0

    /// No spend.
    public init() {}

    /// Whether there is no entry.
    public var isEmpty: Bool { amounts.isEmpty }

    /// Nil if nothing was spent.
    public func amount(of link: LinkID, on day: Int64) -> Money? { amounts[link]?[day] }

    /// The entries of some days, in any order; only those of `link` if it is given.
    public func entries(on days: ClosedRange<Int64>, of link: LinkID?) -> [SpendEntry] {
        amounts.filter { link == nil || $0.key == link }.flatMap { link, amounts in
            amounts.compactMap { day, amount in
                days.contains(day) ? SpendEntry(link: link, day: day, amount: amount) : nil
            }
        }
    }

    package mutating func set(_ entry: SpendEntry) {
        let hadAmount = amount(of: entry.link, on: entry.day) != nil
        count += (entry.amount == nil ? 0 : 1) - (hadAmount ? 1 : 0)
        amounts[entry.link, default: [:]][entry.day] = entry.amount
        if amounts[entry.link]?.isEmpty == true { amounts[entry.link] = nil }
    }
}
