import APIModels
import Base
import Routing
import Wire

/// Turns the rows of a customer file into customers, and collects the new tags and choices.
struct CustomerRowReader: Sendable {
    /// A valid row. Its tags and fields are places, because new ones have no numbers yet.
    struct Row {
        /// Without tags, values and `isUnsubscribed`.
        var customer: ImportedCustomer
        /// Places in `Words.tags`.
        var tags: [Int] = []
        /// By the place of the field in `CustomerColumns.fields`.
        var values: [(field: Int, text: Text)] = []
    }

    /// The fault of a row, and the column of the cell that has it.
    struct Rejection: Error {
        let fault: RowFault
        var column: Int?
    }

    /// The project's tags and each field's choices, followed by the new ones.
    struct Words: Sendable {
        var tags: CustomerVocabulary
        var choices: [CustomerVocabulary]
    }

    /// What databases and spreadsheets write for a missing value.
    private static let nulls: Set<String> = ["NULL", "null", "\\N", "#N/A", "NaN", "NaT", "<NA>"]
    /// What programs write for one. In a name, text or choice, it is kept with a warning.
    private static let nullWords: Set<String> = ["None", "nan", "nil", "undefined"]
    private static let longestNull = 9
    /// What people write for one. In a name, text or choice, it may be meant.
    private static let dashes: Set<String> = ["-", "--", "–", "—", "N/A", "n/a"]

    private(set) var words: Words
    let idColumn: Int?
    let agents: AgentNames?
    private(set) var activity: ActivityColumn?
    private(set) var splitNumbers: [SplitNumbers] = []
    private let numberColumn: Int?
    private let kindColumn: Int?
    private let header: CSVReader.Record
    private let isExport: Bool
    private let fields: [CustomerField]
    private let targets: [(column: Int, target: CustomerColumns.Target)]
    private let existingTags: CustomerVocabulary
    private var formats: [ColumnFormat]

    /// Reads the whole table once if it has dates or numbers, to learn how they are written.
    init(
        _ table: ImportTable, _ columns: CustomerColumns, tags: [CustomerTag],
        _ options: CustomerFile.Options
    ) throws(Problem) {
        (header, isExport, fields) = (table.header, table.isCustomerExport, columns.fields)
        agents = options.agents
        idColumn = columns.targets.firstIndex(of: .part(.telegramId))
        numberColumn = table.header.cells.firstIndex(of: CustomerFile.customerNumberColumn)
        kindColumn = table.header.cells.firstIndex(of: CustomerFile.chatKindColumn)
        targets = columns.targets.enumerated().filter { $1 != .ignore }.map { ($0, $1) }
        existingTags = CustomerVocabulary(tags.map(\.name))
        words = Words(tags: existingTags, choices: fields.map { CustomerVocabulary($0.choices) })
        formats = fields.map { _ in ColumnFormat(options, isExport: table.isCustomerExport) }
        let surveyed = targets.compactMap { column, target -> (column: Int, place: Int)? in
            guard case .field(let place) = target else { return nil }
            return [.date, .number].contains(columns.fields[place].kind) ? (column, place) : nil
        }
        activity = columns.targets.firstIndex(of: .part(.lastActiveAt)).map {
            ActivityColumn($0, options)
        }
        for (column, place) in surveyed where fields[place].kind == .number && !isExport {
            if let check = SplitNumbers(column, of: table) { splitNumbers.append(check) }
        }
        var (table, rows) = (table, 0)
        while !surveyed.isEmpty || activity != nil, rows < CustomerFile.maxRows,
            let record = try table.next()
        {
            rows += 1
            guard !record.exceeds(header) else { continue }
            activity?.note(record)
            for place in splitNumbers.indices { splitNumbers[place].note(record, places: 2) }
            for (column, place) in surveyed {
                formats[place].note(CustomerCells.content(record[column]), of: fields[place])
            }
        }
    }

    /// The customer whom a row is about.
    func user(of record: CSVReader.Record) throws(Rejection) -> TelegramID {
        guard !record.exceeds(header) else { throw Rejection(fault: .extraCells) }
        let isOfChat = !record[numberColumn].isEmpty
        // The Telegram ID of such a row is also that of the person's private chat.
        guard isOfChat || record[kindColumn] != ChatKind.business.word else {
            throw Rejection(fault: .missingChatCustomer, column: kindColumn)
        }
        do throws(RowFault) {
            if isOfChat { return try CustomerCells.customerNumber(record[numberColumn]) }
            guard !record[idColumn].isEmpty else { throw .missingID }
            return try CustomerCells.telegramID(record[idColumn])
        } catch {
            throw Rejection(fault: error, column: isOfChat ? numberColumn : idColumn)
        }
    }

    /// The cells of a valid row that are imported as written, but may mean something else.
    func doubts(about row: Row, in record: CSVReader.Record) -> [(Doubt, column: Int)] {
        targets.compactMap { column, target -> (Doubt, column: Int)? in
            let (cell, language) = (record[column], row.customer.language)
            if CustomerCells.isFormulaError(cell) { return (.formulaError, column) }
            guard !isExport else { return nil }
            if target == .part(.language), !language.isEmpty, !LanguageCodes.isKnown(language) {
                return (.unknownLanguage, column)
            }
            let isNullWord = cell.utf8.count <= Self.longestNull && Self.nullWords.contains(cell)
            return isNullWord && !isBlank(cell, in: target) ? (.possiblyEmpty, column) : nil
        }
    }

