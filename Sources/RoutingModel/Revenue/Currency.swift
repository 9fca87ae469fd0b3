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
        guard let exponent = Self.exponents[code] else { return nil }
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
        var digits = Array(String(units.magnitude).utf8)
        if exponent > 0 {
            let zeros = max(0, exponent + 1 - digits.count)
            digits.insert(contentsOf: repeatElement(UInt8(ascii: "0"), count: zeros), at: 0)
            digits.insert(UInt8(ascii: "."), at: digits.count - exponent)
        }
        return (units < 0 ? "-" : "") + Text(digits).string
    }

    private static let maxExponent = 9

    /// ISO 4217, Telegram Stars and common cryptocurrencies. Those with more than `maxExponent`
    /// places are kept to that many. A released exponent never changes.
    private static let exponents: [Text: Int] = {
        let codes = [
            (0, "BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX VND VUV XAF XOF XPF XTR"),
            (2, "AED AFN ALL AMD ANG AOA ARS AUD AWG AZN BAM BBD BDT BGN BMD BND BOB BRL BSD BTN"),
            (2, "BWP BYN BZD CAD CDF CHF CNY COP CRC CUP CVE CZK DKK DOP DZD EGP ERN ETB EUR FJD"),
            (2, "FKP GBP GEL GHS GIP GMD GTQ GYD HKD HNL HRK HTG HUF IDR ILS INR IRR JMD KES KGS"),
            (2, "KHR KPW KYD KZT LAK LBP LKR LRD LSL MAD MDL MGA MKD MMK MNT MOP MRU MUR MVR MWK"),
            (2, "MXN MYR MZN NAD NGN NIO NOK NPR NZD PAB PEN PGK PHP PKR PLN QAR RON RSD RUB SAR"),
            (2, "SBD SCR SDG SEK SGD SHP SLE SOS SRD SSP STN SVC SYP SZL THB TJS TMT TOP TRY TTD"),
            (2, "TWD TZS UAH USD UYU UZS VED VES WST XCD XCG YER ZAR ZMW ZWG"),
            (3, "BHD IQD JOD KWD LYD OMR TND"),
            (6, "TRX USDC USDT"),
            (8, "BTC LTC"),
            (9, "BNB ETH SOL TON"),
        ]
        let pairs = codes.flatMap { exponent, list in
            list.split(separator: " ").map { (Text(String($0)), exponent) }
        }
        return Dictionary(uniqueKeysWithValues: pairs)
    }()
}

extension Currency: Coded {
    func encode(into writer: inout ByteWriter) {
        writer.put(code)
        writer.varint(UInt64(exponent))
    }

    init(from reader: inout ByteReader) throws(WireError) {
        code = try reader.take()
        exponent = try reader.count(limit: Self.maxExponent)
    }
}
