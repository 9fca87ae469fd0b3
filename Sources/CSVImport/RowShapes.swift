import Base
import Wire

/// Finds rows of ad spend whose cells may have moved to other columns. A regular row has as many
/// cells as the others, and the same kind of value after its amount.
struct RowShapes {
    private enum Kind { case blank, number, text }

    private struct Shape {
        let line: Int
        let amount: String
        let width: Int
        /// The cell after the amount, where the real amount is if an earlier cell was split.
        let next: Kind
        /// Whether a whole amount follows or ends two cells that read as one number, like `1,200`.
        let mayBeSplit: Bool
    }

    private let column: Int
    private var shapes: [Shape] = []

    init(amount column: Int) { self.column = column }

    mutating func note(_ record: CSVReader.Record) {
        let cells = record.cells.prefix(column + 1)
        let hasGroups = zip(cells, cells.dropFirst()).contains { first, second in
            (1...3).contains(first.utf8.count) && second.utf8.count == 3
                && (first + second).utf8.allSatisfy(\.isDigit)
        }
        shapes.append(
            Shape(
                line: record.line, amount: record[column], width: record.cells.count,
                next: Self.kind(of: record[column + 1]),
                mayBeSplit: hasGroups && record[column].utf8.allSatisfy(\.isDigit)))
    }

    func warn(in table: ImportTable, _ warnings: inout ImportWarnings) {
        var widths: [Int: Int] = [:]
        for shape in shapes { widths[shape.width, default: 0] += 1 }
        let fitting = widths.filter { $0.key <= table.header.cells.count }
        let usualWidth = fitting.max { ($0.value, $1.key) < ($1.value, $0.key) }?.key
        let width = usualWidth ?? widths.keys.min()
        let numbers = shapes.filter { $0.next == .number }
        let texts = shapes.count { $0.next == .text }
        let isUnusual = numbers.count <= texts || numbers.allSatisfy(\.mayBeSplit)
        let explained = warnings.list.first { $0.code == .splitNumber }?.line
        for shape in shapes where shape.line != explained {
            guard shape.width != width || (shape.next == .number && isUnusual) else { continue }
            warnings.add(
                .unusualRow, column: table.name(of: column), line: shape.line, value: shape.amount)
        }
    }

    private static func kind(of cell: String) -> Kind {
        if cell.contains(where: \.isLetter) { return .text }
        return cell.contains(where: \.isNumber) ? .number : .blank
    }
}
