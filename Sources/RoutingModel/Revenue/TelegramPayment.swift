import Wire

/// What Telegram's payment or refund message reports. It is boxed to keep other updates small.
/// The amount is nil if Roundhouse cannot represent it.
public indirect enum TelegramPayment: Hashable, Sendable {
    /// A `successful_payment`.
    case paid(Money?, chargeID: Text)
    /// A `refunded_payment`, which repeats the payment's charge ID.
    case refunded(Money?, chargeID: Text)

    package var chargeID: Text {
        switch self {
        case .paid(_, let id), .refunded(_, let id): id
        }
    }

    /// The outcome that a project records for it; nil if it records none.
    package func entry(in types: OutcomeTypes) -> OutcomeEntry? {
        let (key, amount) =
            switch self {
            case .paid(let amount, _): (types.payment, amount)
            case .refunded(let amount, _): (types.refund, amount)
            }
        return key.map { OutcomeEntry($0, amount: amount, transactionID: chargeID) }
    }
}

extension TelegramPayment: Coded {
    package func encode(into writer: inout ByteWriter) {
        switch self {
        case .paid(let amount, let id), .refunded(let amount, let id):
            if case .paid = self { writer.bool(false) } else { writer.bool(true) }
            writer.put(amount)
            writer.put(id)
        }
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        let isRefund = try reader.bool()
        let (amount, id) = (try Money?(from: &reader), try reader.text())
        self = isRefund ? .refunded(amount, chargeID: id) : .paid(amount, chargeID: id)
    }
}
