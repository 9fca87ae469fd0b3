/// Tables for spreadsheets (RFC 4180).
package enum CSV {
    package static let contentType = "text/csv; charset=utf-8"

    /// How a CSV file begins.
    package enum Form: Sendable {
        case plain
        /// Excel reads a file as UTF-8 only if it begins with a byte order mark.
        case withByteOrderMark

        /// The bytes before the header row.
        package var prefix: [UInt8] { self == .withByteOrderMark ? [0xEF, 0xBB, 0xBF] : [] }
    }

    /// A table of these rows. The cells of `numberColumns` are written as they are, so that a
    /// negative number stays a number. They must hold no user's text.
    package static func bytes(_ rows: [[String]], numberColumns: Set<Int> = []) -> [UInt8] {
        let lines = rows.map { row in
            let cells = row.enumerated().map { numberColumns.contains($0) ? $1 : cell($1) }
            return cells.joined(separator: ",") + "\r\n"
        }
        return Array(lines.joined().utf8)
    }

    /// A text as a cell. Visitors choose many of the values, so none may start a formula.
    ///
    /// A spreadsheet that splits at semicolons or tabs ignores our quotes, because they do not
    /// start one of its fields. It starts a new cell after each such separator and line break in
    /// the text, so a formula there gets an apostrophe too.
    package static func cell(_ text: String) -> String { cell(text, isReversible: false) }

    /// A cell from which `unguarded` recovers the text: a formula that already has an apostrophe
    /// gets another.
    package static func reversibleCell(_ text: String) -> String { cell(text, isReversible: true) }

    /// The content of a cell without the apostrophes that guard against formulas.
    package static func unguarded(_ content: String) -> String {
        guard content.utf8.contains(apostrophe) else { return content }
        let bytes = Array(content.utf8)
        let kept = bytes.indices.filter { place in
            bytes[place] != apostrophe || (place > 0 && !isBreak(bytes[place - 1]))
                || !startsFormula(bytes[place...].drop { $0 == apostrophe })
        }
        return String(decoding: kept.map { bytes[$0] }, as: UTF8.self)
    }

    private static func cell(_ text: String, isReversible: Bool) -> String {
        func needsGuard(_ rest: ArraySlice<UInt8>) -> Bool {
            startsFormula(rest.drop { isReversible && $0 == apostrophe })
        }
        // By bytes: a quote followed by a combining mark is a different Character.
        let bytes = Array(text.utf8)
        var cell: [UInt8] = []
        cell.reserveCapacity(bytes.count + 2)
        var needsQuotes = false
        if bytes.first == tab || bytes.first == carriageReturn || needsGuard(bytes[...]) {
            cell.append(apostrophe)
        }
        for (place, byte) in bytes.enumerated() {
            cell.append(byte)
            if byte == quote { cell.append(quote) }
            if isBreak(byte), needsGuard(bytes[(place + 1)...]) { cell.append(apostrophe) }
            if isBreak(byte) || byte == quote || byte == comma { needsQuotes = true }
        }
        return String(decoding: needsQuotes ? [quote] + cell + [quote] : cell, as: UTF8.self)
    }

    private static func isBreak(_ byte: UInt8) -> Bool {
        byte == semicolon || byte == tab || byte == carriageReturn || byte == lineFeed
    }

    /// Whether a formula sign comes first, after the spaces and quotes that importers strip.
    private static func startsFormula(_ bytes: ArraySlice<UInt8>) -> Bool {
        let rest = bytes.drop { $0 == space || $0 == quote }
        return formulaSigns.contains { rest.starts(with: $0) }
    }

    /// East Asian spreadsheets accept the full-width forms too.
    private static let formulaSigns = "=+-@＝＋－＠".map { Array($0.utf8) }
    private static let apostrophe = UInt8(ascii: "'")
    private static let quote = UInt8(ascii: "\"")
    private static let comma = UInt8(ascii: ",")
    private static let semicolon = UInt8(ascii: ";")
    private static let space = UInt8(ascii: " ")
    private static let tab = UInt8(ascii: "\t")
    private static let carriageReturn = UInt8(ascii: "\r")
    private static let lineFeed = UInt8(ascii: "\n")
}
