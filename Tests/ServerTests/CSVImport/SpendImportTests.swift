import Routing
import Testing
import Wire

@testable import APIModels
@testable import CSVImport

@Suite struct SpendImportTests {
    private static let head = "day;link;amount;currency\n"

    private func read(_ bytes: [UInt8], _ options: SpendImport.Options = .init()) throws(Problem)
        -> [String]
    {
        let names: [(code: Text, name: Text)] = [
            ("ad", "Spring Sale"), ("fit", "Total Fitness"), ("a", "Twin"), ("b", "Twin"),
        ]
        let links = names.enumerated().map { place, link in
            Link(
                id: LinkID(Int64(place + 1)), createdAt: LogTime(milliseconds: 0),
                settings: LinkSettings(code: link.code, name: link.name, project: ProjectID(9)))
        }
        return try SpendImport(bytes, links: links, today: 20_634, options).entries.map {
            "\($0.link) \(SpendEntry.text(ofDay: $0.day)) \($0.amount?.description ?? "none")"
        }
    }

    private func read(_ text: String, _ options: SpendImport.Options = .init()) throws(Problem)
        -> [String]
    {
        try read(Array(text.utf8), options)
    }

    @Test(arguments: [
        "2026-03-14", "2026/3/14", "20260314", "14.03.2026", "14/03/2026", "3/14/26", "14-Mar-26",
        "Sat, Mar 14, 2026", "14th March 2026", "2026年3月14日", "2026-03-14T00:00:00Z",
        "3/14/2026 12:00:00 AM", "２０２６-０３-１４",
    ])
    func `Dates are read as people write them`(day: String) throws {
        #expect(try read(Self.head + "\(day);ad;5;usd") == ["1 2026-03-14 5.00 USD"])
    }

    @Test(arguments: [
        "1234.5", "1234,50", "1,234.50", "1.234,50", "1\u{202f}234,50 €", "1'234.50",
        "EUR 1234.500",
        "1234.5000000000002", "١٢٣٤٫٥", "１２３４．５ ＥＵＲ",
    ])
    func `Amounts are read as people write them`(amount: String) throws {
        #expect(try read(Self.head + "2026-03-14;ad;\(amount);ＥＵＲ") == ["1 2026-03-14 1234.50 EUR"])
    }

    @Test(arguments: ["1", "AD", "spring  sale", "https://go.example.com/ad?utm_source=x", "'ad"])
    func `A link is named by its ID, code, name or URL`(name: String) throws {
        #expect(try read(Self.head + "2026-03-14;\(name);5;USD") == ["1 2026-03-14 5.00 USD"])
    }

    @Test func `Reports of ad platforms are added up without their totals`() throws {
        let meta = """
            Reporting starts,Reporting ends,Campaign name,Ad set name,Amount spent (USD)
            2026-03-01,2026-03-02,,,7
            2026-03-01,2026-03-01,Spring Sale,A,1.5
            2026-03-01,2026-03-01,Spring Sale,B,2.5
            2026-03-02,2026-03-02,Total Fitness,A,3
            """
        let google = """
            Campaign report
            "March 1, 2026 - March 2, 2026"
            Day\tCampaign status\tCampaign\tCurrency code\tCost\tCost / conv.
            2026-03-01\tEnabled\tSpring Sale\tUSD\t4.00\t1
            2026-03-02\tEnabled\tTotal Fitness\tUSD\t3.00\t1
            2026-03-02\tPaused\tOther\tUSD\t --\t --
            2026-03-02\tTotal: Account\t --\tUSD\t3.00\t1
            \tTotal of 2 results\t\tUSD\t7.00\t1
            """
        let entries = ["1 2026-03-01 4.00 USD", "2 2026-03-02 3.00 USD"]
        #expect(try read(meta) == entries)
        // The import asks about "Total Fitness", which repeats the row of the account.
        var options = SpendImport.Options()
        options.possibleTotals.byLine = [5: .count]
        #expect(try read(google, options) == entries)
    }

    @Test(arguments: [
        "Campaign name,Day,Amount spent (USD),Reporting ends\n,,5,\nad,2026-03-01,5,2026-03-01",
        "Reporting starts,Reporting ends,Ad set name,Amount spent (USD)\n"
            + "2026-03-01,2026-03-01,,5\n2026-03-01,2026-03-01,A,5",
        "День,Статус,Кампания,Расходы (USD)\n2026-03-01,Включено,ad,5\n"
            + "2026-03-01,Итого (Аккаунт), --,5",
        "Date,Link,Cost (USD)\n2026-03-01,ad,5\n2026-03-01 Total,,5\n,ad Total,5\nTotal,ad,5",
        "Date,Link,Cost (USD)\n2026-03-01,ad,5\n2026-03-02,ad, $-  \n2026-03-03,ad,- USD",
    ])
    func `Totals and dashes are skipped when all rows have one link`(file: String) throws {
        var options = SpendImport.Options()
        options.link = LinkID(1)
        #expect(try read(file, options) == ["1 2026-03-01 5.00 USD"])
    }

