import Routing
import RoutingModel
import Testing
import Wire

@testable import APIModels
@testable import CSVImport

@Suite struct CustomerFileTests {
    private static let schema = numbered(
        CustomerSchema(
            fields: [
                .init(key: "city", label: "城市", kind: .text),
                .init(key: "spent", label: "Total spent", kind: .number),
                .init(key: "born", label: "Birthday", kind: .date),
                .init(key: "plan", label: "Plan", kind: .choice, choices: ["Free", "Pro"]),
                .init(key: "trial", label: "Trial", kind: .boolean),
                .init(key: "crm", label: "CRM", kind: .link),
            ], tags: [.init(name: "VIP"), .init(name: "R;D")]))

    /// Numbers the tags and fields, as the state machine does.
    private static func numbered(_ schema: CustomerSchema) -> CustomerSchema {
        var schema = schema
        for place in schema.fields.indices { schema.fields[place].number = UInt32(place + 1) }
        for place in schema.tags.indices { schema.tags[place].number = UInt32(place + 1) }
        return schema
    }

    private func read(
        _ text: String, _ configure: (inout CustomerFile.Options) -> Void = { _ in }
    ) throws(Problem) -> CustomerFile {
        var options = CustomerFile.Options()
        configure(&options)
        return try CustomerFile(Array(text.utf8), schema: Self.schema, options)
    }

    private func customers(_ file: CustomerFile) -> [ImportedCustomer] {
        var rows = file.rows(in: Self.numbered(file.schema))
        return rows.next(.max).map(\.customer)
    }

    /// For each cell of a column, the stored value or the reason of its rejection.
    private func column(
        _ key: String, _ cells: [String],
        _ configure: (inout CustomerFile.Options) -> Void = { _ in }
    ) throws -> [String] {
        let rows = cells.enumerated().map { "\($0 + 2)\t\($1)\n" }
        let file = try read("id\t\(key)\n" + rows.joined(), configure)
        let valid = customers(file).map {
            (Int($0.user.rawValue), $0.values.first?.text.string ?? "")
        }
        let rejected = file.preview.rejected.map { ($0.line, $0.reason) }
        return (valid + rejected).sorted { $0.0 < $1.0 }.map(\.1)
    }

    private func problem(_ bytes: [UInt8], mapping: [String: String] = [:]) -> String? {
        var options = CustomerFile.Options()
        options.mapping = mapping
        do {
            _ = try CustomerFile(bytes, schema: Self.schema, options)
            return nil
        } catch {
            return "\(error.field ?? "").\(error.rule?.rawValue ?? "")"
                + (error.line.map { " \($0)" } ?? "")
        }
    }

