import Base
import Wire

/// The header and the rows of a customer file. It holds only one piece's rows at a time, and a
/// copy continues from the same place.
struct CustomerTable: Sendable {
    private static let maxColumns = 500
    private static let pieceBytes = 64 << 10
    /// The first columns of Roundhouse's own export.
    private static let exportColumns = [
        "telegramId", "name", "username", "language", "linkId", "link", "lastActiveAt", "tags",
    ]

    let header: CSVReader.Record
    /// Whether Roundhouse wrote the header. The cells of such a file are taken literally.
    let isExport: Bool
    private let bytes: [UInt8]
    private var reader: CSVReader
    private var offset = 0
    private var pending: ArraySlice<CSVReader.Record> = []

    /// `idNames` are further headers that mean the Telegram ID.
    init(_ bytes: [UInt8], idNames: [String]) throws(Problem) {
        let found = try Self.findHeader(in: bytes, idNames: idNames)
        try Self.checkEncoding(of: bytes)
        guard let found, !found.header.cells.contains(where: Self.looksLikeID) else {
            throw .invalidFile(
                "The file has no header row.", .required, field: "header",
                hint: "Add a first row that names the columns, such as telegramId,name,tags.")
        }
        guard found.header.cells.dropFirst(Self.maxColumns).allSatisfy(\.isEmpty) else {
            throw .invalidFile(
                "The file has more than \(Self.maxColumns) columns.", .limit, field: "header",
                hint: "Remove the columns that are not imported.")
        }
        header = .init(
            line: found.header.line, cells: Array(found.header.cells.prefix(Self.maxColumns)))
        isExport = header.cells.starts(with: Self.exportColumns)
        (self.bytes, reader) = (bytes, found.reader)
        (reader.returnsExtraCells, reader.isLiteral) = (true, isExport)
    }

    /// The next row; nil at the end.
    mutating func next() throws(Problem) -> CSVReader.Record? {
        while pending.isEmpty, offset <= bytes.count {
            let piece = bytes[offset...].prefix(Self.pieceBytes)
            offset += Self.pieceBytes
            do {
                pending = try reader.read(piece, isLast: offset > bytes.count)[...]
            } catch {
                throw Problem(error, columns: "a column telegramId")
            }
        }
        return pending.popFirst()
    }

    /// The header, and an unused reader that finds it. A file whose columns have unknown names
    /// still has a header, so that a person can map them.
    private static func findHeader(in bytes: [UInt8], idNames: [String]) throws(Problem)
        -> (header: CSVReader.Record, reader: CSVReader)?
    {
        let ids = Set(idNames.map { CSVReader.key(ofColumn: $0) }).subtracting([""])
            .union(CustomerColumns.idNames)
        let tests: [@Sendable ([String]) -> Bool] = [
            { row($0, namesOneOf: ids) },
            { isWide($0) && row($0, namesOneOf: CustomerColumns.allNames) },
            isWide, { $0.first?.lowercased().hasPrefix("sep=") == false },
        ]
        // UTF-32 takes four bytes for each one of the reader's.
        let start = bytes.prefix(4 * CSVReader.headerBytes + 4)
        for test in tests {
            var probe = CSVReader(isHeader: test)
            do {
                _ = try probe.read(start, isLast: true)
            } catch {
                // A fault in a row recurs when the whole file is read.
                if error == .workbook { throw Problem(error, columns: "") }
            }
            if let header = probe.header { return (header, CSVReader(isHeader: test)) }
        }
        return nil
    }

    /// A row of data may have such a word too: `id` is the code for Indonesian.
    private static func row(_ cells: [String], namesOneOf names: Set<String>) -> Bool {
        !cells.contains(where: looksLikeID)
            && cells.contains { names.contains(CSVReader.key(ofColumn: $0)) }
    }

    private static func isWide(_ cells: [String]) -> Bool { cells.count { !$0.isEmpty } > 1 }

    private static func looksLikeID(_ cell: String) -> Bool {
        cell.utf8.count >= 5 && cell.utf8.allSatisfy(\.isDigit)
    }

    /// A legacy code page cannot be told from another, and a wrong guess would garble names.
    private static func checkEncoding(of bytes: [UInt8]) throws(Problem) {
        guard TextFile.codeUnit(of: bytes).width == 1 else { return }
        do {
            _ = try UTF8Span(validating: bytes.span)
        } catch {
            let before = bytes.prefix(error.byteOffsets.lowerBound)
            let lineEnds = "\n\r".utf8.map { end in before.count { $0 == end } }
            throw .invalidFile(
                "The file is not UTF-8 or UTF-16 text.", .format, field: "encoding",
                line: max(lineEnds[0], lineEnds[1]) + 1, hint: "Save it as CSV UTF-8.")
        }
    }
}
