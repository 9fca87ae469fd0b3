import Wire

/// The value of one unit of a currency in the reporting currency, as an exact decimal.
public struct ExchangeRate: Hashable, Sendable {
    /// The limit of a rate's digits, without leading zeros.
    public static let maxDigits = 15
    /// The limit of a rate's decimal places.
    public static let maxPlaces = 18

    /// The currency that the rate converts.
    public let currency: Currency
    /// The rate is `digits` divided by ten to the power of `places`.
    let digits: Int64
    let places: Int

    /// Parses a decimal above zero, such as `0.013`. It is never rounded.
    public init(_ currency: Currency, decimal: Text) throws(Money.Flaw) {
        let zero = UInt8(ascii: "0")
        let parts = decimal.utf8.split(
            separator: UInt8(ascii: "."), maxSplits: 1, omittingEmptySubsequences: false)
        guard parts.allSatisfy({ !$0.isEmpty && $0.allSatisfy { $0 &- zero < 10 } }) else {
            throw .format
        }
        var fraction = parts.count == 2 ? Array(parts[1]) : []
        while fraction.last == zero { fraction.removeLast() }
        let all = (Array(parts[0]) + fraction).drop { $0 == zero }
        guard fraction.count <= Self.maxPlaces, all.count <= Self.maxDigits else {
            throw .precision
        }
        guard !all.isEmpty else { throw .range }
        (self.currency, places) = (currency, fraction.count)
        digits = all.reduce(0) { $0 * 10 + Int64($1 - zero) }
    }

    /// The rate without trailing zeros, such as `0.013`.
    public var decimal: String { MinorUnits.decimal(Int128(digits), exponent: places) }
}

/// A project's reporting currency, and the fixed rates from other currencies to it.
public struct ExchangeRates: Hashable, Sendable {
    /// The limit of a project's rates.
    public static let maxCount = 200
    /// Larger results are not converted, so that sums and ratios of results cannot overflow.
    private static let maxResult: UInt128 = 1_000_000_000_000_000_000_000_000

    /// The reporting currency.
    public let currency: Currency
    /// In the order of their currencies.
    public let rates: [ExchangeRate]

    /// The rates, in any order, to the reporting currency `currency`.
    public init(to currency: Currency, _ rates: [ExchangeRate] = []) {
        (self.currency, self.rates) = (currency, rates.sorted { $0.currency < $1.currency })
    }

    /// Minor units of `source` in minor units of the reporting currency, rounded half away from
    /// zero. Nil if `source` has no rate, or the result exceeds 10^24.
    public func convert(_ units: Int128, from source: Currency) -> Int128? {
        if source == currency { return units }
        guard let rate = rates.first(where: { $0.currency == source }) else { return nil }
        let shift = currency.exponent - source.exponent - rate.places
        let power = (0..<abs(shift)).reduce(UInt128(1)) { power, _ in power * 10 }
        let (factor, divisor) = (
            UInt128(rate.digits) * (shift > 0 ? power : 1), shift > 0 ? 1 : power
        )
        let product = units.magnitude.multipliedFullWidth(by: factor)
        guard product.high < divisor else { return nil }
        let (quotient, remainder) = divisor.dividingFullWidth(product)
        guard quotient < Self.maxResult else { return nil }
        return Int128(quotient + (remainder * 2 >= divisor ? 1 : 0)) * units.signum()
    }

    /// An amount in the reporting currency. Nil if it has no rate, or exceeds `Money.maxUnits`.
    public func convert(_ money: Money) -> Money? {
        convert(Int128(money.units), from: money.currency).flatMap(Int64.init(exactly:))
            .flatMap { Money(units: $0, currency) }
    }

    /// Whether the rates are within the limit, with at most one for each other currency.
    package var isValid: Bool {
        rates.count <= Self.maxCount
            && Set(rates.map(\.currency.code) + [currency.code]).count == rates.count + 1
    }
}

extension ExchangeRate: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(currency)
        writer.put(digits)
        writer.varint(UInt64(places))
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        let start = reader.offset
        currency = try reader.take()
        digits = try reader.take()
        places = try reader.count(limit: Self.maxPlaces)
        guard digits > 0 else { throw WireError(.badValue("rate"), offset: start) }
    }
}

extension ExchangeRates: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(currency)
        writer.put(rates)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(to: try reader.take(), try reader.take())
    }
}
