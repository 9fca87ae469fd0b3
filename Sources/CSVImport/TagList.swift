import Base
import Wire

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

    /// The names in an array as JSON, Python or PostgreSQL writes it; nil if the cell is none.
    static func names(inArray cell: String) throws(RowFault) -> [String]? {
        guard ["[]", "{}"].contains("\(cell.prefix(1))\(cell.suffix(1))") else { return nil }
        // The other notations are no JSON, and are read below.
        if let elements = (try? JSONValue.parse(Array(cell.utf8)))?.elements {
            let names = elements.compactMap { $0.string ?? $0.int.map { "\($0)" } }
            guard names.count == elements.count(where: { !$0.isNull }) else { throw .invalidName }
            return names.map(\.unpadded).filter { !$0.isEmpty }
        }
        var (names, name) = ([String](), "")
        var (quote, isEscaped, followsQuote) = (Unicode.Scalar?.none, false, false)
        for scalar in cell.unicodeScalars.dropFirst().dropLast() {
            if isEscaped || (quote != nil && scalar != quote) {
                isEscaped = !isEscaped && scalar == "\\"
                if !isEscaped { name.unicodeScalars.append(scalar) }
            } else if scalar == quote || separators.contains(scalar) {
                names.append(name)
                (name, followsQuote, quote) = ("", quote != nil, nil)
            } else if name.isEmpty, scalar == "\"" || scalar == "'" {
                quote = scalar
            } else if scalar == "]" || scalar == "}" {
                // Each name has its own brackets, as in `[A], [B]`.
                return nil
            } else if scalar != " " || !name.isEmpty {
                // A dictionary or a nested list has more than names.
                guard !followsQuote, scalar != "[", scalar != "{" else { throw .invalidName }
                name.unicodeScalars.append(scalar)
            }
        }
        guard quote == nil else { throw .invalidName }
        return (names + [name]).map(\.unpadded).filter { !$0.isEmpty }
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
