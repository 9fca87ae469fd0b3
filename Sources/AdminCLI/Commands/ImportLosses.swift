import Base
import Glibc
import Wire

/// The stored data that an import would delete and that no export can bring back.
struct ImportLosses {
    typealias Item = ImportDocument.Item

    /// One line for each loss, with its place in the file.
    private(set) var lines: [String] = []
    /// One line for each retention period that becomes shorter.
    private(set) var warnings: [String] = []
    private let areAllowed: Bool
    private let document: ImportDocument
    private let current: ConfigurationExport
    private let client: AdminClient

    /// Asks the node for the numbers. The document must have passed a dry run.
    init(
        _ document: ImportDocument, to current: ConfigurationExport, _ client: AdminClient,
        areAllowed: Bool
    ) throws {
        self.areAllowed = areAllowed
        self.document = document
        self.current = current
        self.client = client
        for project in document.root.list("projects") {
            try findValues(of: project)
            try findExpired(of: project)
            try findFiles(of: project)
        }
    }

    /// Throws if there is a loss, after writing each one to standard error.
    func refuse() throws(AdminFailure) {
        guard !lines.isEmpty else { return }
        for line in lines { Terminal.complain(line) }
        throw AdminFailure(
            "the import would permanently delete this data, so nothing was changed; correct the "
                + "file, or repeat the command with --allow-data-loss",
            code: EX_DATAERR)
    }

    private mutating func add(_ item: Item, _ text: String) {
        lines.append(document.failure(at: item.path, text).description)
    }

    static func counted(_ count: Int64, _ noun: String) -> String {
        "\(count) \(noun)\(count == 1 ? "" : "s")"
    }

    /// The node's counts.
    private mutating func counts(_ body: JSONValue, in bot: String, for item: Item) throws
        -> JSONValue
    {
        do {
            let path = "/api/v1/projects/\(current.projectIDs[bot] ?? "")/data-loss"
            return try client.send(.post, path, body)
        } catch is AdminFailure where areAllowed {
            add(item, "may delete data of \(bot); the node could not count it")
            return .null
        }
    }

    // MARK: Customer fields and tags

    private mutating func findValues(of project: Item) throws {
        let bot = project.text("botUsername")
        guard let schema = project["customerSchema"],
            let old = current.project(bot: bot)?["customerSchema"],
            old["fields"] != [] || old["tags"] != [], !old.says(schema.value)
        else { return }
        // Routing deletes nothing, and may name pools and agents that do not exist yet.
        let tags = schema["tags"]?.value.elements?.map {
            $0.setting("pool", to: nil).setting("prefer", to: nil)
        }
        let body: JSONValue = [
            "customerSchema": schema.value.setting("tags", to: tags.map(JSONValue.array))
        ]
        let found = try counts(body, in: bot, for: schema)
        for removal in found["removals"]?.elements ?? [] {
            guard let count = removal["customers"]?.int, count > 0 else { continue }
            let (item, cause) = Self.cause(of: removal, in: schema)
            add(item, "\(cause) deletes \(Self.counted(count, "value")) of customers of \(bot)")
        }
    }

    /// The nearest place in the file, and the change in words.
    private static func cause(of removal: JSONValue, in schema: Item) -> (Item, String) {
        let name = removal["name"]?.string ?? ""
        let shown = TextTable.cell(.text(Text(name)))
        let (list, key, noun) =
            removal["kind"]?.string == "tag" ? ("tags", "name", "tag") : ("fields", "key", "field")
        let entries = schema.list(list)
        if noun == "field", let field = entries.first(where: { $0.text(key) == name }) {
            guard let choice = removal["choice"] else {
                return (field["type"] ?? field, "changing the type of the field \(shown)")
            }
            return (
                field["choices"] ?? field,
                "removing the choice \(TextTable.cell(choice)) of the field \(shown)"
            )
        }
        let respelled = entries.first {
            $0.value[key]?.text != Text(name) && $0.text(key).lowercased() == name.lowercased()
        }
        guard let typed = respelled?[key] else {
            return (schema[list] ?? schema, "removing the \(noun) \(shown)")
        }
        return (typed, "replacing the \(noun) \(shown) with \(TextTable.cell(typed.value))")
    }

    // MARK: Retention

    private mutating func findExpired(of project: Item) throws {
        let bot = project.text("botUsername")
        guard let old = current.project(bot: bot) else { return }
        for period in ShorterRetention.all(in: project.value, from: old) {
            let item = project[period.setting] ?? project
            let count = period.count(in: try counts(period.body, in: bot, for: item))
            warnings.append(period.warning(for: bot, count: count))
            guard let count, count > 0 else { continue }
            add(
                item,
                "the shorter retention period deletes \(Self.counted(count, period.noun)) of "
                    + "\(bot) older than \(period.inWords)")
        }
    }

    // MARK: Stored files

    /// Exports have no files, so nothing can restore those of a removed canned reply.
    private mutating func findFiles(of project: Item) throws {
        let bot = project.text("botUsername")
        guard let desk = project["desk"], let list = desk["cannedReplies"],
            let id = current.projectIDs[bot]
        else { return }
        let wanted = desk.list("cannedReplies").map(\.value)
        let replies = try client.get("/api/v1/projects/\(id)/desk")["cannedReplies"]?.elements ?? []
        func files(_ reply: JSONValue) -> [JSONValue] {
            (reply["files"]?.elements ?? []).compactMap { $0["id"] }
        }
        // A reply that lists no files keeps those of the reply with its name.
        let kept = wanted.flatMap { reply -> [JSONValue] in
            guard reply["files"]?.elements == nil else { return files(reply) }
            return replies.filter { $0["name"] == reply["name"] }.flatMap(files)
        }
        for reply in replies {
            let count = files(reply).count { !kept.contains($0) }
            guard count > 0 else { continue }
            let name = TextTable.cell(reply["name"] ?? .null)
            add(
                list,
                "the canned reply \(name) of \(bot) loses "
                    + Self.counted(Int64(count), "stored file"))
        }
    }
}