    @Test func readsTheNotationsOfPrograms() throws {
        let texts = [#"="0049""#, #"="a""b""#, #"="""#, #"="a"&"b""#, "NaN", "<NA>"]
        #expect(try column("city", texts) == ["0049", "a\"b", "", texts[3], "", ""])
        #expect(try column("spent", ["None", "nan", #"="12""#]) == ["", "", "12"])
        let file = try read(
            "id,first_name,last_name,username,language,tags,city\n"
                + "584123456,Ana,None,None,nan,None,None")
        let ana = try #require(customers(file).first)
        #expect([ana.name, ana.username, ana.language] == ["Ana", "", ""] && ana.tags.isEmpty)
        #expect(ana.values.map(\.text) == ["None"])
        #expect(file.preview.warnings.map(\.code) == [.possiblyEmpty])
    }

    @Test(
        arguments: [
            (#"["a","b, c","\u4e2d",7,null]"#, ["a", "b, c", "中", "7"]), ("[]", []), ("{}", []),
            (#"['a', "b's", 'c\'d']"#, ["a", "b's", "c'd"]), ("['a' 'b']", ["a", "b"]),
            (#"{a,"b c",d}"#, ["a", "b c", "d"]), ("[A], [B]", ["[A]", "[B]"]),
            (#"[{"name":"a"}]"#, nil), ("[{'name': 'a'}]", nil), (#"{"a":1}"#, nil),
        ] as [(String, [String]?)])
    func readsAnArrayOfTags(_ cell: String, _ tags: [String]?) throws {
        #expect(try read("id\ttags\n584123456\t\(cell)").preview.sample.first?.tags == tags)
    }

    @Test func readsAnOptOutInAFormula() throws {
        let file = try read("id,unsubscribed\n584123456,=\"1\"\n391827465,=\"0\"")
        #expect(customers(file).map(\.isUnsubscribed) == [true, false])
        #expect(file.preview.warnings.isEmpty)
    }

    @Test func correctsOrQuestionsOtherLanguageCodes() throws {
        let file = try read("id,language\n584123456,CN\n391827465,eng\n726354819,fil\n465738291,cz")
        #expect(customers(file).map(\.language) == ["zh", "en", "fil", "cz"])
        #expect(file.preview.warnings.map(\.code) == [.unknownLanguage])
        #expect(file.preview.warnings.map(\.value) == ["cz"])
    }

    @Test(arguments: [
        "telegramId,name,username,language,tags,unsubscribed,spent,born,plan\n"
            + "584123456,Zoë Li,zoe,pt-br,\"VIP, new\",true,1234.5,1990-03-25,Pro\n",
        "\u{feff}sep=;\r\nMy list, March\r\n;;\r\nID;User ID;First name;LAST_NAME;Handle;Locale;"
            + "Labels;Opted out;Total Spent;Birthday;PLAN\r\n\r\n"
            + "7;584.123.456;Zoë;Li;@zoe;pt_BR;vip|new;WAHR;1.234,50 €;25.03.1990;pro\r\n",
        "客户名单\n用户ID\t姓名\t用户名\t语言\t标签\t已退订\tfields.spent\tborn\tplan\t城市\n"
            + "'584123456\tZoë Li\0\thttps://t.me/zoe\tPT-BR\tVIP、new\t是\t"
            + "1,234.5\t1990年3月25日\tPro\tNULL",
        "chat_id,name,surname,username,lang,tag,tag,subscribed,spent,born,plan\n"
            + "584123456.0,Zoë,Li,zoe,pt-BR,VIP,new,no,\"1234,5\",3/25/1990 0:00,Pro",
    ])
    func `Every way of writing a list gives the same customer`(text: String) throws {
        var wanted = ImportedCustomer(user: TelegramID(584_123_456))
        (wanted.name, wanted.username, wanted.language) = ("Zoë Li", "zoe", "pt-br")
        (wanted.tags, wanted.isUnsubscribed) = ([1, 3], true)
        wanted.values = [
            .init(field: 2, text: "1234.5"), .init(field: 3, text: "1990-03-25"),
            .init(field: 4, text: "Pro"),
        ]
        let file = try read(text)
        #expect(customers(file) == [wanted])
        #expect(file.preview.newTags == ["new"] && file.preview.rejectedCount == 0)
        var utf16: [UInt8] = [0xff, 0xfe]
        for unit in text.utf16 { utf16 += [UInt8(unit & 0xff), UInt8(unit >> 8)] }
        #expect(customers(try CustomerFile(utf16, schema: Self.schema, .init())) == [wanted])
    }

    @Test func `A faulty row is rejected by name, and adds no tag`() throws {
        let rows = [
            "5.84E+08": "id_in_scientific_notation", "\"5,84123E+08\"": "id_in_scientific_notation",
            ",Ana": "missing_id", "@ana": "invalid_id", "+4712345678": "invalid_id",
            "0": "invalid_id", "-1001234": "group_id", "1,Ana": "duplicate_id",
            "2,,,,,,,x": "extra_cells", "2,??? ??": "lost_characters",
            "2,\(String(repeating: "é", count: 257))": "too_long", "2,,a b": "invalid_username",
            "2,,,Klingon": "invalid_language", "2,,,,new,maybe": "invalid_boolean",
            "2,,,,\(String(repeating: "x", count: 65))": "invalid_name",
            "2,,,,,,7.9E+10": "scientific_notation",
        ]
        for (row, reason) in rows {
            let file = try read("id,name,username,language,tags,unsubscribed,city\n1\n\n\(row)\n3")
            #expect(file.preview.rejected.map { "\($0.line) \($0.reason)" } == ["4 \(reason)"])
            #expect(customers(file).map(\.user.rawValue) == [1, 3] && file.schema == Self.schema)
        }
        let rejected = try read("User ID\n5.84E+08\n7\n7").preview.rejected
        #expect(rejected[0].detail.hasPrefix("\"5.84E+08\" in the column \"User ID\" is in scien"))
        #expect(rejected.map(\.firstLine) == [nil, 3])
    }

    @Test func `A rejected row whose cells may have shifted unsubscribes nobody`() throws {
        let file = try read(
            "telegramId,subscribed,born,city\n584123456,no,Oslo\n584123457,no,never,\n"
                + "584123458,no,never,Oslo,Norway\n5.84123E+08,no,,")
        #expect(file.preview.rejectedCount == 4)
        #expect(file.rejectedOptOuts == [TelegramID(584_123_457)])
    }

    @Test func `A rejected row still unsubscribes its customer`() throws {
        let file = try read(
            "id,subscribed,born\n1,yes\n1,no\n2,no,never\n2,yes\n3,no\n3,no\n4\n4,yes\n5,no,never")
        #expect(customers(file).map(\.isUnsubscribed) == [true, true, true, false])
        #expect(file.preview.sample.map(\.unsubscribed) == [true, true, true, false])
        #expect(file.preview.unsubscribed == 4 && file.rejectedOptOuts == [TelegramID(5)])
        #expect(file.preview.rejected.map(\.line) == [3, 4, 7, 9, 10])
    }

    @Test func `Any of several columns unsubscribes a customer`() throws {
        let file = try read(
            "id,Unsubscribed,Do not contact,Subscribed,Opted in\n"
                + "1,no,yes,yes,yes\n2,no,no,yes,no\n3,no,no,yes,yes")
        #expect(customers(file).map(\.isUnsubscribed) == [true, true, false])
    }

    @Test func `An export quotes tags only where they would be misread`() {
        let cells = [
            ["VIP", "new"]: "VIP, new", [#""Hot" lead"#, #""q""#]: #""Hot" lead, "q""#,
            ["a, b", "c"]: #""a, b", c"#, ["\"a", "b"]: "\"\"\"a\", b",
        ]
        for (names, cell) in cells {
            #expect(TagList.text(names) == cell && TagList.names(in: cell, isExport: true) == names)
        }
    }

    @Test func `An ambiguous date or number needs another row or an option`() throws {
        #expect(try column("born", ["1/2/1990", "2/2/1990"]) == ["ambiguous_date", "1990-02-02"])
        #expect(try column("born", ["1/2/1990", "25/2/1990"]) == ["1990-02-01", "1990-02-25"])
        #expect(try column("born", ["1/2/1990", "25/2/1990", "2/25/1990"])[0] == "ambiguous_date")
        #expect(try column("born", ["1/2/1990"]) { $0.dateOrder = .mdy } == ["1990-01-02"])
        #expect(
            try column("born", ["3/25/85", "45000", "2023-02-29", "-"])
                == ["short_year", "invalid_date", "invalid_date", ""])
        #expect(try column("spent", ["1.234", "-07"]) == ["ambiguous_number", "-7"])
        #expect(try column("spent", ["1.234", "-2,5"]) == ["1234", "-2.5"])
        #expect(
            try column("spent", ["1.234", "2,5", "5k"]) { $0.decimalMark = .point }
                == ["1.234", "invalid_number", "invalid_number"])
    }

    @Test func `Each type of field checks its cells`() throws {
        #expect(try column("trial", ["TRUE", "否", "2"]) == ["true", "false", "invalid_boolean"])
        #expect(
            try column("crm", ["https://a.example", "a"]) == ["https://a.example", "invalid_link"])
        #expect(try column("plan", ["FREE", "Gold", "gold"]) == ["Free", "Gold", "Gold"])
        #expect(
            try column("plan", (1...99).map { "p\($0)" }).suffix(2) == ["p98", "too_many_choices"])
        #expect(try column("tags", (1...99).map { "t\($0)" }).suffix(2) == ["", "too_many_tags"])
        #expect(customers(try read("id,tags\n1,\"vip, r;d\"")).map(\.tags) == [[1, 2]])
        let header = (1...9).map { ",fields.f\($0)" }.joined()
        let cells = String(repeating: "," + String(repeating: "x", count: 1000), count: 9)
        #expect(
            try read("id\(header)\n1\(cells)").preview.rejected.map(\.reason) == ["profile_full"])
    }

    @Test func `A mapping overrides the headers and adds fields`() throws {
        let text = "Title\nNummer,Wer,Stufe,Plan\n584123456,Ana,Gold,Pro\n584123457,Bo,,id\n"
        let unmapped = try read(text)
        #expect(!unmapped.hasIDColumn && unmapped.preview.valid == 0)
        #expect(unmapped.preview.columns.map(\.samples)[1] == ["Ana", "Bo"])
        let file = try read(text) {
            $0.mapping = [
                "NUMMER": "telegramId", "#2": "name", "Stufe": "fields.tier:choice",
                "Plan": "ignore",
            ]
        }
        #expect(
            file.preview.columns.map(\.target)
                == ["telegramId", "name", "fields.tier:choice", "ignore"])
        #expect(
            file.schema.fields.last
                == CustomerField(key: "tier", label: "Stufe", kind: .choice, choices: ["Gold"]))
        #expect(customers(file).map(\.values) == [[.init(field: 7, text: "Gold")], []])
        let faults = [
            ["Nope": "name"]: "reference", ["#0": "name"]: "reference", ["Wer": "nom"]: "choice",
            ["Wer": "fields.1"]: "choice", ["Wer": "fields.city:date"]: "conflict",
            ["Wer": "name", "#3": "name"]: "unique",
        ]
        for (mapping, rule) in faults {
            #expect(problem(Array(text.utf8), mapping: mapping) == "mapping.\(rule)")
        }
    }

    @Test func `A file that cannot be read is refused as a whole`() {
        #expect(problem(Array("id,name\n1,Ana\n2,Zo".utf8) + [0xeb]) == "encoding.format 3")
        #expect(problem([0xd3, 0xc3, 0xbb, 0xa7] + Array("ID\n1".utf8)) == "encoding.format 1")
        #expect(problem([0x50, 0x4b, 3, 4, 0xff]) == "file.type")
        #expect(problem([]) == "header.required")
        #expect(problem(Array("584123456,Ana,id\n584123457,Bo,en".utf8)) == "header.required")
        #expect(problem(Array("id,name\n1,\"Ana\n2,Bo".utf8)) == "file.format 2")
    }

    @Test func `The cells of an export come back unchanged`() throws {
        let values = [
            "=1+1", "'=1", "''-1", "'a", "a\u{1a}b", "+47 123", "a;=b;'@c", "a\r\n-b\rc\nd", "NULL",
            "??",
            "\"=x\"",
        ]
        let tags = ["=a, b", "a", "b", "\"q\"", "x;-y|z"]
        let rows = values.enumerated().map { place, value in
            let cells = [
                "\(place + 1)", value, "", "x", "", "", "", TagList.text(tags), value, "1.234",
            ]
            return cells.map(CSV.reversibleCell).joined(separator: ",") + ",false\r\n"
        }
        let file = try read(
            "telegramId,name,username,language,linkId,link,lastActiveAt,tags,fields.note,"
                + "fields.spent,unsubscribed\r\n" + rows.joined())
        #expect(
            customers(file).map { $0.values.map(\.text.string) } == values.map { [$0, "1.234"] })
        #expect(file.preview.newTags == tags && file.preview.sample[0].name == "=1+1")
        #expect(file.preview.newFields.map(\.label) == ["note"])
    }

    @Test func `Batches cover a file of many pieces, and the list of rejections is limited`() throws
    {
        let count = CustomerFile.maxRejected + 1
        let file = try read("id,name\n" + (1...count).map { "\($0),Ana\nx\n" }.joined())
        #expect(file.preview.rejectedCount == count)
        #expect(file.preview.rejected.count == CustomerFile.maxRejected)
        var rows = file.rows(in: Self.schema)
        let batches = (0..<4).map { _ in rows.next(4000) }
        #expect(batches.map(\.count) == [4000, 4000, 2001, 0])
        #expect(batches.joined().map(\.customer.user) == file.users)
        #expect(batches.joined().allSatisfy { $0.line == 2 * Int($0.customer.user.rawValue) })
    }
}
