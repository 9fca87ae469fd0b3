import Base
import Routing
import Wire

extension API {
    /// An outcome type in requests and responses.
    struct OutcomeTypeBody: Codable {
        var key: String
        var name: String?
        var kind: String

        init(_ type: OutcomeType) {
            (key, name, kind) = (type.key.string, type.name.string, type.kind.word)
        }

        func checked() throws(Problem) -> OutcomeType {
            OutcomeType(
                key: try checkedKey(key), name: try profileName(name ?? key, "name"),
                kind: try choice(kind, "kind", OutcomeType.Kind.allCases, \.word))
        }
    }

    /// `GET /api/v1/projects/{id}/outcome-types`.
    package struct OutcomeTypesView: Encodable {
        var types: [OutcomeTypeBody]
        var attributionDays: Int64
        @Null var payment: String?
        @Null var refund: String?
        @Null var reportingCurrency: String?
        var rates: [String: String] = [:]
        var etag: String?

        package init(of project: ProjectID, in state: RoutingState) {
            let stored = state.outcomeTypes(of: project)
            types = stored.types.map(OutcomeTypeBody.init)
            attributionDays = stored.attributionDays
            payment = stored.payment?.string
            refund = stored.refund?.string
            reportingCurrency = stored.exchange?.currency.code.string
            for rate in stored.exchange?.rates ?? [] {
                rates[rate.currency.code.string] = rate.decimal
            }
            etag = state.etag(of: Setting(.outcomeTypes, of: project))
        }
    }

    /// `PUT /api/v1/projects/{id}/outcome-types`. An absent field stays as it is.
    package struct OutcomeTypesBody: Decodable {
        private enum CodingKeys: CodingKey {
            case types, attributionDays, payment, refund, reportingCurrency, rates
        }

        private let types: [OutcomeTypeBody]?
        private let attributionDays: Int64?
        private let payment: String??
        private let refund: String??
        private let exchange: ExchangeRatesBody

        package init(from decoder: any Decoder) throws {
            let body = try decoder.container(keyedBy: CodingKeys.self)
            types = try body.decodeIfPresent([OutcomeTypeBody].self, forKey: .types)
            attributionDays = try body.decodeIfPresent(Int64.self, forKey: .attributionDays)
            payment = try body.decodeClearable(String.self, forKey: .payment)
            refund = try body.decodeClearable(String.self, forKey: .refund)
            exchange = ExchangeRatesBody(
                currency: try body.decodeClearable(String.self, forKey: .reportingCurrency),
                rates: try body.decodeIfPresent([String: AmountBody].self, forKey: .rates))
        }

        /// The types that a project is to have instead of `old`.
        package func types(after old: OutcomeTypes) throws(Problem) -> OutcomeTypes {
            var new = OutcomeTypes(old.types)
            if let types {
                try checkCount(types, "types", most: OutcomeLimits.types)
                new.types = try checkEach(of: types, "types") { type throws(Problem) in
                    try type.checked()
                }
                try checkUnique(new.types.map(\.key)) { "types[\($0)].key" }
            }
            new.attributionDays = try API.checked(
                attributionDays ?? old.attributionDays, "attributionDays",
                in: OutcomeLimits.attributionDays)
            new.payment = try Self.key(payment, or: old.payment, "payment", of: .sale, in: new)
            new.refund = try Self.key(refund, or: old.refund, "refund", of: .refund, in: new)
            new.exchange = try exchange.rates(after: old.exchange)
            return new
        }

        /// An omitted field is cleared when its type is removed.
        private static func key(
            _ given: String??, or old: Text?, _ field: String, of kind: OutcomeType.Kind,
            in new: OutcomeTypes
        ) throws(Problem) -> Text? {
            guard let given else { return old.flatMap { new.type($0)?.kind == kind ? $0 : nil } }
            guard let key = given.map({ Text($0) }) else { return nil }
            guard new.type(key)?.kind == kind else {
                throw .invalidField(
                    field, .reference, "must be null or the key of a type of kind \(kind.word).")
            }
            return key
        }
    }
}

extension KeyedDecodingContainer {
    /// Nil for an absent field, and `.some(nil)` for null.
    func decodeClearable<Value: Decodable>(_: Value.Type, forKey key: Key) throws -> Value?? {
        guard contains(key) else { return nil }
        return .some(try decodeIfPresent(Value.self, forKey: key))
    }
}
