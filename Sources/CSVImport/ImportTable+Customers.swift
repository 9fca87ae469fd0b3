import APIModels
import Base
import Wire

// Finds the table in a file of customers.
extension ImportTable {
    /// The first columns of Roundhouse's own export.
    private static let exportColumns = [
        "telegramId", "name", "username", "language", "linkId", "link", "lastActiveAt", "tags",
    ]

    /// Whether Roundhouse wrote the header. The cells of such a file are taken literally.
    var isCustomerExport: Bool { header.cells.starts(with: Self.exportColumns) }

    /// `idNames` are further headers that mean the Telegram ID. A file whose columns have unknown
    /// names still has a header, so that a person can map them.
    static func ofCustomers(_ bytes: [UInt8], idNames: [String]) throws(Problem) -> ImportTable {
        let ids = Set(idNames.map { CSVReader.key(ofColumn: $0) }).subtracting([""])
            .union(CustomerColumns.idNames)
        let tests: [@Sendable ([String]) -> Bool] = [
            { row($0, namesOneOf: ids) },
            { isWide($0) && row($0, namesOneOf: CustomerColumns.allNames) },
            isWide, { $0.first?.lowercased().hasPrefix("sep=") == false },
        ]
        let found = try find(in: bytes, readers: tests.map { CSVReader(isHeader: $0) })
        try checkEncoding(of: bytes)
        guard var table = found, !table.header.cells.contains(where: looksLikeID) else {
            throw .invalidFile(
                "The file has no header row.", .required, field: "header",
                hint: "Add a first row that names the columns, such as telegramId,name,tags.")
        }
        guard table.header.cells.count <= maxColumns else {
            throw .invalidFile(
                "The file has more than \(maxColumns) columns.", .limit, field: "header",
                hint: "Remove the columns that are not imported.")
        }
        table.reader.returnsExtraCells = true
        table.reader.isLiteral = table.isCustomerExport
        return table
    }

    /// A row of data may have such a word too: `id` is the code for Indonesian.
    private static func row(_ cells: [String], namesOneOf names: Set<String>) -> Bool {
        !cells.contains(where: looksLikeID)
            && cells.contains { names.contains(CSVReader.key(ofColumn: $0)) }
    }

    private static func looksLikeID(_ cell: String) -> Bool {
        cell.utf8.count >= 5 && cell.utf8.allSatisfy(\.isDigit)
    }

    /// A legacy code page cannot be told from another, and a wrong guess would garble names.
    private static func checkEncoding(of bytes: [UInt8]) throws(Problem) {
        guard !TextFile.isUTF16(bytes) else { return }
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
