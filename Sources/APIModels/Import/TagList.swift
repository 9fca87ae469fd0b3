import Base

/// Several tags in one cell of a table.
package enum TagList {
    private static let separators = Set(",;|\n\r，；、".unicodeScalars)

    /// The cell of an export. A name that would be split or unquoted is put in quotation marks.
    package static func text(_ names: [String]) -> String {
        names.map { name in
            let scalars = name.unicodeScalars
            guard scalars.contains(",") || scalars.first == "\"" else { return name }
            return "\"\(scalars.map { $0 == "\"" ? "\"\"" : String($0) }.joined())\""
        }.joined(separator: ", ")
    }

    /// The names in a cell. An export has only commas between them.
    static func names(in cell: String, isExport: Bool) -> [String] {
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
