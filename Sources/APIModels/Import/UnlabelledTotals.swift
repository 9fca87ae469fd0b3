import Routing

/// Finds the rows of ad spend that are probably sums of other rows, although no word says so.
enum UnlabelledTotals {
    struct Row {
        let link: LinkID
        /// The same for the rows of one link and day.
        let entry: Int
        let units: Int128
        /// A total leaves the names of its parts empty, so it has fewer than they have.
        let filledCells: Int
    }

    private struct Sum {
        var units: Int128 = 0
        var count = 0

        mutating func add(_ row: Row) {
            units += row.units
            count += 1
        }

        func without(_ row: Row) -> Sum { Sum(units: units - row.units, count: count - 1) }

        /// Each part may have been rounded by half a unit.
        func matches(_ row: Row, parts: Int) -> Bool {
            count >= parts && abs(units - row.units) <= min(Int128(count / 2), row.units / 100)
        }
    }

    /// The last row of each group, if all rows form groups that end with their own sums, as in a
    /// pivot table. Equal sums are more likely to be equal budgets.
    private static func subtotals(among places: [Int], of rows: [Row]) -> [Int]? {
        var (parts, found) = (Sum(), [Int]())
        for place in places {
            if parts.matches(rows[place], parts: 1) {
                parts = Sum()
                found.append(place)
            } else {
                parts.add(rows[place])
            }
        }
        return parts.count == 0 && Set(found.map { rows[$0].units }).count > 1 ? found : nil
    }

    /// The places of those rows.
    static func find(in rows: [Row]) -> [Int] {
        var (all, ofLink, ofEntry) = (Sum(), [LinkID: Sum](), [Int: Sum]())
        for row in rows where row.units > 0 {
            all.add(row)
            ofLink[row.link, default: Sum()].add(row)
            ofEntry[row.entry, default: Sum()].add(row)
        }
        let spending = rows.indices.filter { rows[$0].units > 0 }
        var pivoted: Set<Int> = []
        for places in Dictionary(grouping: spending, by: { rows[$0].entry }).values {
            let below = subtotals(among: places, of: rows)
            pivoted.formUnion(below ?? subtotals(among: places.reversed(), of: rows) ?? [])
        }
        return rows.indices.filter { place in
            if pivoted.contains(place) { return true }
            let row = rows[place]
            guard row.units > 0, let entry = ofEntry[row.entry], let link = ofLink[row.link] else {
                return false
            }
            let isAdded = entry.count > 1
            if isAdded,
                [entry, link, all].contains(where: { $0.without(row).matches(row, parts: 2) })
            {
                return true
            }
            return [-1, 1].contains { step in
                var (parts, next) = (Sum(), place + step)
                while rows.indices.contains(next), rows[next].filledCells > row.filledCells {
                    parts.add(rows[next])
                    next += step
                }
                return parts.matches(row, parts: isAdded ? 1 : 2)
            }
        }
    }
}
