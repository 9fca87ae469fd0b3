import Base
import Routing
import Wire

/// The columns of a file of ad spend, under the names that people and ad platforms give them.
struct SpendColumns {
    /// Each list has keys of `CSVReader.key(ofColumn:)`. An earlier one is preferred.
    /// Next to a date, a column "Day" has the day of the week.
    private static let dayNames = [
        "date", "day", "byday", "timeperiod", "datum", "tag", "fecha", "día", "dia", "data", "jour",
        "дата", "день", "日期", "天", "单日",
    ]
    private static let startNames = [
        "reportingstarts", "datestart", "berichtsstart", "iniciodelinforme",
        "датаначалаотчетности", "报告开始日期",
    ]
    private static let endNames = [
        "reportingends", "datestop", "berichtsende", "findelinforme", "датаокончанияотчетности",
        "окончаниеотчетности", "报告结束日期",
    ]
    private static let amountNames = [
        "amountspent", "spend", "adspend", "spent", "cost", "costs", "totalcost", "totalspent",
        "amount", "ausgegebenerbetrag", "kosten", "betrag", "importegastado", "coste", "costo",
        "custo", "valorusado", "montantdépensé", "coût", "расход", "расходы", "суммазатрат",
        "стоимость", "сумма", "已花费金额", "花费金额", "花费", "费用", "消耗", "金额",
    ]
    private static let currencyNames = [
        "currency", "currencycode", "währung", "währungscode", "moneda", "moeda", "devise",
        "валюта", "кодвалюты", "币种", "货币", "货币代码", "códigodemoneda", "divisa",
    ]
    private static let linkNames = [
        "link", "linkid", "linkcode", "code", "linkname", "campaign", "campaignname", "name",
        "kampagne", "kampagnenname", "campaña", "campanha", "campagne", "ссылка", "кампания",
        "названиекампании", "链接", "广告系列", "广告系列名称", "nombredelacampaña", "namederkampagne",
    ]
    private static let adNames = [
        "adsetname", "adname", "namederanzeigengruppe", "namederanzeige",
        "nombredelconjuntodeanuncios", "nombredelanuncio", "названиегруппыобъявлений",
        "названиеобъявления", "广告组名称", "广告名称",
    ]

    let day: Int
    let amount: Int
    /// The last day that a row covers, in Meta's reports.
    let end: Int?
    /// In Meta's reports, a column that is empty in the row with the sum of all others.
    let summary: Int?
    let currency: Int?
    let link: Int?
    /// In a file that Roundhouse exported, the code of the link whose ID is in `link`.
    let code: Int?
    /// The currency in the name of the amount's column, as in `Amount spent (USD)`.
    let amountUnit: String
    /// The name of a column that the header has twice.
    let repeated: String?

    /// Nil unless the row names a day and an amount.
    init?(header: [String]) {
        let parts = header.map(Self.split)
        var repeated: String?
        func find(_ names: [String]) -> Int? {
            for name in names {
                let found = parts.indices.filter { parts[$0].key == name }
                if found.count > 1 { repeated = header[found[1]] }
                if let first = found.first { return first }
            }
            return nil
        }
        guard let day = find(Self.dayNames + Self.startNames), let amount = find(Self.amountNames)
        else { return nil }
        (self.day, self.amount, amountUnit) = (day, amount, parts[amount].unit)
        // With a column for the day, the reporting period may be that of the whole report.
        end = Self.startNames.contains(parts[day].key) ? find(Self.endNames) : nil
        currency = find(Self.currencyNames)
        let link = find(Self.linkNames)
        let ad = parts.firstIndex { Self.adNames.contains($0.key) }
        let isMeta = parts.contains { Self.endNames.contains($0.key) }
        self.link = link
        let isExport = parts.map(\.key).starts(with: ["day", "link", "name", "code"])
        code = isExport ? find(["code"]) : nil
        summary = isMeta ? link ?? ad ?? day : nil
        self.repeated = repeated
    }

    /// Separates a currency from the end of a column's name.
    private static func split(_ name: String) -> (key: String, unit: String) {
        let words = name.plain.split { $0.isWhitespace || "()[],_".contains($0) }
        // "Cost (all)" is no amount in Albanian lek.
        guard words.count > 1, let last = words.last.map(String.init), last != "all",
            !Currency.all(writtenAs: last).isEmpty
        else { return (CSVReader.key(ofColumn: name), "") }
        return (CSVReader.key(ofColumn: words.dropLast().joined()), last)
    }
}

extension Currency {
    private static let symbols: [String: String] = [
        "$": "USD ARS AUD CAD CLP COP HKD MXN NZD SGD TWD UYU BRL USDT USDC", "US$": "USD",
        "A$": "AUD", "CA$": "CAD", "HK$": "HKD", "R$": "BRL", "€": "EUR", "£": "GBP",
        "¥": "CNY JPY", "￥": "CNY JPY", "元": "CNY", "円": "JPY", "₽": "RUB", "РУБ": "RUB",
        "РУБ.": "RUB", "₴": "UAH", "ГРН": "UAH", "₸": "KZT", "₹": "INR", "₺": "TRY", "₫": "VND",
        "₩": "KRW", "₪": "ILS", "₦": "NGN", "₱": "PHP", "฿": "THB", "ZŁ": "PLN", "RP": "IDR",
        "KR": "DKK ISK NOK SEK", "RMB": "CNY", "STARS": "XTR",
    ]

    /// The currencies that a code or symbol can mean.
    static func all(writtenAs text: String) -> Set<Currency> {
        let name = text.plain.uppercased()
        let codes = symbols[name]?.split(separator: " ").map(String.init) ?? [name]
        return Set(codes.compactMap { Currency(Text($0)) })
    }
}
