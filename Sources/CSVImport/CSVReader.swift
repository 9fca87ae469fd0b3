import APIModels
import Base

/// Reads a table as spreadsheets and other programs save it, in pieces of any size, so that its
/// memory does not depend on the size of the file.
///
/// It takes UTF-8, finds the separator and the header row by itself, and drops empty rows and
/// everything above the header. Bytes of a legacy code page become U+FFFD: the caller refuses them
/// in the cells that it uses, and other columns do no harm.
package struct CSVReader: Sendable {
    /// A row with some content.
    package struct Record: Equatable, Sendable {
        /// The line of the file in which it begins, from 1.
        package let line: Int
        /// Without surrounding whitespace.
        package let cells: [String]

        /// Empty for an absent column, and beyond the end of a short row.
        package subscript(column: Int?) -> String {
            column.flatMap { $0 < cells.count ? cells[$0] : nil } ?? ""
        }

        /// Whether it has content beyond the last column of a header.
        func exceeds(_ header: Record) -> Bool {
            cells.dropFirst(header.cells.count).contains { !$0.isEmpty }
        }
    }

    /// Why a file cannot be read.
    package enum Failure: Error, Equatable {
        /// It is a spreadsheet's own format, or an archive.
        case workbook
        /// Its first line shows that it has another encoding.
        case zeroBytes
        /// No row within `headerBytes` is a header.
        case noHeader
        case unclosedQuote(line: Int)
        /// A row exceeds `maxRecordBytes`.
        case longRecord(line: Int)
        /// A row has content beyond the last column, as after an unquoted `1,50`.
        case extraCells(line: Int)
    }

    /// The size limit of a row in UTF-8.
    package static let maxRecordBytes = 256 << 10
    /// The header must end within this many bytes of UTF-8.
    package static let headerBytes = 64 << 10
    private static let separators = Array(",;\t|".utf8)
    private static let byteOrderMark = Array("\u{feff}".utf8)
    /// ZIP, which includes .xlsx and .ods, then .xls and gzip.
    private static let binarySignatures: [[UInt8]] = [
        [0x50, 0x4b, 3, 4], [0xd0, 0xcf, 0x11, 0xe0], [0x1f, 0x8b],
    ]

    /// The header row. It is known before the first record is returned.
    package private(set) var header: Record?
    /// Whether a row with content beyond the last column is returned instead of being a failure.
    var returnsExtraCells = false
    /// Whether cells keep all their control characters. Otherwise every line end becomes a line
    /// feed, and the end-of-file mark of DOS is dropped.
    var isLiteral = false
    /// If it is set, the header is the last accepted row above the first row that passes this test.
    var isData: (@Sendable ([String]) -> Bool)?
    private(set) var isCommaSeparated = false
    private let isHeader: @Sendable ([String]) -> Bool
    /// The text that waits until the header is found.
    private var start: [UInt8] = []
    private var tokenizer: CSVTokenizer?

    /// A reader whose header is the first row that `isHeader` accepts.
    package init(isHeader: @escaping @Sendable ([String]) -> Bool) { self.isHeader = isHeader }

    /// Takes the next piece of the file, and returns the rows below the header that are complete.
    package mutating func read(_ piece: some Collection<UInt8>, isLast: Bool) throws(Failure)
        -> [Record]
    {
        var text = Array(piece)
        if header == nil {
            start += text
            guard isLast || start.count > Self.headerBytes else { return [] }
            (text, start) = (start, [])
            while text.starts(with: Self.byteOrderMark) {
                text.removeFirst(Self.byteOrderMark.count)
            }
            try findHeader(Array(text.prefix(Self.headerBytes)))
        }
        var records: [Record] = []
        try tokenizer?.read(text, isLast: isLast, into: &records)
        guard let header else { return [] }
        records.removeAll { $0.line <= header.line || $0.cells == header.cells }
        for record in records where !returnsExtraCells && record.exceeds(header) {
            throw .extraCells(line: record.line)
        }
        return records
    }

    /// A column's name without case, spaces and punctuation: `amountspent` for `Amount spent`.
    package static func key(ofColumn name: some StringProtocol) -> String {
        name.plain.lowercased().filter { $0.isLetter || $0.isNumber }
    }

    /// Chooses the separator that gives the earliest header, and then the widest.
    private mutating func findHeader(_ text: [UInt8]) throws(Failure) {
        guard !Self.binarySignatures.contains(where: { text.starts(with: $0) }) else {
            throw .workbook
        }
        let lineEnd = text.firstIndex(of: UInt8(ascii: "\n")) ?? text.count
        guard !text.prefix(lineEnd + 2).contains(0) else { throw .zeroBytes }
        for separator in Self.declaredSeparator(text).map({ [$0] }) ?? Self.separators {
            var (trial, records) = (CSVTokenizer(separator: separator), [Record]())
            // An error may be due to the wrong separator. A real one recurs when the file is read.
            try? trial.read(text, isLast: true, into: &records)
            if let isData {
                let end = records.firstIndex { isData($0.cells) } ?? 0
                records = records[..<end].reversed()
            }
            guard let found = records.first(where: { isHeader($0.cells) }) else { continue }
            if let header, (header.line, found.cells.count) <= (found.line, header.cells.count) {
                continue
            }
            header = found
            isCommaSeparated = separator == UInt8(ascii: ",")
            tokenizer = CSVTokenizer(separator: separator, isLiteral: isLiteral)
        }
        if header == nil { throw .noHeader }
    }

    /// The separator in Excel's first line `sep=;`.
    private static func declaredSeparator(_ text: [UInt8]) -> UInt8? {
        let line = text.drop { $0 == UInt8(ascii: "\"") }.prefix(5)
        let isDeclared = String(decoding: line.dropLast(), as: UTF8.self).lowercased() == "sep="
        return isDeclared ? line.last : nil
    }
}

