import APIModels
import Base
import Routing
import Wire

/// The columns of a file of ad spend, under the names that people and ad platforms give them.
struct SpendColumns {
    /// What a column can mean. The raw value is its name in a mapping.
    enum Target: String, CaseIterable { case day, amount, currency, link, ignore }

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
    /// Only for a file with none of the names above.
    private static let rarerDayNames = [
        "日付", "日", "날짜", "일", "giorno", "dzień", "tarih", "tanggal", "stattimeday", "подням",
    ]
    private static let endNames = [
        "reportingends", "datestop", "berichtsende", "findelinforme", "датаокончанияотчетности",
        "окончаниеотчетности", "报告结束日期",
    ]
    private static let amountNames = [
        "amountspent", "spend", "adspend", "spent", "cost", "costs", "totalcost", "totalspent",
        "amount", "ausgegebenerbetrag", "kosten", "betrag", "importegastado", "coste", "costo",
        "custo", "valorusado", "montantdépensé", "coût", "расход", "расходы", "суммазатрат",
        "стоимость", "сумма", "已花费金额", "花费金额", "花费", "费用", "消耗", "金额", "spentbudget", "budgetspent",
        "totalspend",
        "потраченнаясумма", "потрачено", "затраты", "расходсндс", "витрати", "витраченасума",
        "ausgaben", "gasto", "valorgasto", "importospeso", "dépenses", "koszt", "wydanakwota",
        "harcanantutar", "maliyet", "biaya", "总消耗", "費用", "消化金額", "金額", "비용", "지출금액",
        "sumofamountspent", "sumamountspent", "sumofspend", "sumspend", "sumofcost", "sumcost",
    ]
    private static let currencyNames = [
        "currency", "currencycode", "währung", "währungscode", "moneda", "moeda", "devise",
        "валюта", "кодвалюты", "币种", "货币", "货币代码", "códigodemoneda", "divisa", "通貨", "通貨コード",
    ]
    private static let linkNames = [
        "link", "linkid", "linkcode", "code", "linkname", "campaign", "campaignname", "name",
        "kampagne", "kampagnenname", "campaña", "campanha", "campagne", "ссылка", "кампания",
        "названиекампании", "链接", "广告系列", "广告系列名称", "nombredelacampaña", "namederkampagne",
        "nomedacampanha", "nomdelacampagne", "campagna", "kampania", "kampanya", "кампанія",
        "назвакампанії", "推广系列名称", "キャンペーン", "キャンペーン名", "캠페인", "adtitle",
    ]
    private static let adNames = [
        "adsetname", "adname", "namederanzeigengruppe", "namederanzeige",
        "nombredelconjuntodeanuncios", "nombredelanuncio", "названиегруппыобъявлений",
        "названиеобъявления", "广告组名称", "广告名称",
    ]
    private static let impressionNames = [
        "impressions", "impr", "sumofimpressions", "impressionen", "impresiones", "показы", "展示次数",
    ]

    /// A column has no dates if this many of its different values are none.
    private static let testedValues = 20

    let day: Int?
    let amount: Int?
    /// The last day that a row covers, in Meta's reports.
    let end: Int?
    /// In Meta's reports, a column that is empty in the row with the sum of all others.
    let summary: Int?
    /// A figure that a total adds up too.
    let impressions: Int?
    let currency: Int?
    let link: Int?
    /// In a file that Roundhouse exported, the code of the link whose ID is in `link`.
    let code: Int?
    /// The currency in the name of the amount's column, as in `Amount spent (USD)`.
    let amountUnit: String
    /// The name of a column that the header has twice.
    let repeated: String?

    /// Finds the table. If its columns have unknown names, the header is the row of words above the
    /// first date and amount, so that a person can map them.
    static func table(in bytes: [UInt8]) throws(Problem) -> ImportTable {
        let byNames = CSVReader {
            let columns = SpendColumns(header: $0)
            return columns.day != nil && columns.amount != nil
        }
        var byValues = CSVReader { ImportTable.isWide($0) && !$0.contains(where: isAmount) }
        byValues.isData = { cells in
            guard let day = cells.firstIndex(where: isDay) else { return false }
            return cells.indices.contains { $0 != day && isAmount(cells[$0]) }
        }
        guard let table = try ImportTable.find(in: bytes, readers: [byNames, byValues]) else {
            throw .invalidFile(
                "The file has no header row above rows with a date and an amount.", .required,
                field: "header", hint: "Name the columns day, link, amount and currency.")
        }
        return table
    }

