import Wire

/// Formats the Bot API's amounts, which are integers in a currency's smallest unit.
enum Money {
    /// For example `12.50 EUR`, `1250 JPY` or `50 Telegram Stars`.
    static func text(_ amount: Int64, currency: Text) -> String {
        if currency == "XTR" { return "\(amount) Telegram Star\(amount == 1 ? "" : "s")" }
        return "\(decimal(amount, currency: currency)) \(currency)"
    }

    /// The number alone, such as `12.50`.
    static func decimal(_ amount: Int64, currency: Text) -> String {
        let exponent = exponent(of: currency)
        var digits = Array(String(amount.magnitude).utf8)
        if exponent > 0 {
            let zeros = max(0, exponent + 1 - digits.count)
            digits.insert(contentsOf: repeatElement(UInt8(ascii: "0"), count: zeros), at: 0)
            digits.insert(UInt8(ascii: "."), at: digits.count - exponent)
        }
        return "\(amount < 0 ? "-" : "")\(Text(digits))"
    }

    /// The number of decimal places, as in ISO 4217.
    private static func exponent(of currency: Text) -> Int {
        switch currency.string {
        case "BIF", "CLP", "DJF", "GNF", "ISK", "JPY", "KMF", "KRW", "PYG", "RWF", "UGX", "VND",
            "VUV", "XAF", "XOF", "XPF", "XTR":
            0
        case "BHD", "IQD", "JOD", "KWD", "LYD", "OMR", "TND": 3
        case "TON": 9
        default: 2
        }
    }
}