    /// Reads a row. Only a valid one adds to `words`.
    mutating func read(_ record: CSVReader.Record, of user: TelegramID) throws(Rejection) -> Row {
        var (row, words) = (Row(customer: ImportedCustomer(user: user)), words)
        var name = Name()
        for (column, target) in targets {
            let cell = CustomerCells.content(record[column])
            guard !isBlank(cell, in: target) else { continue }
            do throws(RowFault) {
                switch target {
                case .ignore: break
                case .part(let part): try read(cell, as: part, &row, &name, &words)
                case .field(let place):
                    row.values.append((place, try value(cell, ofField: place, &words)))
                }
            } catch {
                throw Rejection(fault: error, column: column)
            }
        }
        guard row.values.reduce(0, { $0 + $1.text.utf8.count }) <= ProfileLimits.profileBytes else {
            throw Rejection(fault: .profileFull)
        }
        row.customer.name = name.text
        self.words = words
        return row
    }

    private func isBlank(_ cell: String, in target: CustomerColumns.Target) -> Bool {
        if cell.isEmpty || isExport || cell.utf8.count > Self.longestNull { return cell.isEmpty }
        let isFreeText =
            switch target {
            case .ignore: true
            case .part(let part): part == .name || part == .firstName
            case .field(let place): fields[place].kind == .text || fields[place].kind == .choice
            }
        if Self.nullWords.contains(cell) {
            return !isFreeText && (target != .part(.tags) || existingTags.place(of: cell) == nil)
        }
        return Self.nulls.contains(cell) || (!isFreeText && Self.dashes.contains(cell))
    }

    private mutating func read(
        _ cell: String, as part: CustomerColumns.Part, _ row: inout Row, _ name: inout Name,
        _ words: inout Words
    ) throws(RowFault) {
        switch part {
        case .telegramId, .unsubscribed, .subscribed: break
        case .name: name.whole = try checkedName(cell)
        case .firstName: name.first = try checkedName(cell)
        case .lastName: name.last = try checkedName(cell)
        case .username: row.customer.username = try CustomerCells.username(cell)
        case .language:
            let isStored = isExport && Text(cell).isLanguage && !cell.contains(where: \.isUppercase)
            row.customer.language = isStored ? Text(cell) : try CustomerCells.language(cell)
        case .tags:
            for tag in try tagNames(in: cell) {
                let place = try words.tags.add(tag, limit: ProfileLimits.tags, full: .tooManyTags)
                if !row.tags.contains(place) { row.tags.append(place) }
            }
        case .dedicatedAgent: row.customer.dedicatedAgent = try agents?.agent(in: cell)
        case .lastActiveAt:
            row.customer.activeAt = activity?.time(cell).map { LogTime(milliseconds: $0) }
        }
    }

    private func checkedName(_ cell: String) throws(RowFault) -> String {
        guard cell.utf8.count <= ImportedCustomer.nameBytes else { throw .tooLong }
        guard isExport || !CustomerCells.hasLostCharacters(cell) else { throw .lostCharacters }
        guard cell.utf8.contains(where: { $0 < 0x20 }) else { return cell }
        return String(decoding: cell.utf8.map { max($0, 0x20) }, as: UTF8.self).unpadded
    }

    /// A tag that the project already has is not split, even if its name contains a separator.
    private func tagNames(in cell: String) throws(RowFault) -> [String] {
        if isExport { return TagList.names(in: cell, isExport: true) }
        if existingTags.place(of: cell) != nil { return [cell] }
        let listed = TagList.names(in: cell, isExport: true)
        if listed.allSatisfy({ existingTags.place(of: $0) != nil }) { return listed }
        return try TagList.names(inArray: cell) ?? TagList.names(in: cell, isExport: false)
    }

    private mutating func value(_ cell: String, ofField place: Int, _ words: inout Words)
        throws(RowFault) -> Text
    {
        let field = fields[place]
        func stored(_ text: Text, or fault: RowFault) throws(RowFault) -> Text {
            guard let value = field.value(of: text) else { throw fault }
            return value
        }
        guard cell.utf8.count <= ProfileLimits.valueBytes else { throw .tooLong }
        guard !CustomerCells.isScientific(cell) else { throw .roundedNumber }
        switch field.kind {
        case .text:
            guard isExport || !CustomerCells.hasLostCharacters(cell) else { throw .lostCharacters }
            return Text(cell)
        case .number: return try stored(formats[place].number(cell), or: .invalidNumber)
        case .date:
            if let value = field.value(of: Text(cell)) { return value }
            return try stored(formats[place].date(cell), or: .invalidDate)
        case .choice:
            let choice = try words.choices[place].add(
                cell, limit: ProfileLimits.choices, full: .tooManyChoices)
            return words.choices[place].names[choice]
        case .boolean: return try CustomerCells.boolean(cell) ? "true" : "false"
        case .link: return try stored(Text(cell), or: .invalidLink)
        }
    }
}

/// A customer's name from up to three columns.
private struct Name {
    var whole = ""
    var first = ""
    var last = ""

    /// Beside a last name, a column "Name" may hold the whole name or only the first.
    var text: Text {
        let start = whole.isEmpty ? first : whole
        let isComplete = last.isEmpty || (!whole.isEmpty && !first.isEmpty) || whole.hasSuffix(last)
        let name = isComplete ? start : start.isEmpty ? last : "\(start) \(last)"
        return Text(name).prefix(bytes: ImportedCustomer.nameBytes)
    }
}
