import Base

/// Several tags in one cell of a table.
package enum TagList {
    private static let separators = Set(",;|\n\r，；、".unicodeScalars)

    /// The cell of an export. It has quotation marks only if it would be misread without them.
    package static func text(_ names: [String]) -> String {
        guard needsQuotes(names) else { return names.joined(separator: ", ") }
        return names.map { name in
            let scalars = name.unicodeScalars
            guard scalars.contains(",") || scalars.first == "\"" else { return name }
            return "\"\(scalars.map { $0 == "\"" ? "\"\"" : String($0) }.joined())\""
        }.joined(separator: ", ")
    }

    /// The names in a cell. An export has only commas between them.
    static func names(in cell: String, isExport: Bool) -> [String] {
        let names = unquoted(cell, isExport: isExport)
        guard isExport, cell.utf8.contains(UInt8(ascii: "\"")), !needsQuotes(names) else {
            return names
        }
        return cell.unicodeScalars.split(separator: ",").map { String($0).unpadded }
            .filter { !$0.isEmpty }
    }

    private static func needsQuotes(_ names: [String]) -> Bool {
        (names + unquoted(names.joined(separator: ", "), isExport: true))
            .contains { $0.unicodeScalars.contains(",") }
    }

    private static func unquoted(_ cell: String, isExport: Bool) -> [String] {
        var (names, name) = ([String](), "")
        var (isQuoted, followsQuote) = (false, false)
        func endName() {
            if case let trimmed = name.unpadded, !trimmed.isEmpty { names.append(trimmed) }
            name = ""
        }
        for scalar in cell.unicodeScalars {
            let endsQuote = isQuoted && scalar == "\""
            if endsQuote {
                isQuoted = false
            } else if scalar == "\"", followsQuote || name.isEmpty {
                if followsQuote { name.unicodeScalars.append(scalar) }
                isQuoted = true
            } else if !isQuoted, isExport ? scalar == "," : separators.contains(scalar) {
                endName()
            } else if scalar != " " || !name.isEmpty {
                name.unicodeScalars.append(scalar)
            }
            followsQuote = endsQuote
        }
        endName()
        return names
    }
}
