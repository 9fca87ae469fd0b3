import APIModels
import Wire

// Finds the columns that say who opted out. Known words adopt a column, but its shape is enough
// for a warning, so that an unknown word is never silently skipped.
extension CustomerColumns {
    /// `chosen` are the columns of a person's mapping. A column can fill a field and mark opt-outs.
    mutating func findOptOuts(in table: ImportTable, chosen: Set<Int>) throws(Problem) {
        var candidates: [OptOutColumn] = []
        for (column, key) in keys.enumerated() {
            let claim = claims[column]
            if claim == .part(.subscribed), !chosen.contains(column),
                Set(table.values(in: column).map(OptOutColumn.value)).subtracting([""])
                    == [DatedText.token]
            {
                // It has the day on which each customer joined, unless a later row says no.
                claims[column] = nil
            } else if claim == .part(.subscribed) || claim == .part(.unsubscribed) {
                let kind: OptOutColumn.Kind = claim == .part(.subscribed) ? .optIn : .optOut
                optOuts.columns.append(OptOutColumn(column, of: table, kind, isStrict: true))
                continue
            }
            if case .part(let part)? = claims[column], part != .tags { continue }
            guard claim != .ignore, !table.isCustomerExport else { continue }
            if hasRowNumbers(column, in: table) { continue }
            candidates.append(OptOutColumn(column, of: table, OptOutWords.kind(ofHeader: key)))
        }
        var others: [OptOutColumn] = []
        for (candidate, seen) in zip(candidates, try survey(candidates, in: table)) {
            // A person who maps a column to a field has said what it means.
            if seen.isUnderstood, !chosen.contains(seen.column) {
                if seen.hasOptOuts, claims[seen.column] != nil {
                    warnings.add(.fieldOptsOut, column: seen.listed.header)
                }
                adopt(candidate)
                continue
            }
            if seen.kind != .unknown { optOuts.witnesses.append(candidate) }
            others.append(seen)
        }
        for seen in others where isDoubtful(seen, isChosen: chosen.contains(seen.column)) {
            warnings.add(.possibleOptOut, column: seen.listed.header)
        }
    }

    /// Whether a column that unsubscribes nobody may be meant to.
    private func isDoubtful(_ seen: OptOutColumn, isChosen: Bool) -> Bool {
        if seen.hasOptOuts || seen.mentionsOptOut { return true }
        let key = keys[seen.column]
        guard !isChosen, !OptOutWords.unrelatedHeaders.contains(key) else { return false }
        if seen.hasValues, OptOutWords.hintsAtOptOut(header: key) { return true }
        guard claims[seen.column] != nil, seen.kind == .unknown else {
            return seen.couldMarkOptOuts
        }
        // The project has a field of this name, which may still be the file's only opt-out column.
        return optOuts.columns.isEmpty && seen.isFlag
    }

    /// Takes a person's decisions about values, by column.
    mutating func decide(_ answers: [String: [String: Bool]], in table: ImportTable)
        throws(Problem)
    {
        for (name, values) in answers.sorted(by: { $0.key < $1.key }) {
            let column = try table.column(named: name, in: "optOutValues")
            let place = optOuts.columns.firstIndex { $0.column == column } ?? optOuts.columns.count
            if place == optOuts.columns.count {
                adopt(OptOutColumn(column, of: table, OptOutWords.kind(ofHeader: keys[column])))
                optOuts.witnesses.removeAll { $0.column == column }
            }
            for (value, isOut) in values.sorted(by: { $0.key < $1.key }) {
                optOuts.columns[place].decide(value, isOptedOut: isOut)
            }
            warnings.remove(.possibleOptOut, column: table.name(of: column))
        }
    }

    /// Reads the whole file, because a sorted list has all its opt-outs at the end. It leaves an
    /// unknown column once the list of its values is full.
    private func survey(_ candidates: [OptOutColumn], in table: ImportTable) throws(Problem)
        -> [OptOutColumn]
    {
        var (rest, seen, rows) = (table, candidates, 0)
        var open = Array(seen.indices)
        while !open.isEmpty, rows < CustomerFile.maxRows, let record = try rest.next() {
            rows += 1
            for place in open { _ = seen[place].read(record) }
            open.removeAll {
                seen[$0].isFull && seen[$0].kind == .unknown
                    && claims[seen[$0].column] != .part(.tags)
            }
        }
        return seen
    }

    private mutating func adopt(_ optOut: OptOutColumn) {
        optOuts.columns.append(optOut)
        guard claims[optOut.column] == nil else { return }
        claims[optOut.column] = .part(optOut.kind == .optIn ? .subscribed : .unsubscribed)
    }
}
