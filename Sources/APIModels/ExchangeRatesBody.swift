import Base
import Routing
import Wire

extension API {
    /// The fields `reportingCurrency` and `rates` of a request. An absent field stays as it is.
    struct ExchangeRatesBody {
        let currency: String??
        let rates: [String: AmountBody]?

        /// The rates that a project is to have instead of `old`.
        func rates(after old: ExchangeRates?) throws(Problem) -> ExchangeRates? {
            guard let code = currency ?? old?.currency.code.string else {
                if rates?.isEmpty ?? true { return nil }
                throw .invalidField("reportingCurrency", .required, "is required with rates.")
            }
            let target = try checkedCurrency(code, "reportingCurrency")
            guard let rates else {
                if target == old?.currency { return old }
                if old?.rates.isEmpty ?? true { return ExchangeRates(to: target) }
                throw .invalidField(
                    "rates", .required, "is required when the reporting currency changes.")
            }
            try checkCount(Array(rates.keys), "rates", most: ExchangeRates.maxCount)
            var checked: [ExchangeRate] = []
            for (code, value) in rates.sorted(by: { $0.key < $1.key }) {
                let field = "rates.\(code)"
                let source = try checkedCurrency(code, field)
                guard source != target, !checked.contains(where: { $0.currency == source }) else {
                    throw .invalidField(
                        field, .unique, "repeats the reporting currency or another rate's.")
                }
                do {
                    let decimal = Text(value.decimal?.unpadded ?? "")
                    checked.append(try ExchangeRate(source, decimal: decimal))
                } catch {
                    throw .invalidField(
                        field, error == .range ? .range : .format,
                        "must be a decimal string above zero such as \"0.013\", with at most "
                            + "\(ExchangeRate.maxDigits) digits after any leading zeros and "
                            + "\(ExchangeRate.maxPlaces) decimal places.")
                }
            }
            return ExchangeRates(to: target, checked)
        }
    }
}
