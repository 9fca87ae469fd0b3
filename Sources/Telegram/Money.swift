import Wire

/// Formats the Bot API's amounts, which are integers in a currency's smallest unit.
enum Money {
    /// For example `12.50 EUR`, `1250 JPY` or `50 Telegram Stars`.
    static func text(_ amount: Int64, currency: Text) -> String {
        if currency == "XTR" { return "\(amount) Telegram Star\(amount == 1 ? "" : "s")" }
        return "\(decimal(amount, currency: currency)) \(currency)"
    }

    /// For example `1.5 TON`, without the zeros that would fill its nine places.
    static func ton(_ amount: Int64) -> String {
        var digits = decimal(amount, currency: "TON")
        while digits.last == "0" { digits.removeLast() }
        if digits.last == "." { digits.removeLast() }
        return "\(digits) TON"
    }

    /// The number alone, such as `12.50`.
    static func decimal(_ amount: Int64, currency: Text) -> String {
        MinorUnits.decimal(Int128(amount), exponent: MinorUnits.exponent(of: currency) ?? 2)
    }
}
