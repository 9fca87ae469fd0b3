import Base
import Wire

/// What an administrator's command prints: tables for people, the API's documents for programs.
package struct AdminOutput {
    /// Whether programs read it.
    package var isJSON: Bool
    /// Takes each line.
    var print: (String) -> Void

    package init(
        isJSON: Bool, print: @escaping (String) -> Void = { Swift.print(Terminal.escaped($0)) }
    ) {
        self.isJSON = isJSON
        self.print = print
    }

    /// A column of a table: its head, and where the value is in a document.
    package struct Column {
        var head: String
        var path: String
        /// A column for a path.
        package init(_ head: String, _ path: String) { (self.head, self.path) = (head, path) }
    }

    /// Things of a list: a table, or a JSON array.
    package func list(_ items: [JSONValue], _ columns: [Column]) {
        if isJSON { return json(.array(items)) }
        var table = TextTable(heads: columns.map(\.head))
        table.rows = items.map { item in
            columns.map { TextTable.cell(TextTable.value(item, at: $0.path)) }
        }
        for line in table.lines { print(line) }
    }

    /// One thing: its fields one below the other, or its document.
    package func show(_ value: JSONValue) {
        guard !isJSON, let members = value.members else { return json(value) }
        var table = TextTable(heads: ["FIELD", "VALUE"])
        table.rows = members.map { [$0.name.string, TextTable.cell($0.value)] }
        for line in table.lines { print(line) }
    }

    /// What was done: a sentence, or the document of the answer.
    func done(_ sentence: String, _ value: JSONValue = .null) {
        if isJSON {
            json(value.isNull ? ["done": .text(Text(sentence))] : value)
        } else {
            print(sentence)
        }
    }

    /// Prints the warnings of an import on standard error.
    func warn(_ warnings: [JSONValue]) {
        for warning in warnings {
            let count = warning["count"]?.int ?? 1
            let rows = count > 1 ? " (\(count) rows)" : ""
            Terminal.complain("warning: \(TextTable.cell(warning["detail"]))\(rows)")
        }
    }

    private func json(_ value: JSONValue) {
        print(String(decoding: value.serialized(), as: UTF8.self))
    }
}
