import APIModels
import Base
import Foundation

/// The header and the rows of an imported file. It holds only one piece's rows at a time, and a
/// copy continues from the same place.
struct ImportTable: Sendable {
    static let maxColumns = 500
    private static let pieceBytes = 64 << 10
    /// Columns are judged by this many rows, or by fewer if they have this many cells.
    private static let sampledRows = 1000
    private static let sampledCells = 100_000
    private static let shownSamples = 3

    let header: CSVReader.Record
    let isCommaSeparated: Bool
    /// Its settings can be changed until the first row is read.
    var reader: CSVReader
    /// The first rows.
    private(set) var sample: [CSVReader.Record] = []
    private let bytes: [UInt8]
    private var offset = 0
    private var pending: ArraySlice<CSVReader.Record> = []

    /// The table as read by the first of `readers` that finds a header; nil if none does.
    static func find(in file: [UInt8], readers: [CSVReader]) throws(Problem) -> ImportTable? {
        let bytes = TextFile.isUTF16(file) ? try utf8(ofUTF16: file) : file
        let start = bytes.prefix(CSVReader.headerBytes + 1)
        for reader in readers {
            var probe = reader
            do {
                _ = try probe.read(start, isLast: true)
            } catch {
                // A fault in a row recurs when the whole file is read.
                if error == .workbook || error == .zeroBytes { throw Problem(error) }
            }
            guard let header = probe.header else { continue }
            return ImportTable(bytes, header, reader, isCommaSeparated: probe.isCommaSeparated)
        }
        return nil
    }

    private static func utf8(ofUTF16 file: [UInt8]) throws(Problem) -> [UInt8] {
        guard let text = String(bytes: file, encoding: .utf16), file.count.isMultiple(of: 2) else {
            throw .invalidFile(
                "The file is not valid UTF-16 text.", .type, field: "encoding",
                hint: "Save it as CSV UTF-8.")
        }
        return Array(text.utf8)
    }

    private init(
        _ bytes: [UInt8], _ header: CSVReader.Record, _ reader: CSVReader, isCommaSeparated: Bool
    ) {
        let isPadded = header.cells.dropFirst(Self.maxColumns).allSatisfy(\.isEmpty)
        let names = isPadded ? Array(header.cells.prefix(Self.maxColumns)) : header.cells
        self.header = .init(line: header.line, cells: names)
        (self.bytes, self.reader, self.isCommaSeparated) = (bytes, reader, isCommaSeparated)
        var (copy, cells) = (self, 0)
        copy.reader.returnsExtraCells = true
        // As above, a fault recurs later.
        while sample.count < Self.sampledRows, cells < Self.sampledCells,
            let record = try? copy.next()
        {
            sample.append(record)
            cells += record.cells.count
        }
    }

    /// The next row; nil at the end.
    mutating func next() throws(Problem) -> CSVReader.Record? {
        while pending.isEmpty, offset <= bytes.count {
            let piece = bytes[offset...].prefix(Self.pieceBytes)
            offset += Self.pieceBytes
            do {
                pending = try reader.read(piece, isLast: offset > bytes.count)[...]
            } catch {
                throw Problem(error)
            }
        }
        return pending.popFirst()
    }

    /// The column of a cell whose lines look like rows, as between two stray quotation marks.
    func columnWithRows(in record: CSVReader.Record) -> Int? {
        let (separators, lineFeed) = (isCommaSeparated ? "," : ";\t|", UInt8(ascii: "\n"))
        return record.cells.indices.first { column in
            let cell = record.cells[column].utf8
            guard let lastBreak = cell.lastIndex(of: lineFeed) else { return false }
            let inCell = cell.count { separators.utf8.contains($0) }
            let inLastLine = cell[lastBreak...].count { separators.utf8.contains($0) }
            return inCell >= record.cells.count - 1 && inLastLine >= column
        }
    }

    /// The filled cells of a column in the first rows.
    func values(in column: Int) -> [String] { sample.map { $0[column] }.filter { !$0.isEmpty } }

    /// Whether more than half of those cells pass a test.
    func mostValues(in column: Int, are test: (String) -> Bool) -> Bool {
        let values = values(in: column)
        return 2 * values.count(where: test) > values.count
    }

    /// A column's header, or its number if it has none.
    func name(of column: Int) -> String {
        header[column].isEmpty ? "#\(column + 1)" : header[column].excerpt
    }

    /// The column that a parameter names by its header, or by a number such as `#3`.
    func column(named name: String, in parameter: String = "mapping") throws(Problem) -> Int {
        let key = CSVReader.key(ofColumn: name)
        let number = name.hasPrefix("#") ? UInt16(name.dropFirst()) : nil
        let found =
            number.map { Int($0) - 1 } ?? header.cells.firstIndex(of: name)
            ?? header.cells.firstIndex { !key.isEmpty && CSVReader.key(ofColumn: $0) == key }
        guard let found, header.cells.indices.contains(found) else {
            throw .invalidParameter(
                parameter, .reference, "names \"\(name.excerpt)\", which is no column of the file.")
        }
        return found
    }

    /// The columns that have a header or content, as a preview shows them.
    func columns(target: (Int) -> String) -> [API.ImportColumn] {
        header.cells.indices.prefix(Self.maxColumns).compactMap { column in
            var samples: [String] = []
            for cell in values(in: column)
            where samples.count < Self.shownSamples && !samples.contains(cell.excerpt) {
                samples.append(cell.excerpt)
            }
            if header[column].isEmpty, samples.isEmpty { return nil }
            return API.ImportColumn(
                number: column + 1, header: header[column].excerpt, target: target(column),
                samples: samples)
        }
    }

    /// Whether a row has several filled cells, unlike a title.
    static func isWide(_ cells: [String]) -> Bool { cells.count { !$0.isEmpty } > 1 }
}

extension String {
    /// As much of a cell as a response repeats.
    var excerpt: String { String(String.UnicodeScalarView(unicodeScalars.prefix(100))) }
}
