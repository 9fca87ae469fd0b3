import Base

/// Splits UTF-8 text into records at a known separator. It follows RFC 4180, and also accepts any
/// line end, spaces around quotes, and quotes inside an unquoted cell.
struct CSVTokenizer: Sendable {
    private enum Place { case beforeCell, unquoted, quoted, afterQuote }

    private static let quote = UInt8(ascii: "\"")
    private static let space = UInt8(ascii: " ")
    private static let carriageReturn = UInt8(ascii: "\r")
    private static let lineFeed = UInt8(ascii: "\n")
    /// DOS tools end a file with it.
    private static let endOfFile: UInt8 = 0x1a

    private let separator: UInt8
    private let isLiteral: Bool
    private var place = Place.beforeCell
    private var cell: [UInt8] = []
    private var cells: [String] = []
    private var recordBytes = 0
    private var followsReturn = false
    /// The current line, and those in which the current record and the last quoted cell began.
    private var line = 1
    private var recordLine = 1
    private var quoteLine = 1

    init(separator: UInt8, isLiteral: Bool = false) {
        (self.separator, self.isLiteral) = (separator, isLiteral)
    }

    /// Appends the records that this text completes, except for those without any content.
    mutating func read(_ text: [UInt8], isLast: Bool, into records: inout [CSVReader.Record])
        throws(CSVReader.Failure)
    {
        for byte in text where byte != Self.endOfFile || isLiteral {
            let endsCRLF = followsReturn && byte == Self.lineFeed
            followsReturn = byte == Self.carriageReturn
            if !endsCRLF { try take(followsReturn ? Self.lineFeed : byte, into: &records) }
            if isLiteral, place == .quoted {
                if followsReturn { cell[cell.count - 1] = byte }
                if endsCRLF { cell.append(byte) }
            }
        }
        guard isLast else { return }
        guard place != .quoted else { throw .unclosedQuote(line: quoteLine) }
        try take(Self.lineFeed, into: &records)
    }

    private mutating func take(_ byte: UInt8, into records: inout [CSVReader.Record])
        throws(CSVReader.Failure)
    {
        recordBytes += 1
        guard recordBytes <= CSVReader.maxRecordBytes else {
            throw place == .quoted ? .unclosedQuote(line: quoteLine) : .longRecord(line: recordLine)
        }
        if byte == Self.lineFeed { line += 1 }
        switch (place, byte) {
        case (.quoted, Self.quote): place = .afterQuote
        case (.quoted, _): cell.append(byte)
        case (.afterQuote, Self.quote):
            cell.append(byte)
            place = .quoted
        case (_, separator): endCell()
        case (_, Self.lineFeed):
            endCell()
            if cells.contains(where: { !$0.isEmpty }) {
                records.append(CSVReader.Record(line: recordLine, cells: cells))
            }
            (cells, recordBytes, recordLine) = ([], 0, line)
        case (.beforeCell, Self.space): break
        // `endCell` removes it unless more words follow.
        case (.afterQuote, Self.space): cell.append(byte)
        case (.beforeCell, Self.quote): (place, quoteLine) = (.quoted, line)
        // A stray quote has swallowed the lines up to the next quoted cell.
        case (.afterQuote, _) where quoteLine < line: throw .unclosedQuote(line: quoteLine)
        case (.beforeCell, _), (.unquoted, _), (.afterQuote, _):
            cell.append(byte)
            place = .unquoted
        }
    }

    private mutating func endCell() {
        let text = String(decoding: cell, as: UTF8.self)
        let isTrimmed = [cell.first, cell.last].allSatisfy { (0x21...0x7e).contains($0 ?? 0x21) }
        cells.append(isTrimmed ? text : text.unpadded)
        cell.removeAll(keepingCapacity: true)
        place = .beforeCell
    }
}
