/// Amounts of money as whole numbers of a currency's smallest unit.
public enum MinorUnits {
    /// A currency's number of decimal places; nil if the code is unknown or not in upper case.
    public static func exponent(of code: Text) -> Int? { exponents[code] }

    /// A number of units as a decimal with `exponent` places, such as `-19.90`.
    public static func decimal(_ units: Int128, exponent: Int) -> String {
        var digits = Array(String(units.magnitude).utf8)
        if exponent > 0 {
            let zeros = max(0, exponent + 1 - digits.count)
            digits.insert(contentsOf: repeatElement(UInt8(ascii: "0"), count: zeros), at: 0)
            digits.insert(UInt8(ascii: "."), at: digits.count - exponent)
        }
        return (units < 0 ? "-" : "") + Text(digits).string
    }

    /// ISO 4217, Telegram Stars and common cryptocurrencies. Those with more than nine places are
    /// kept to nine. A released exponent never changes.
    static let exponents: [Text: Int] = {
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
