import Routing

// Finds the column of Telegram IDs by its name and its values.
extension CustomerColumns {
    /// Smaller numbers are usually row numbers, and larger ones phone numbers.
    static let plausibleIDs: Range<Int64> = 100_000..<12_000_000_000
    private static let userIDNames = ["userid", "用户id"]
    private static let chatIDNames = ["chatid", "聊天id"]
    /// Names that mean the ID only if the values agree, because they often head usernames.
    private static let possibleIDNames = [
        "telegram", "tg", "телеграм", "телеграмм", "тг", "电报", "platform", "messenger",
        "messengeruser", "telegramuser", "telegramaccount", "вtelegram", "вмессенджере",
        "detelegram", "dotelegram",
    ].flatMap { (name: String) in [name, name + "id", "id" + name] }

    mutating func findID(in table: ImportTable) {
        guard !claims.contains(.part(.telegramId)) else { return }
        let skipped: [String] = hasOwnUserNumbers(table) ? Self.userIDNames : []
        let named = freeColumns(Self.idNames.filter { !skipped.contains($0) })
        let isPlausible = { (column: Int) in Self.hasPlausibleIDs(column, in: table) }
        let possible = freeColumns(Self.possibleIDNames).filter(isPlausible)
        var found = named.first
        if let first = found, Self.certainIDNames.contains(keys[first]) {
            claims[first] = .part(.telegramId)
            return
        }
        if found.map(isPlausible) != true {
            found = possible.first ?? named.first(where: isPlausible) ?? found
        } else if let first = found, Self.countsUp(table.values(in: first)) {
            found = possible.first ?? first
        }
        guard let found else { return }
        claims[found] = .part(.telegramId)
        if found != named.first { warnings.add(.guessedColumn, column: table.name(of: found)) }
        if keys[found] == "id", isPlausible(found), Self.countsUp(table.values(in: found)),
            let row = table.sample.first
        {
            warnings.add(
                .implausibleID, column: table.name(of: found), line: row.line, value: row[found])
        }
    }

    /// Unless its header names Telegram, the ID column is questioned if another looks like it.
    mutating func questionID(in table: ImportTable, chosen: Set<Int>) {
        guard let found = claims.firstIndex(of: .part(.telegramId)), !chosen.contains(found),
            !Self.certainIDNames.contains(keys[found])
        else { return }
        for other in keys.indices where !chosen.contains(other) {
            if case .part? = claims[other] { continue }
            // A known header has explained these numbers, or ranks below the one that was found.
            guard keys[other] != "id" || keys[found] == "id",
                OptOutWords.kind(ofHeader: keys[other]) == .unknown,
                Self.hasPlausibleIDs(other, in: table),
                table.values(in: other) != table.values(in: found)
            else { continue }
            warnings.add(.otherIDColumn, column: table.name(of: other))
        }
    }

    /// Whether a column named like an ID, or not at all, has a different number in each row.
    func hasRowNumbers(_ column: Int, in table: ImportTable) -> Bool {
        guard keys[column].isEmpty || Self.idNames.contains(keys[column]) else { return false }
        return Set(table.sample.compactMap { Int64($0[column]) }).count == table.sample.count
    }

    private static func hasPlausibleIDs(_ column: Int, in table: ImportTable) -> Bool {
        table.mostValues(in: column) {
            id($0).map(plausibleIDs.contains) ?? CustomerCells.isScientific($0)
        }
    }

    private func freeColumns(_ names: [String]) -> [Int] {
        names.flatMap { name in keys.indices.filter { keys[$0] == name && claims[$0] == nil } }
    }

    /// Whether the user IDs are another program's row numbers. A private chat has the ID of its
    /// user, so if the two differ, the smaller number is not Telegram's.
    private func hasOwnUserNumbers(_ table: ImportTable) -> Bool {
        let userColumn = freeColumns(Self.userIDNames).min()
        let chatColumn = freeColumns(Self.chatIDNames).min()
        guard let userColumn, let chatColumn else { return false }
        for record in table.sample {
            if let user = Self.id(record[userColumn]), let chat = Self.id(record[chatColumn]) {
                return user < chat
            }
        }
        return false
    }

    private static func countsUp(_ cells: [String]) -> Bool {
        let ids = cells.compactMap(id)
        return ids.count > 1 && zip(ids, ids.dropFirst()).allSatisfy { $0 + 1 == $1 }
    }

    /// The fault that is discarded here is reported when the rows are checked.
    private static func id(_ cell: String) -> Int64? {
        try? CustomerCells.telegramID(cell).rawValue
    }
}
