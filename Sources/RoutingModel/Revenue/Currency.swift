import Wire

/// A currency and the number of decimal places of its amounts.
public struct Currency: Hashable, Comparable, Sendable {
    /// In upper case, such as `USD`.
    public let code: Text
    /// The number of decimal places. It is stored with each amount, so that a later release can
    /// add currencies without a new feature level.
    public let exponent: Int

    /// The currency with this code, in upper case; nil if it is unknown.
    public init?(_ code: Text) {
        guard let exponent = MinorUnits.exponent(of: code) else { return nil }
        (self.code, self.exponent) = (code, exponent)
    }

    /// Whether it is in ISO 4217, as ad platforms require. Only cryptocurrencies have more than
    /// three decimal places.
    public var isISO: Bool { exponent <= 3 && code != "XTR" }

    /// By code.
    public static func < (a: Currency, b: Currency) -> Bool {
        guard a.code == b.code else { return a.code.utf8.lexicographicallyPrecedes(b.code.utf8) }
        return a.exponent < b.exponent
    }

    /// A number of minor units as a decimal with all of the currency's places, such as `-19.90`.
    public func decimal(_ units: some BinaryInteger) -> String {
        MinorUnits.decimal(Int128(units), exponent: exponent)
    }

    private static let maxExponent = 9
}

extension Currency: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(code)
        writer.varint(UInt64(exponent))
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        code = try reader.take()
        exponent = try reader.count(limit: Self.maxExponent)
    }
}