    @Test(arguments: ["2026-02-30,ad,Grand opening,5", ",ad,Total Fitness,5", "46082,fit,Sum up,5"])
    func `An ad's name does not hide a bad date`(row: String) {
        let problem = #expect(throws: Problem.self) { try read("Day,Link,Ad,Cost (USD)\n" + row) }
        #expect(problem?.field == "day")
    }

    @Test(arguments: [
        "Berichtsstart,Berichtsende,Name der Kampagne,Ausgegebener Betrag (EUR)",
        "Inicio del informe,Fin del informe,Nombre de la campaña,Importe gastado (EUR)",
        "Дата начала отчетности,Дата окончания отчетности,Название кампании,Сумма затрат (EUR)",
        "报告开始日期,报告结束日期,广告系列名称,已花费金额 (EUR)",
    ])
    func `Meta's reports are read in other languages`(header: String) throws {
        #expect(try read(header + "\n2026-03-01,2026-03-01,ad,5") == ["1 2026-03-01 5.00 EUR"])
        let problem = #expect(throws: Problem.self) {
            try read(header + "\n2026-03-01,2026-03-07,ad,5")
        }
        #expect(problem?.field == "day")
    }

    @Test func `An export from another cluster finds its links by their codes`() throws {
        let head = "day,link,name,code,amount,currency\n2026-03-01,"
        #expect(try read(head + "1,Old,fit,5,USD") == ["2 2026-03-01 5.00 USD"])
        #expect(try read(head + "1,Old,ad,5,USD") == ["1 2026-03-01 5.00 USD"])
        let problem = #expect(throws: Problem.self) { try read(head + "1,Old,gone,5,USD") }
        #expect(problem?.field == "link")
    }

    @Test func `A date is preferred to the day of the week`() throws {
        let file = "Day,Date,Link,Cost (USD)\nSun,2026-03-01,ad,5"
        #expect(try read(file) == ["1 2026-03-01 5.00 USD"])
    }

    @Test func `Other rows or options settle an ambiguous value`() throws {
        let row = Self.head + "01/02/2026;ad;1.234;EUR\n"
        #expect(try read(row + "13/02/2026;ad;0,50;EUR").first == "1 2026-02-01 1234.00 EUR")
        var options = SpendImport.Options()
        (options.dateOrder, options.decimalMark) = (.mdy, .comma)
        #expect(try read(row, options) == ["1 2026-01-02 1234.00 EUR"])
        (options.link, options.currency) = (LinkID(2), Currency("CAD"))
        #expect(try read("Date,Spend\n2026-03-01,$5", options) == ["2 2026-03-01 5.00 CAD"])
        (options.link, options.skipsUnknownLinks) = (nil, true)
        #expect(try read(Self.head + "2026-03-01;other;5;\n2026-03-01;ad;0;", options).count == 1)
    }

    @Test(arguments: [
        ("01/02/2026;ad;5;USD", "dateOrder"), ("2026-03-01;ad;1,234;USD", "decimalMark"),
        ("2026-03-01;ad;1.234;USDT", "decimalMark"), ("2026-02-30;ad;5;USD", "day"),
        ("46082;ad;5;USD", "day"), ("2062-03-01;ad;5;USD", "day"),
        ("2026-03-01;ad;-5;USD", "amount"), ("2026-03-01;ad;(5);USD", "amount"),
        ("2026-03-01;ad;5k;USD", "amount"), ("2026-03-01;ad;1E+3;USD", "amount"),
        ("2026-03-01;ad;0.001;USD", "amount"), ("2026-03-01;ad;1,23,4;USD", "amount"),
        ("2026-03-01;ad;$5;", "currency"), ("2026-03-01;ad;5 €;USD", "currency"),
        ("2026-03-01;other;5;USD", "link"), ("2026-03-01;twin;5;USD", "link"),
        ("2026-03-01;;5;USD", "link"),
    ])
    func `A doubtful row is refused by line and cause`(row: String, field: String) {
        let problem = #expect(throws: Problem.self) { try read(Self.head + row) }
        #expect(problem?.field == field)
        #expect(problem?.line == 2)
    }

    @Test func `A legacy code page matters only in the cells that are used`() throws {
        let start = Array("note;day;amount;currency;link\n".utf8)
        let row = Array(";2026-03-01;5;USD;ad".utf8)
        #expect(try read(start + [0xe9] + row).count == 1)
        let problem = #expect(throws: Problem.self) { try read(start + row + [0xe9]) }
        #expect(problem?.field == "encoding")
    }

    @Test func `Periods, mixed currencies and repeated columns are refused`() {
        let files = [
            "Reporting starts,Reporting ends,Link,Spend (USD)\n2026-03-01,2026-03-07,ad,5": "day",
            Self.head + "2026-03-01;ad;5;USD\n2026-03-01;ad;6;EUR": "currency",
            "day,link,cost (USD),cost (EUR)\n": "header", "day,cost\n": "link",
        ]
        for (file, field) in files {
            let problem = #expect(throws: Problem.self) { try read(file) }
            #expect(problem?.field == field)
        }
    }
}