    /// Applies a person's mapping, then the known names, and then looks for the only dates.
    static func of(
        _ table: ImportTable, mapping: [String: String], _ warnings: inout ImportWarnings
    )
        throws(Problem) -> SpendColumns
    {
        var chosen: [Int: Target] = [:]
        for (name, word) in mapping.sorted(by: { $0.key < $1.key }) {
            let column = try table.column(named: name)
            guard let target = Target(rawValue: word) else {
                let words = Target.allCases.map(\.rawValue).joined(separator: ", ")
                throw .invalidParameter(
                    "mapping", .choice, "has the target \"\(word.excerpt)\". Use one of \(words).")
            }
            guard chosen[column] == nil, target == .ignore || !chosen.values.contains(target) else {
                throw .invalidParameter(
                    "mapping", .unique, "uses \"\(name.excerpt)\" or \"\(word)\" twice.")
            }
            chosen[column] = target
        }
        let named = SpendColumns(header: table.header.cells, chosen: chosen)
        for (column, name) in table.header.cells.prefix(ImportTable.maxColumns).enumerated()
        where column != named.amount && chosen[column] == nil && !chosen.values.contains(.amount)
            && amountNames.contains(split(name).key)
        {
            warnings.add(.otherAmountColumn, column: table.name(of: column))
        }
        guard named.day == nil else { return named }
        let dated = table.header.cells.indices.prefix(ImportTable.maxColumns).filter {
            chosen[$0] == nil && table.mostValues(in: $0, are: isDay)
        }
        guard dated.count == 1 else { return named }
        chosen[dated[0]] = .day
        warnings.add(.guessedColumn, column: table.name(of: dated[0]))
        return SpendColumns(header: table.header.cells, chosen: chosen)
    }

    func target(of column: Int) -> Target {
        let places: [(Int?, Target)] = [
            (day, .day), (amount, .amount), (currency, .currency), (link, .link),
        ]
        return places.first { $0.0 == column }?.1 ?? .ignore
    }

    /// The unused columns that may have dates, such as the end of a period.
    func otherDates(in table: ImportTable) -> [Int] {
        table.header.cells.indices.prefix(ImportTable.maxColumns).filter { column in
            guard code == nil, target(of: column) == .ignore else { return false }
            var seen = Set<String>()
            let values = table.values(in: column).filter { seen.insert($0).inserted }
            return values.count < Self.testedValues
                || values.prefix(Self.testedValues).contains(where: Self.isDay)
        }
    }

    private static func isDay(_ cell: String) -> Bool { WrittenDay(cell.excerpt) != nil }

    private static func isAmount(_ cell: String) -> Bool {
        guard let unit = WrittenAmount(cell.excerpt)?.unit else { return false }
        return unit.isEmpty || !Currency.all(writtenAs: unit).isEmpty
    }

    private init(header: [String], chosen: [Int: Target] = [:]) {
        let parts = header.map(Self.split)
        var repeated: String?
        func find(_ names: [String], as target: Target? = nil) -> Int? {
            if let column = chosen.first(where: { $0.value == target })?.key { return column }
            for name in names {
                let found = parts.indices.filter { parts[$0].key == name && chosen[$0] == nil }
                if found.count > 1 { repeated = header[found[1]] }
                if let first = found.first { return first }
            }
            return nil
        }
        let day = find(Self.dayNames + Self.startNames + Self.rarerDayNames, as: .day)
        let amount = find(Self.amountNames, as: .amount)
        (self.day, self.amount, amountUnit) = (day, amount, amount.map { parts[$0].unit } ?? "")
        // With a column for the day, the reporting period may be that of the whole report.
        let dayKey = day.map { parts[$0].key } ?? ""
        end = Self.startNames.contains(dayKey) ? find(Self.endNames) : nil
        currency = find(Self.currencyNames, as: .currency)
        let link = find(Self.linkNames, as: .link)
        let ad = parts.firstIndex { Self.adNames.contains($0.key) }
        let isMeta = parts.contains { Self.endNames.contains($0.key) }
        self.link = link
        let isExport = parts.map(\.key).starts(with: ["day", "link", "name", "code"])
        code = isExport && link == 1 ? find(["code"]) : nil
        summary = isMeta ? link ?? ad ?? day : nil
        impressions = parts.firstIndex { Self.impressionNames.contains($0.key) }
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