extension Problem {
    /// A file that cannot be imported. `field` is the column concerned, or the parameter that
    /// resolves the problem, and `value` is the content of the cell.
    package static func invalidFile(
        _ detail: String, _ rule: Rule, field: String, line: Int? = nil, value: String? = nil,
        hint: String
    ) -> Problem {
        let shown = value.map { String(String.UnicodeScalarView($0.unicodeScalars.prefix(100))) }
        let place = (line.map { "Line \($0): " } ?? "") + (shown.map { "\"\($0)\" " } ?? "")
        var problem = invalid(place + detail, rule, field: field, hint: hint)
        (problem.line, problem.value) = (line, shown)
        return problem
    }

    /// The response to a file that cannot be read.
    package init(_ failure: CSVReader.Failure) {
        self =
            switch failure {
            case .workbook:
                .invalidFile(
                    "The file is a workbook or an archive.", .type, field: "file",
                    hint: "Save it as CSV UTF-8.")
            case .zeroBytes:
                .invalidFile(
                    "The file \(TextFile.zeroBytes).", .type, field: "encoding",
                    hint: "Save it as CSV UTF-8.")
            case .noHeader:
                .invalidFile(
                    "The file has no header row.", .required, field: "header",
                    hint: "Name the columns in the first row, and save the file as CSV UTF-8.")
            case .unclosedQuote(let line):
                .invalidFile(
                    "A quotation mark is not closed.", .format, field: "file", line: line,
                    hint: "Close or remove it.")
            case .longRecord(let line):
                .invalidFile(
                    "The row exceeds \(CSVReader.maxRecordBytes >> 10) KiB.", .length,
                    field: "file", line: line, hint: "Remove the columns that are not imported.")
            case .extraCells(let line):
                .invalidFile(
                    "The row has more cells than the header.", .count, field: "file", line: line,
                    hint: "Put quotation marks around values that contain the separator.")
            }
    }
}
