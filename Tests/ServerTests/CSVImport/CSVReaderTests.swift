import Foundation
import Testing

@testable import APIModels
@testable import CSVImport

@Suite struct CSVReaderTests {
    private static let table = "id,name\n1,\"Zoë, \"\"Z\"\"\n😀\"\n2,李\n"
    private static let cells = [["1", "Zoë, \"Z\"\n😀"], ["2", "李"]]

    private func read(_ bytes: [UInt8], piece: Int = 1 << 20) throws -> [CSVReader.Record] {
        var reader = CSVReader { $0.map { CSVReader.key(ofColumn: $0) }.contains("id") }
        var records: [CSVReader.Record] = []
        for start in stride(from: 0, to: bytes.count, by: piece) {
            records += try reader.read(bytes[start...].prefix(piece), isLast: false)
        }
        return try records + reader.read([], isLast: true)
    }

    @Test(arguments: [
        table, "\u{feff}" + table, table.replacing("\n", with: "\r\n"),
        table.replacing("\n", with: "\r"), table + "\u{1a}", String(table.dropLast()),
        "Report; of \"May\"\n\n,\n" + table + ",\n \nid,name\n",
        "ID;Name\n1;\"Zoë, \"\"Z\"\"\n😀\"\n\n2;李", "sep=:\nid:name\n1:\"Zoë, \"\"Z\"\"\n😀\"\n2:李",
        "\"Id\"\tname\n 1 \t \"Zoë, \"\"Z\"\"\n😀\" \n2\t李\u{a0}\n",
    ])
    func `Every way of saving a table gives the same cells`(text: String) throws {
        for piece in [1, 3, 1000] {
            #expect(try read(Array(text.utf8), piece: piece).map(\.cells) == Self.cells)
        }
    }

    @Test(arguments: [String.Encoding.utf16LittleEndian, .utf16BigEndian])
    func `UTF-16 with a byte order mark gives the same cells`(encoding: String.Encoding) throws {
        let bytes = Array(try #require(("\u{feff}" + Self.table).data(using: encoding)))
        let reader = CSVReader { $0.first == "id" }
        let records = try #require(try ImportTable.find(in: bytes, readers: [reader])).sample
        #expect(records.map(\.cells) == Self.cells)
        #expect(records.map(\.line) == [2, 4])
    }

    @Test(arguments: [String.Encoding.utf16LittleEndian, .utf16BigEndian, .utf32])
    func `Another encoding is named as the cause`(encoding: String.Encoding) throws {
        let bytes = Array(try #require("姓名\n李\n".data(using: encoding)))
        let problem = #expect(throws: Problem.self) {
            try ImportTable.find(in: bytes, readers: [CSVReader { _ in true }])
        }
        #expect(problem?.field == "encoding")
    }

    @Test func `A space after a quoted word is kept`() throws {
        let records = try read(Array("id,name\n\"1\" ,\"Joe\" Smith".utf8))
        #expect(records.map(\.cells) == [["1", "Joe Smith"]])
    }

    @Test func `Rows are returned before the file ends`() throws {
        var reader = CSVReader { $0.first == "id" }
        let row = "1," + String(repeating: "x", count: 1000) + "\n"
        let start = "id,name\n" + String(repeating: row, count: 70) + "2,\"a"
        #expect(try reader.read(Array(start.utf8), isLast: false).count == 70)
        let rest = try reader.read(Array("b\"\n".utf8), isLast: false)
        #expect(rest == [CSVReader.Record(line: 72, cells: ["2", "ab"])])
    }

    @Test func `A broken file is refused with its line`() {
        let cases: [(String, CSVReader.Failure)] = [
            ("", .noHeader), ("a,b\n1,2", .noHeader), ("PK\u{3}\u{4}id", .workbook),
            ("id,name\n1,\"a\n2,b", .unclosedQuote(line: 2)),
            ("id,name\n1,\"a\n2,\"b\"\n", .unclosedQuote(line: 2)),
            ("id,name\n\n1,12,50", .extraCells(line: 3)),
            ("id\n" + String(repeating: "x", count: 300_000), .longRecord(line: 2)),
        ]
        for (text, failure) in cases { #expect(throws: failure) { try read(Array(text.utf8)) } }
    }
}
