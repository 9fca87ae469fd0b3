import Wire

// Finds the columns that say who opted out.
extension CustomerColumns {
    /// `chosen` are the columns of a person's mapping. A column can fill a field and mark opt-outs.
    mutating func findOptOuts(in table: ImportTable, chosen: Set<Int>) throws(Problem) {
        var candidates: [OptOutColumn] = []
        for (column, key) in keys.enumerated() {
            let claim = claims[column]
            if claim == .part(.subscribed), !chosen.contains(column),
                Set(table.values(in: column).map(OptOutColumn.value)).subtracting([""])
                    == [OptOutColumn.anyDate]
            {
                // It has the day on which each customer joined, unless a later row says no.
                claims[column] = nil
            } else if claim == .part(.subscribed) || claim == .part(.unsubscribed) {
                let isOut = claim == .part(.unsubscribed)
                optOuts.append(OptOutColumn(column, of: table, yesMeansOut: isOut, isStrict: true))
                continue
            }
            if case .part? = claims[column] { continue }
            guard claim != .ignore, !table.isCustomerExport, !OptOutWords.isOfOtherChannel(key)
            else { continue }
            let yesMeansOut = Self.yesMeansOut(under: key)
            if yesMeansOut != nil || OptOutWords.isStatus(key) || OptOutWords.isHint(key) {
                candidates.append(
                    OptOutColumn(column, of: table, yesMeansOut: yesMeansOut, isStrict: false))
            } else if Set(table.values(in: column)).contains(where: Self.isOptOutWord) {
                warnings.add(.possibleOptOut, column: table.name(of: column))
            }
        }
        try judge(candidates, in: table, chosen: chosen)
    }

    /// Takes a person's decisions about values, by column.
    mutating func decide(_ answers: [String: [String: Bool]], in table: ImportTable)
        throws(Problem)
    {
        for (name, values) in answers.sorted(by: { $0.key < $1.key }) {
            let column = try table.column(named: name, in: "optOutValues")
            let place = optOuts.firstIndex { $0.column == column } ?? optOuts.count
            if place == optOuts.count {
                adopt(OptOutColumn(column, of: table, yesMeansOut: nil, isStrict: false))
            }
            for (value, isOut) in values.sorted(by: { $0.key < $1.key }) {
                optOuts[place].decide(value, isOptedOut: isOut)
            }
            warnings.remove(.possibleOptOut, column: table.name(of: column))
        }
    }

    /// Reads the whole file, because a sorted list has all its opt-outs at the end.
    private mutating func judge(
        _ candidates: [OptOutColumn], in table: ImportTable, chosen: Set<Int>
    )
        throws(Problem)
    {
        var (rest, trials, rows) = (table, candidates, 0)
        var withOptOuts: Set<Int> = []
        while withOptOuts.count < trials.count, rows < CustomerFile.maxRows,
            let record = try rest.next()
        {
            rows += 1
            for place in trials.indices {
                let cell = record[trials[place].column]
                if trials[place].read(cell) == true { withOptOuts.insert(place) }
            }
        }
        for (place, trial) in trials.enumerated() {
            let key = keys[trial.column]
            let yesMeansOut = Self.yesMeansOut(under: key)
            let values = trial.listed.values.filter {
                !$0.value.isEmpty && $0.value != OptOutColumn.anyDate
            }
            let unknown = values.filter { $0.optedOut == nil }.map { $0.value.lowercased() }
            let hasDates = trial.listed.values.contains { $0.value == OptOutColumn.anyDate }
            let isHinted = unknown.contains {
                OptOutWords.isHint(key) || OptOutWords.isHint(status: $0)
            }
            let (hasOptOuts, name) = (withOptOuts.contains(place), table.name(of: trial.column))
            let isOptOut =
                hasOptOuts || yesMeansOut == true || (yesMeansOut == false && !values.isEmpty)
            // A person who maps a column to a field has said what it means.
            if isOptOut, !chosen.contains(trial.column), !OptOutWords.isOfUnclearChannel(key) {
                if hasOptOuts, claims[trial.column] != nil {
                    warnings.add(.fieldOptsOut, column: name)
                }
                adopt(candidates[place])
            } else if hasOptOuts || isHinted || (hasDates && OptOutWords.isOfLeaving(key)) {
                warnings.add(.possibleOptOut, column: name)
            }
        }
    }

    private mutating func adopt(_ optOut: OptOutColumn) {
        optOuts.append(optOut)
        guard claims[optOut.column] == nil else { return }
        let isOptIn = Self.yesMeansOut(under: keys[optOut.column]) == false
        claims[optOut.column] = .part(isOptIn ? .subscribed : .unsubscribed)
    }

    private static func yesMeansOut(under key: String) -> Bool? {
        if OptOutWords.outHeaders.contains(key) { return true }
        return OptOutWords.inHeaders.contains(key) ? false : nil
    }

    private static func isOptOutWord(_ cell: String) -> Bool {
        cell.utf8.first?.isDigit == false
            && OptOutWords.out.contains(CSVReader.key(ofColumn: cell.excerpt))
    }
}
