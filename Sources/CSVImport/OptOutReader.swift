import Base
import Wire

/// Decides from all of a row's columns whether its customer opted out.
struct OptOutReader: Sendable {
    /// The columns that can unsubscribe.
    var columns: [OptOutColumn] = []
    /// Columns with a known header that unsubscribe nobody, but can contradict the others.
    var witnesses: [OptOutColumn] = []
    let dateOrder: WrittenDay.Order?

    /// `unclear` is the column whose value rejects the row, if there is one.
    mutating func read(_ record: CSVReader.Record, _ warnings: inout ImportWarnings)
        -> (isOut: Bool, unclear: Int?)
    {
        var result: (isOut: Bool, unclear: Int?) = (false, nil)
        for place in columns.indices {
            let meaning = columns[place].read(record)
            if meaning == nil, columns[place].isStrict {
                result.unclear = result.unclear ?? columns[place].column
            }
            if meaning == true, !result.isOut {
                result.isOut = stands(columns[place], in: record, &warnings)
            }
        }
        return result
    }

    /// Questions an opt-out that another column contradicts. Only a later opt-in date cancels it.
    private func stands(
        _ optOut: OptOutColumn, in record: CSVReader.Record, _ warnings: inout ImportWarnings
    ) -> Bool {
        let cell = CustomerCells.content(record[optOut.column])
        let others = (columns + witnesses).filter {
            $0.column != optOut.column && ($0.kind == .optIn || $0.kind == .status)
        }
        guard !others.isEmpty, !optOut.isDecided(cell) else { return true }
        var doubt: Doubt?
        for other in others where doubt != .laterOptIn {
            let value = OptOutColumn.value(of: CustomerCells.content(record[other.column]))
            guard !value.isEmpty, other.meaning(of: value) == false else { continue }
            guard value == DatedText.token else {
                doubt = .contradictedOptOut
                continue
            }
            let isLater = comparisons(CustomerCells.content(record[other.column]), isAfter: cell)
            if isLater.contains(true) {
                doubt = isLater.contains(false) ? .contradictedOptOut : .laterOptIn
            }
        }
        if let doubt {
            warnings.add(doubt, column: optOut.listed.header, line: record.line, value: cell)
        }
        return doubt != .laterOptIn
    }

    /// One result for each date order in which both cells can be read.
    private func comparisons(_ cell: String, isAfter other: String) -> [Bool] {
        if let time = ActivityColumn.exact(cell), let otherTime = ActivityColumn.exact(other) {
            return [time > otherTime]
        }
        let orders = dateOrder.map { [$0] } ?? WrittenDay.Order.allCases
        return orders.compactMap { order -> Bool? in
            guard let otherDay = Self.day(other, order), let day = Self.day(cell, order) else {
                return nil
            }
            return day > otherDay
        }
    }

    private static func day(_ cell: String, _ order: WrittenDay.Order) -> Int64? {
        ActivityColumn.exact(cell).map { $0 / ActivityColumn.dayMilliseconds }
            ?? WrittenDay(cell.excerpt, order: order)?.earliest
    }
}
