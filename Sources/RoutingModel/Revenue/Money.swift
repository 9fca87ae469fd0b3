import Wire

/// An exact amount that is not negative.
public struct Money: Hashable, Sendable, CustomStringConvertible {
    /// Why a text is no amount.
    public enum Flaw: Error, Sendable {
        /// It is not digits with an optional decimal point.
        case format
        /// It has more decimal places than the currency, other than zeros.
        case precision
        /// It exceeds `maxUnits`.
        case range
    }

    /// The largest amount in minor units. Spreadsheets keep 15 digits exactly.
    public static let maxUnits: Int64 = 999_999_999_999_999

    /// The amount in the currency's smallest unit, such as cents.
    public let units: Int64
    /// The currency.
    public let currency: Currency

    /// Nil unless `units` is from 0 to `maxUnits`.
    public init?(units: Int64, _ currency: Currency) {
        guard (0...Self.maxUnits).contains(units) else { return nil }
        (self.units, self.currency) = (units, currency)
    }

    /// Parses a decimal such as `19.90`. It is never rounded.
    public init(decimal: Text, _ currency: Currency) throws(Flaw) {
        let zero = UInt8(ascii: "0")
        let parts = decimal.utf8.split(
            separator: UInt8(ascii: "."), maxSplits: 1, omittingEmptySubsequences: false)
        guard parts.allSatisfy({ !$0.isEmpty && $0.allSatisfy { $0 &- zero < 10 } }) else {
            throw .format
        }
        let fraction = parts.count == 2 ? Array(parts[1]) : []
        guard fraction.dropFirst(currency.exponent).allSatisfy({ $0 == zero }) else {
            throw .precision
        }
        let padding = [UInt8](repeating: zero, count: currency.exponent)
        var units: Int64 = 0
        for digit in Array(parts[0]) + (fraction + padding).prefix(currency.exponent) {
            units = units * 10 + Int64(digit - zero)
            guard units <= Self.maxUnits else { throw .range }
        }
        (self.units, self.currency) = (units, currency)
    }

    /// The amount with all of the currency's decimal places, such as `19.90`.
    public var decimal: String { currency.decimal(units) }

    /// For example `19.90 USD`.
    public var description: String { "\(decimal) \(currency.code)" }
}

extension Money: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(units)
        writer.put(currency)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        let start = reader.offset
        guard let money = Money(units: try reader.take(), try reader.take()) else {
            throw WireError(.badValue("amount"), offset: start)
        }
        self = money
    }
}
