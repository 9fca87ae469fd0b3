import Wire

/// What a `successful_payment` or a `refunded_payment` reports.
public struct PaymentFacts: Hashable, Sendable {
    /// The total as a decimal, such as `12.50`; empty if it is missing.
    public let amount: Text
    /// The currency's code.
    public let currency: Text
    /// Telegram's ID of the charge. A refund repeats that of its payment. Empty if it has none.
    public let chargeID: Text
    /// Whether the money was returned.
    public let isRefund: Bool

    /// Nil unless a message's field of this kind is a payment or a refund.
    init?(_ kind: Text, _ value: JSONValue) {
        guard kind == "successful_payment" || kind == "refunded_payment" else { return nil }
        let currency = Text(value["currency"]?.string ?? "")
        self.currency = currency
        amount = Text(
            value["total_amount"]?.int.map { Money.decimal($0, currency: currency) } ?? "")
        let id = Text(value["telegram_payment_charge_id"]?.string ?? "")
        // Unrelated payments share this placeholder.
        chargeID = id == "_" ? "" : id
        isRefund = kind == "refunded_payment"
    }
}
