import Base
import Routing
import Wire

extension API {
    /// An amount in JSON: a decimal string or an integer. A fraction as a JSON number is refused,
    /// because the sender may already have rounded it.
    struct AmountBody: Decodable {
        /// Nil for any other JSON value.
        let decimal: String?

        init(from decoder: any Decoder) throws {
            let value = try decoder.singleValueContainer()
            // A failed attempt only rules out one JSON type; `money` reports the error.
            decimal =
                (try? value.decode(String.self)) ?? (try? value.decode(Int64.self))?.description
        }
    }

    /// `POST /api/v1/sessions/{id}/outcomes` and its counterpart for a customer.
    package struct OutcomeBody: Decodable {
        var type: String
        var amount: AmountBody?
        var currency: String?
        var transactionId: String?
        var refundId: String?
        var happenedAt: String?

        /// The outcome to record. The state machine checks its type.
        package func entry() throws(Problem) -> OutcomeEntry {
            var entry = OutcomeEntry(try typeKey(type))
            entry.amount = try money(amount.map(\.decimal), currency)
            entry.transactionID = try Self.identifier(transactionId, "transactionId")
            entry.refundID = try Self.identifier(refundId, "refundId")
            if let happenedAt { entry.happenedAt = try outcomeTime(happenedAt) }
            if refundId != nil, transactionId == nil {
                throw .invalidField("transactionId", .required, "is required with a refundId.")
            }
            return entry
        }

        private static func identifier(_ value: String?, _ field: String) throws(Problem) -> Text {
            guard let value else { return "" }
            let id = try checked(value.unpadded, field, 1...OutcomeLimits.transactionBytes)
            guard id.utf8.allSatisfy({ $0 >= 0x20 }) else {
                throw .invalidField(field, .format, "must not contain control characters.")
            }
            return id
        }
    }

    /// `PATCH /api/v1/sessions/{id}/outcomes/{outcome}`. An absent field stays as it is.
    package struct OutcomeChangeBody: Decodable {
        private enum CodingKeys: CodingKey { case type, amount, currency, voided, happenedAt }

        private let type: String?
        private let amount: AmountBody??
        private let currency: String?
        private let voided: Bool?
        private let happenedAt: String??

        package init(from decoder: any Decoder) throws {
            let body = try decoder.container(keyedBy: CodingKeys.self)
            type = try body.decodeIfPresent(String.self, forKey: .type)
            amount = try body.decodeClearable(AmountBody.self, forKey: .amount)
            currency = try body.decodeIfPresent(String.self, forKey: .currency)
            voided = try body.decodeIfPresent(Bool.self, forKey: .voided)
            happenedAt = try body.decodeClearable(String.self, forKey: .happenedAt)
        }

        /// The correction of an outcome.
        package func change(of old: CustomerOutcome) throws(Problem) -> OutcomeChange {
            var change = OutcomeChange(isVoided: voided)
            if let type { change.type = try typeKey(type) }
            switch happenedAt {
            case .some(let text?): change.happenedAt = try outcomeTime(text)
            case .some(nil): change.happenedAt = old.at
            case nil: break
            }
            switch amount {
            case .some(let amount?):
                let code = currency ?? old.amount?.currency.code.string
                change.amount = .some(try money(.some(amount.decimal), code))
            case .some(nil): change.amount = .some(try money(nil, currency))
            case nil where currency != nil:
                change.amount = .some(try money(old.amount.map { .some($0.decimal) }, currency))
            case nil: break
            }
            return change
        }
    }

    /// The start of the year 2000. An earlier time is a typing error or an unset value.
    private static let earliestOutcomeMilliseconds: Int64 = 946_684_800_000

    fileprivate static func outcomeTime(_ text: String) throws(Problem) -> LogTime {
        guard let milliseconds = RFC3339.milliseconds(text) else {
            throw .invalidField(
                "happenedAt", .format,
                "must be a time such as 2026-12-31T09:00:00Z or 2026-12-31T09:00:00+01:00.")
        }
        guard milliseconds >= earliestOutcomeMilliseconds else { throw .impossibleOutcomeTime }
        return LogTime(milliseconds: milliseconds)
    }

    /// Keeps a text that can be no key out of the log.
    fileprivate static func typeKey(_ key: String) throws(Problem) -> Text {
        guard CustomerField.isKey(Text(key)) else { throw .unknownOutcomeType }
        return Text(key)
    }

    /// The currency with a code in any letter case.
    package static func checkedCurrency(_ code: String, _ field: String) throws(Problem) -> Currency
    {
        guard let currency = Currency(Text(code.unpadded.uppercased())) else {
            throw .invalidField(
                field, .choice,
                "must be an ISO 4217 code such as USD, XTR for Telegram Stars, or a supported "
                    + "cryptocurrency such as USDT.")
        }
        return currency
    }

    /// `amount` is nil if it is absent, and `.some(nil)` if it has the wrong JSON type.
    static func money(_ amount: String??, _ code: String?) throws(Problem) -> Money? {
        let currency = try code.map { code throws(Problem) in try checkedCurrency(code, "currency")
        }
        guard let amount else {
            if currency == nil { return nil }
            throw .invalidField("amount", .required, "is required with a currency.")
        }
        guard let currency else {
            throw .invalidField("currency", .required, "is required with an amount.")
        }
        guard let amount else {
            throw .invalidField(
                "amount", .type, "must be a decimal string such as \"19.90\", or an integer.")
        }
        do {
            return try Money(decimal: Text(amount.unpadded), currency)
        } catch {
            throw error.problem(in: currency)
        }
    }
}

extension Money.Flaw {
    fileprivate func problem(in currency: Currency) -> Problem {
        switch self {
        case .format:
            .invalidField(
                "amount", .format,
                "must be a number such as \"19.90\", without a sign or thousands separators.")
        case .precision:
            .invalidField(
                "amount", .format,
                "can have at most \(currency.exponent) decimal places in \(currency.code).")
        case .range:
            .invalidField("amount", .range, "can be at most \(currency.decimal(Money.maxUnits)).")
        }
    }
}

extension Problem {
    /// An outcome cannot have happened at the given time.
    package static let impossibleOutcomeTime = Problem.invalidField(
        "happenedAt", .range,
        "must not be before the year 2000, or more than \(OutcomeLimits.clockAheadMinutes) "
            + "minutes in the future.", hint: "Check the date and its offset from UTC.")

    /// The project has no outcome type with the given key.
    package static let unknownOutcomeType = Problem.invalidField(
        "type", .reference, "must be the key of one of the project's outcome types.")
}
