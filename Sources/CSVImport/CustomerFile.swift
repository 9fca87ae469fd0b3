import APIModels
import Base
import Routing
import Wire

/// A CSV file of customers, checked against a project's schema. It keeps the file's bytes instead
/// of its rows, and reads them again in `rows(in:)`.
package struct CustomerFile: Sendable {
    /// What the file does not say by itself.
    package struct Options: Sendable {
        /// Targets such as `name` or `fields.city`, by header or by a column number such as `#3`.
        package var mapping: [String: String] = [:]
        package var dateOrder: WrittenDay.Order?
        package var decimalMark: WrittenAmount.Mark?
        /// Whether a value means opted out, by column and value.
        package var optOutValues: [String: [String: Bool]] = [:]
        /// Nil unless the project has dedicated agents.
        package var agents: AgentNames?
        /// Days since 1970.
        package var today: Int64 = 0

        package init() {}
    }

    /// The valid rows, in batches.
    package struct Rows: Sendable {
        fileprivate var table: ImportTable
        fileprivate var reader: CustomerRowReader
        /// The lines of the valid rows that are still to come.
        fileprivate var lines: ArraySlice<Int>
        /// By place. Nil for one that the schema lacks.
        fileprivate let tagNumbers: [UInt32?]
        fileprivate let fieldNumbers: [UInt32?]
        fileprivate let optedOut: Set<TelegramID>

        /// The next rows; none at the end.
        package mutating func next(_ limit: Int) -> [(line: Int, customer: ImportedCustomer)] {
            var batch: [(line: Int, customer: ImportedCustomer)] = []
            // Nothing fails here, because the same rows have passed the same reader before.
            while batch.count < limit, let line = lines.first, let record = try? table.next() {
                guard record.line == line else { continue }
                lines.removeFirst()
                guard let row = try? reader.read(record, of: reader.user(of: record)) else {
                    continue
                }
                var customer = row.customer
                customer.isUnsubscribed = optedOut.contains(customer.user)
                customer.tags = row.tags.compactMap { tagNumbers[$0] }
                customer.values = row.values.compactMap { place, text in
                    fieldNumbers[place].map { CustomerProfile.Value(field: $0, text: text) }
                }
                batch.append((line, customer))
            }
            return batch
        }
    }

    /// The size limit of a file.
    package static let maxBytes = 64 << 20
    /// The limit of a file's rows.
    package static let maxRows = 500_000
    /// The most rejected rows that are listed.
    package static let maxRejected = 10_000
    /// The export's column that marks the customer of a connected chat, and has its number.
    package static let customerNumberColumn = "chatCustomerId"
    /// The export's column that has the kind of a customer's chat.
    package static let chatKindColumn = "chatKind"
    private static let sampleRows = 10

    package var preview = API.CustomerImportPreview()
    /// The customers of the valid rows, in order.
    package private(set) var users: [TelegramID] = []
    /// The customers who opted out and have no valid row. Only their opt-out is imported.
    package private(set) var rejectedOptOuts: [TelegramID] = []
    /// The project's schema, with the tags, fields and choices that the valid rows add.
    package private(set) var schema: CustomerSchema
    private var lines: [Int] = []
    /// The customers whom any row unsubscribes, including a rejected one.
    private var optedOut: Set<TelegramID> = []
    private let table: ImportTable
    private let fields: [CustomerField]
    private var reader: CustomerRowReader
    private var optOuts: OptOutReader
    /// A spreadsheet's row of totals has this in place of an ID.
    private var sumOfIDs: Int64 = 0
    private var warnings: ImportWarnings

    /// Checks every row. The first valid row of an ID counts, and later ones are rejected. It
    /// unsubscribes the customer if any of their rows says so.
    package init(_ bytes: [UInt8], schema: CustomerSchema, _ options: Options) throws(Problem) {
        let idNames = options.mapping.filter { $1 == CustomerColumns.Part.telegramId.rawValue }.keys
        table = try ImportTable.ofCustomers(bytes, idNames: idNames.filter { !$0.hasPrefix("#") })
        let columns = try CustomerColumns(table, fields: schema.fields, options)
        reader = try CustomerRowReader(table, columns, tags: schema.tags, options)
        (self.schema, fields) = (schema, columns.fields)
        (optOuts, warnings) = (columns.optOuts, columns.warnings)
        let targets = columns.targets
        preview.columns = table.columns { columns.word(for: targets[$0]) }
        try checkRows()
        for column in optOuts.columns { column.warn(&warnings) }
        for check in reader.splitNumbers { check.warn(in: table, &warnings) }
        if let activity = reader.activity {
            activity.days.warn(about: table.name(of: activity.column), &warnings)
        }
        (preview.optOuts, preview.warnings) = (optOuts.columns.map(\.listed), warnings.list)
        extendSchema()
    }

    /// Without such a column, no row is valid.
    package var hasIDColumn: Bool { reader.idColumn != nil }

    /// Reads the valid rows again. `schema` has the numbers of the new tags and fields.
    package func rows(in schema: CustomerSchema) -> Rows {
        Rows(
            table: table, reader: reader, lines: lines[...],
            tagNumbers: reader.words.tags.names.map { schema.tag($0)?.number },
            fieldNumbers: fields.map { field in
                schema.field(field.key).flatMap { $0.kind == field.kind ? $0.number : nil }
            }, optedOut: optedOut)
    }

    private mutating func checkRows() throws(Problem) {
        var (table, firstLines) = (table, [TelegramID: Int]())
        var rejected: Set<TelegramID> = []
        while let record = try table.next() {
            guard preview.rows < Self.maxRows else {
                throw .invalidFile(
                    "The file has more than \(Self.maxRows) rows.", .limit, field: "file",
                    hint: "Split it into several files.")
            }
            preview.rows += 1
            if let column = table.columnWithRows(in: record), !table.isCustomerExport {
                warn(.mergedRows, record, column)
            }
            var optingOut: TelegramID?
            do throws(CustomerRowReader.Rejection) {
                let user = try reader.user(of: record)
                checkForTotal(record, of: user)
                let (isOut, unclear) = optOuts.read(record, &warnings)
                if isOut {
                    optedOut.insert(user)
                    optingOut = user
                }
                if let first = firstLines[user] {
                    reject(record, .init(fault: .duplicateID, column: reader.idColumn), first)
                } else if let unclear {
                    reject(record, .init(fault: .invalidBoolean, column: unclear))
                } else {
                    accept(try reader.read(record, of: user), record)
                    firstLines[user] = record.line
                }
            } catch {
                reject(record, error)
            }
            // A short row may be rejected because its cells, the ID included, have shifted.
            if let user = optingOut, firstLines[user] == nil,
                table.header.cells.dropFirst(record.cells.count).allSatisfy(\.isEmpty)
            {
                rejected.insert(user)
                checkID(record, of: user)
            }
        }
        rejectedOptOuts = rejected.filter { firstLines[$0] == nil && !$0.isOfConnectedChat }
            .sorted()
        preview.unsubscribed = users.count(where: optedOut.contains) + rejectedOptOuts.count
        for place in preview.sample.indices {
            preview.sample[place].unsubscribed = optedOut.contains(users[place])
        }
    }

    private mutating func checkID(_ record: CSVReader.Record, of user: TelegramID) {
        if let column = reader.idColumn, !table.isCustomerExport, !user.isOfConnectedChat,
            !CustomerColumns.plausibleIDs.contains(user.rawValue)
        {
            warn(.implausibleID, record, column)
        }
    }

    private mutating func checkForTotal(_ record: CSVReader.Record, of user: TelegramID) {
        if user.rawValue == sumOfIDs, users.count > 1, let column = reader.idColumn,
            sumOfIDs >= CustomerColumns.plausibleIDs.lowerBound
        {
            warn(.possibleTotal, record, column)
        }
        sumOfIDs &+= user.rawValue
    }

    private mutating func warn(_ doubt: Doubt, _ record: CSVReader.Record, _ column: Int) {
        warnings.add(
            doubt, column: table.name(of: column), line: record.line, value: record[column])
    }

    private mutating func accept(_ row: CustomerRowReader.Row, _ record: CSVReader.Record) {
        let (customer, line) = (row.customer, record.line)
        let telegramID =
            customer.user.isOfConnectedChat ? record[reader.idColumn].excerpt : "\(customer.user)"
        users.append(customer.user)
        lines.append(line)
        preview.valid += 1
        for (doubt, column) in reader.doubts(about: row, in: record) { warn(doubt, record, column) }
        checkID(record, of: customer.user)
        if let column = reader.activity?.column, customer.activeAt == nil,
            !CustomerCells.isMissing(record[column])
        {
            warn(.unreadableActivity, record, column)
        }
        guard preview.sample.count < Self.sampleRows else { return }
        let values = row.values.map { place, text in
            (fields[place].key.string, API.FieldValue(text, of: fields[place].kind))
        }
        let tags = row.tags.map { reader.words.tags.names[$0].string }
        preview.sample.append(
            .init(
                line: line, telegramId: telegramID, name: customer.name.string,
                username: customer.username.string, language: customer.language.string, tags: tags,
                fields: Dictionary(uniqueKeysWithValues: values),
                unsubscribed: false,
                lastActiveAt: customer.activeAt.map { RFC3339.text(milliseconds: $0.milliseconds) },
                dedicatedAgent: customer.dedicatedAgent.flatMap { reader.agents?.name(of: $0) })
        )
    }

    private mutating func reject(
        _ record: CSVReader.Record, _ rejection: CustomerRowReader.Rejection,
        _ firstLine: Int? = nil
    ) {
        preview.rejectedCount += 1
        guard preview.rejected.count < Self.maxRejected else { return }
        let (fault, value) = (rejection.fault, record[rejection.column].excerpt)
        let column = rejection.column.map(table.name) ?? ""
        let cell = value.isEmpty ? "The cell" : "\"\(value)\""
        let subject =
            rejection.column != nil
            ? "\(cell) in the column \"\(column)\""
            : fault == .missingID ? "The Telegram ID" : "The row"
        var row = API.RejectedRow(
            line: record.line, column: column, value: value, reason: fault.rawValue,
            detail: "\(subject) \(fault.explanation)"
                + (firstLine.map { " Only line \($0) is imported, but any row can unsubscribe." }
                    ?? ""))
        row.firstLine = firstLine
        preview.rejected.append(row)
    }

    private mutating func extendSchema() {
        let newTags = reader.words.tags.names.dropFirst(schema.tags.count)
        preview.newTags = newTags.map(\.string)
        schema.tags += newTags.map { CustomerTag(name: $0) }
        let existing = schema.fields.count
        for (place, var field) in fields.enumerated() {
            let added = reader.words.choices[place].names.dropFirst(field.choices.count)
            field.choices += added
            if !added.isEmpty {
                preview.newChoices.append(
                    .init(field: field.key.string, choices: added.map(\.string)))
            }
            if place < existing {
                schema.fields[place] = field
            } else if field.kind != .choice || !field.choices.isEmpty {
                schema.fields.append(field)
                preview.newFields.append(
                    .init(key: field.key.string, label: field.label.string, type: field.kind.word))
            }
        }
    }
}
