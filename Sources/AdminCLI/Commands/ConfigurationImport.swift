import Base
import Crypto
import Glibc
import HTTP
import Wire

/// Applies a document of `ConfigurationExport` to a cluster: makes what is missing, changes what is
/// different, leaves alone what the document does not name. Done twice it does nothing the second
/// time. A dry run has the node try each of the same requests.
final class ConfigurationImport {
    typealias Item = ImportDocument.Item

    let document: ImportDocument
    private let client: AdminClient
    /// What there is, read anew after each step that makes something.
    private(set) var current: ConfigurationExport
    let isDryRun: Bool
    /// Whether its requests confirm the deletion of stored data.
    private let allowsLoss: Bool
    /// The account as which it runs.
    private let own: String?
    /// What was done, or would be, as lines for people.
    private(set) var report: [String] = []

    /// The objects that a dry run would have created so far; pools and hooks by bot.
    private var plannedLogins: Set<Text> = []
    private var plannedBots: Set<String> = []
    private var plannedPools: [String: [String]] = [:]
    private var plannedHooks: [String: Int] = [:]
    /// The planned objects that the next request refers to.
    private var trial = DryRunRequest()

    init(
        _ document: ImportDocument, to current: ConfigurationExport, _ client: AdminClient,
        isDryRun: Bool, allowsLoss: Bool
    ) throws {
        self.document = document
        self.current = current
        self.client = client
        self.isDryRun = isDryRun
        self.allowsLoss = allowsLoss
        own = try client.get("/api/v1/me")["agent"]?["id"]?.string
    }

    /// Applies the document: agents, projects, then what names both.
    func apply() throws {
        let (agents, projects, links) = (
            document.root.list("agents"), document.root.list("projects"),
            document.root.list("links")
        )
        let progress = ProgressLine()
        defer { progress.clear() }
        let total = Int64(agents.count + 2 * projects.count + links.count)
        var done: Int64 = 0
        func apply(_ items: [Item], _ applyOne: (Item) throws -> Void) rethrows {
            for item in items {
                progress.show(isDryRun ? "Checking" : "Importing", done, of: total)
                try applyOne(item)
                done += 1
            }
        }
        try apply(agents, applyAgent)
        try apply(projects, applySettings)
        if !isDryRun { current = try ConfigurationExport(client) }
        try apply(projects, applyParts)
        if !isDryRun { current = try ConfigurationExport(client) }
        for project in projects { try applyCustomerSchema(of: project) }
        try apply(links, applyLink)
        let withMenus = projects.filter { $0["menu"] != nil }
        let segmented = projects.filter { !$0.list("segments").isEmpty }
        let advertised = projects.filter { !$0.list("campaigns").isEmpty }
        if !isDryRun, !(withMenus + segmented + advertised).isEmpty {
            current = try ConfigurationExport(client)
        }
        for project in withMenus { try applyMenu(of: project) }
        for project in advertised {
            for campaign in project.list("campaigns") { try applyCampaign(campaign, of: project) }
        }
        for project in segmented {
            for segment in project.list("segments") { try applySegment(segment, of: project) }
        }
        for project in projects {
            for destination in project.list(DestinationExport.part) {
                try applyDestination(destination, of: project)
            }
            try applyTranslation(of: project)
        }
        for project in document.root.list("projects") {
            let bot = project.text("botUsername")
            let found = current.project(bot: bot)
            try applyArchived(project, found, "project", bot) { try projectID(bot, project) }
        }
    }

    /// Archives or restores a project or link. `id` is nil for a link that a dry run only planned.
    private func applyArchived(
        _ wanted: Item, _ found: JSONValue?, _ kind: String, _ name: String,
        id: () throws -> String?
    ) throws {
        guard let flag = wanted["archived"], flag.value != found?["archived"] ?? false else {
            return
        }
        let verb = flag.value == true ? "archive" : "restore"
        try step(kind, name, verb + "d", flag) {
            if let id = try id() { try send(.post, "/api/v1/\(kind)s/\(id)/\(verb)", [:]) }
        }
    }

    private func applyAgent(_ item: Item) throws {
        let (wanted, login) = (item.value, item.text("login"))
        let found = current.agents.first { $0["login"]?.text == Text(login) }
        if found?.says(wanted) == true { return note("agent", login, "unchanged") }
        var fields = (wanted.members ?? []).filter { $0.name != "login" }
        guard let id = current.agentIDs[Text(login)] else {
            try step("agent", login, "created with a random password; reset the password", item) {
                let password = Base64URL.string(SecureRandom.bytes(24))
                let account: JSONValue = [
                    "login": .text(Text(login)), "name": wanted["name"] ?? .text(Text(login)),
                    "password": .text(Text(password)), "isAdmin": wanted["isAdmin"] ?? false,
                ]
                let made = try send(.post, "/api/v1/agents", account)
                if isDryRun { plannedLogins.insert(Text(login)) }
                let id = made["id"]?.string ?? trial.agent(login)
                try send(.put, "/api/v1/agents/\(id)", .object(fields))
            }
            return
        }
        if let found, found["isActive"] == nil, wanted["isActive"] == true {
            fields.removeAll { $0.name == "isActive" }
            if found.says(.object(fields)) {
                return note("agent", login, "unchanged; the import does not end a suspension")
            }
        }
        if id == own {
            // It would end its own sign-in, and with it the import.
            fields.removeAll { ["isActive", "isAdmin"].contains($0.name) && $0.value == false }
            if found?.says(.object(fields)) == true {
                return note(
                    "agent", login,
                    "unchanged; the import cannot demote or deactivate its own account")
            }
        }
        try step("agent", login, "changed", item) {
            try send(.put, "/api/v1/agents/\(id)", .object(fields))
        }
    }

    private func applySettings(_ item: Item) throws {
        let bot = item.text("botUsername")
        let fields = (item.value.members ?? []).filter {
            !ImportDocument.parts.contains($0.name.string)
        }
        guard let found = current.project(bot: bot) else {
            try step("project", bot, "created without a bot token; set the token", item) {
                let secret = Base64URL.string(SecureRandom.bytes(32))
                let body = fields + [.init("webhookSecret", .text(Text(secret)))]
                try send(.post, "/api/v1/projects", .object(body))
                if isDryRun { plannedBots.insert(bot) }
            }
            return
        }
        // `says` overlooks a language that the document has removed from a text.
        let hasSameRatings = (item.value["ratings"]?.members ?? []).allSatisfy {
            $0.value.members == nil || $0.value.isSame(as: found["ratings"]?[$0.name.string])
        }
        if hasSameRatings, found.says(.object(fields)) { return note("project", bot, "unchanged") }
        let path = "/api/v1/projects/\(current.projectIDs[bot] ?? "")"
        try step("project", bot, "changed", item) {
            try send(.put, path, confirmed(.object(fields)))
        }
    }

    /// Members, pools, texts and hooks of a project.
    private func applyParts(_ wanted: Item) throws {
        let bot = wanted.text("botUsername")
        let found = current.project(bot: bot)
        func path(_ part: String) throws -> String {
            "/api/v1/projects/\(try projectID(bot, wanted))/\(part)"
        }
        if let members = wanted["members"], found?["members"]?.says(members.value) != true {
            try step("members of", bot, "changed", members) {
                let list = try wanted.list("members").map { try member($0, of: found) }
                try send(.put, path("members"), .array(list))
            }
            noteRemoved("member", from: found?["members"], by: members, "login", bot)
        }
        for pool in wanted.list("pools") {
            let name = pool.text("name")
            let known = found?["pools"]?.elements?.first { $0["name"]?.string == name }
            if known?.says(pool.value) == true { continue }
            try step("pool of \(bot)", name, known == nil ? "created" : "changed", pool) {
                let body = try replacing(in: pool) { name, field in
                    name == "only" ? try rule(field) : field.value
                }
                if let id = current.poolIDs[bot]?[name] {
                    try send(.put, "/api/v1/pools/\(id)", body)
                    return
                }
                for earlier in plannedPools[bot] ?? [] {
                    let project = try projectID(bot, wanted)
                    _ = trial.pool(earlier, of: project)
                }
                try send(.post, path("pools"), body)
                if isDryRun { plannedPools[bot, default: []].append(name) }
            }
        }
        for (name, what) in [
            ("desk", "tags and message templates of"), ("moderation", "moderation rules of"),
        ] {
            guard let written = wanted[name] else { continue }
            var part = written
            if name == "desk" { part.value = withoutLostReplies(part.value, found?[name], bot) }
            // `says` overlooks a language that the document removes.
            let removesLanguage = ["translations", "formatting"].contains {
                part.value[$0]?.says(found?[name]?[$0] ?? [:]) == false
            }
            guard removesLanguage || found?[name]?.says(part.value) != true else { continue }
            try step(what, bot, "changed", part) {
                do {
                    try send(.put, path(name), name == "desk" ? confirmed(part.value) : part.value)
                } catch let failure as AdminFailure {
                    var refusal = failure
                    refusal.field = failure.field.map { Self.field($0, in: written, sent: part) }
                    throw refusal
                }
            }
            let old = found?[name]
            noteRemoved("session tag", from: old?["tags"], by: part["tags"], nil, bot)
            noteRemoved(
                "canned reply", from: old?["cannedReplies"], by: part["cannedReplies"], "name", bot)
            noteRemoved("moderation rule", from: old?["rules"], by: part["rules"], "text", bot)
        }
        let noOutcomes: JSONValue = ["types": []]
        let outcomes = found?["outcomeTypes"] ?? noOutcomes
        let rates = wanted["outcomeTypes"]?.value["rates"]?.members
        let dropsRate = (rates?.count ?? .max) < (outcomes["rates"]?.members?.count ?? 0)
        if let part = wanted["outcomeTypes"], dropsRate || !outcomes.says(part.value) {
            try step("outcome types of", bot, "changed", part) {
                try send(.put, path("outcome-types"), part.value)
            }
            let old = found?["outcomeTypes"]?["types"]
            noteRemoved("outcome type", from: old, by: part["types"], "key", bot)
        }
        for hook in wanted.list("hooks") { try applyHook(hook, of: bot) }
    }

    /// Its tags name pools, so it follows the project's other parts.
    private func applyCustomerSchema(of project: Item) throws {
        let bot = project.text("botUsername")
        let found = current.project(bot: bot)?["customerSchema"]
        guard let schema = project["customerSchema"],
            !(found ?? ["fields": [], "tags": []]).says(schema.value)
        else { return }
        try step("customer fields and tags of", bot, "changed", schema) {
            let path = "/api/v1/projects/\(try projectID(bot, project))/customer-schema"
            try send(.put, path, confirmed(try customerSchema(schema, of: bot)))
        }
        noteRemoved("customer field", from: found?["fields"], by: schema["fields"], "key", bot)
        noteRemoved("customer tag", from: found?["tags"], by: schema["tags"], "name", bot)
    }

    /// Reports the entries that a list in the file drops. `key` names an entry that is an object.
    private func noteRemoved(
        _ kind: String, from old: JSONValue?, by new: Item?, _ key: String?, _ bot: String
    ) {
        guard let entries = new?.value.elements else { return }
        func name(_ entry: JSONValue) -> JSONValue? {
            // The node drops blanks around a name.
            let words = key.map { entry[$0] } ?? entry
            return words?.string.map {
                .text(Text($0.split(separator: " ").joined(separator: " ")))
            }
        }
        let kept = entries.compactMap(name) + entries.compactMap { $0["previousName"] }
        for gone in (old?.elements ?? []).compactMap(name) where !kept.contains(gone) {
            note(kind, "\(TextTable.cell(gone)) of \(bot)", "removed")
        }
    }

    /// The path of a refused field in the file, where skipped canned replies count too.
    private static func field(_ path: String, in written: Item, sent: Item) -> String {
        let all = written.list("cannedReplies").map(\.value)
        for (place, reply) in sent.list("cannedReplies").enumerated() {
            let prefix = "cannedReplies[\(place)]"
            guard path.hasPrefix(prefix), let real = all[place...].firstIndex(of: reply.value)
            else { continue }
            return "cannedReplies[\(real)]\(path.dropFirst(prefix.count))"
        }
        return path
    }

    /// An exported canned reply without text has only files, so it can be kept but not created.
    private func withoutLostReplies(
        _ desk: JSONValue, _ found: JSONValue?, _ bot: String
    ) -> JSONValue {
        guard let replies = desk["cannedReplies"]?.elements else { return desk }
        let known = (found?["cannedReplies"]?.elements ?? []).map { $0["name"] }
        var kept: [JSONValue] = []
        for reply in replies {
            if reply["text"] == "", !known.contains(reply["name"]) {
                let name = "\(reply["name"]?.string ?? "") of \(bot)"
                note("canned reply", name, "skipped: it has only files, which are not exported")
            } else {
                kept.append(reply)
            }
        }
        return desk.setting("cannedReplies", to: .array(kept))
    }

    private func applyHook(_ wanted: Item, of bot: String) throws {
        let url = wanted.text("url")
        let hooks = current.project(bot: bot)?["hooks"]
        let found = hooks?.elements?.first { $0["url"]?.string == url }
        if found?.says(wanted.value) == true { return }
        let made = "created with a random secret; renew it with `roundhouse hook secret`"
        try step("outgoing webhook of \(bot)", url, found == nil ? made : "changed", wanted) {
            if let id = current.hookIDs[bot]?[url] {
                try send(.put, "/api/v1/hooks/\(id)", wanted.value)
                return
            }
            let project = try projectID(bot, wanted)
            for _ in 0..<plannedHooks[bot, default: 0] { trial.addHook(of: project) }
            try send(.post, "/api/v1/projects/\(project)/hooks", wanted.value)
            if isDryRun { plannedHooks[bot, default: 0] += 1 }
        }
    }

    private func applyCampaign(_ wanted: Item, of project: Item) throws {
        let (bot, name) = (project.text("botUsername"), wanted.text("name"))
        let known = current.project(bot: bot)?["campaigns"]?.elements
        let found = known?.first { $0["name"]?.text == Text(name) }
        guard found?.says(wanted.value) != true, let code = wanted["link"] else { return }
        try step("campaign of \(bot)", name, found == nil ? "created" : "changed", wanted) {
            let id = try link(code)
            let item = JSONValue.object([
                wanted.value.member("name"), .init("link", id.isNull ? "" : id),
            ])
            let path = "/api/v1/projects/\(try projectID(bot, wanted))/spend/campaigns"
            try send(.post, path, ["items": .array([item])])
        }
    }

    private func applySegment(_ wanted: Item, of project: Item) throws {
        let (bot, name) = (project.text("botUsername"), wanted.text("name"))
        let kind = "segment of \(bot)"
        guard wanted.value["outdated"] != true else {
            return note(
                kind, name, "skipped: it uses a tag, field, outcome or link that was removed")
        }
        let known = current.project(bot: bot)
        let found = known?["segments"]?.elements?.first { $0["name"]?.text == Text(name) }
        // A filter is replaced as a whole, so a part that the document lacks is a difference too.
        if let found, found.says(wanted.value), wanted.value.says(found) { return }
        try step(kind, name, found == nil ? "created" : "changed", wanted) {
            var body = [wanted.value.member("name")]
            if let filter = wanted["filter"] {
                if isDryRun { try checkNames(in: filter, of: project, known) }
                let parts = try replacing(in: filter) { name, part in
                    if name == "dedicatedAgent", part.value != "none" { return try agent(part) }
                    return name == "link" ? try link(part) : part.value
                }
                body.append(.init("filter", parts))
            }
            let path = "/api/v1/projects/\(try projectID(bot, wanted))/segments"
            let id = current.segmentIDs[bot]?[Text(name)]
            try send(id == nil ? .post : .put, id.map { "\(path)/\($0)" } ?? path, .object(body))
        }
    }

    /// In a dry run the node cannot check the names in a filter, which may only be planned.
    private func checkNames(in filter: Item, of project: Item, _ known: JSONValue?) throws {
        func check(_ items: [Item], among list: String, _ field: String) throws {
            let (part, noun) =
                list == "types" ? ("outcomeTypes", "outcome") : ("customerSchema", "customer")
            let all = project[part]?[list]?.value ?? known?[part]?[list]
            let names = (all?.elements ?? []).compactMap { $0[field] }
            guard let item = items.first(where: { !names.contains($0.value) }) else { return }
            throw unknown(
                "the project's \(noun) \(list) do not include \(TextTable.cell(item.value))", item,
                among: names.compactMap(\.string))
        }
        try check(filter.list("tags") + filter.list("withoutTags"), among: "tags", "name")
        try check(filter.list("fields").compactMap { $0["key"] }, among: "fields", "key")
        try check(filter.list("outcomes"), among: "types", "key")
    }

    private func applyLink(_ item: Item) throws {
        let code = item.text("code")
        let found = current.links.first { $0["code"]?.string == code }
        if found?.says(item.value) == true { return note("link", code, "unchanged") }
        var settings = item
        settings.value = .object((item.value.members ?? []).filter { $0.name != "archived" })
        var id = current.linkIDs[code]
        if found?.says(settings.value) != true { id = try saveLink(settings, over: found) }
        try applyArchived(item, found, "link", code) { id }
    }

    /// Creates or changes a link, and returns its ID if it has one.
    private func saveLink(_ wanted: Item, over found: JSONValue?) throws -> String? {
        let code = wanted.text("code")
        var id = current.linkIDs[code]
        try step("link", code, found == nil ? "created" : "changed", wanted) {
            let bot = (wanted["project"]?.value ?? found?["project"])?.string ?? ""
            let body = try replacing(in: wanted) { name, field in
                switch name {
                case "prefer": try rule(field)
                case "rules":
                    .array(
                        try wanted.list("rules").map { target in
                            try replacing(in: target) {
                                try destination($0, $1, bot: target.text("project"))
                            }
                        })
                default: try destination(name, field, bot: bot)
                }
            }
            if let id {
                try send(.put, "/api/v1/links/\(id)", body)
            } else {
                id = try send(.post, "/api/v1/links", body)["id"]?.string
            }
        }
        return id
    }

    // MARK: Names

    /// An object with other values for its fields. Null fields are omitted.
    private func replacing(
        in item: Item, _ value: (_ name: String, _ field: Item) throws -> JSONValue
    ) rethrows -> JSONValue {
        .object(
            try (item.value.members ?? []).compactMap { member in
                guard let field = item[member.name.string] else { return nil }
                return JSONValue.Member(member.name, try value(member.name.string, field))
            })
    }

    /// The error for a name that is neither in the cluster nor in the document.
    func unknown(_ text: String, _ item: Item, among valid: [String]) -> AdminFailure {
        let suggestion = Spelling.suggestion(for: item.value.string ?? "", among: valid)
        return document.failure(at: item.path, text + suggestion)
    }

    private func agent(_ item: Item) throws -> JSONValue {
        let login = item.value.text ?? ""
        if let id = current.agentIDs[login] { return .text(Text(id)) }
        guard plannedLogins.contains(login) else {
            throw unknown(
                "agent \(TextTable.cell(item.value)) not found", item,
                among: plannedLogins.union(current.agentIDs.keys).map(\.string))
        }
        return .text(Text(trial.agent(login.string)))
    }

    func projectID(_ bot: String, _ item: Item) throws -> String {
        if let id = current.projectIDs[bot] { return id }
        guard plannedBots.contains(bot) else {
            throw unknown(
                "no project uses the bot \(TextTable.cell(.text(Text(bot))))", item,
                among: Array(plannedBots.union(current.projectIDs.keys)))
        }
        return trial.project(bot)
    }

    /// The ID of the link with a code; null for one that a dry run only planned.
    private func link(_ item: Item) throws -> JSONValue {
        let code = item.value.string ?? ""
        if let id = current.linkIDs[code] { return .text(Text(id)) }
        let planned = document.root.list("links").map { $0.text("code") }
        guard isDryRun, planned.contains(code) else {
            throw unknown(
                "link \(TextTable.cell(item.value)) not found", item,
                among: planned + current.linkIDs.keys)
        }
        return .null
    }

    private func member(_ item: Item, of project: JSONValue?) throws -> JSONValue {
        var fields = (item.value.members ?? []).filter { $0.name != "login" && !$0.value.isNull }
        // The API takes a missing `inScope` for true.
        let known = project?["members"]?.elements?.first { $0["login"] == item.value["login"] }
        if item["inScope"] == nil, let known { fields.append(known.member("inScope")) }
        return .object([.init("agent", try agent(item["login"] ?? item))] + fields)
    }

    private func rule(_ item: Item) throws -> JSONValue {
        let agents = try item.list("logins").map { try agent($0) }
        return ["agents": .array(agents), "tags": item.value["tags"] ?? []]
    }

    /// A customer schema with IDs for the pools and agents of its tags.
    private func customerSchema(_ schema: Item, of bot: String) throws -> JSONValue {
        try replacing(in: schema) { name, list in
            guard name == "tags" else { return list.value }
            return .array(
                try schema.list("tags").map { tag in
                    try replacing(in: tag) { name, field in
                        try name == "prefer" ? rule(field) : destination(name, field, bot: bot)
                    }
                })
        }
    }

    /// A field of a link or of a link's rule, with an ID for the name of a project or pool.
    func destination(_ name: String, _ field: Item, bot: String) throws -> JSONValue {
        if name == "project" { return .text(Text(try projectID(bot, field))) }
        guard name == "pool", field.value != "" else { return field.value }
        let pool = field.value.string ?? ""
        if let id = current.poolIDs[bot]?[pool] { return .text(Text(id)) }
        let planned = plannedPools[bot] ?? []
        guard planned.contains(pool) else {
            throw unknown(
                "the project with the bot \(TextTable.cell(.text(Text(bot)))) has no pool "
                    + TextTable.cell(field.value), field,
                among: planned + (current.poolIDs[bot] ?? [:]).keys)
        }
        let project = try projectID(bot, field)
        return .text(Text(trial.pool(pool, of: project)))
    }

    // MARK: Steps

    func note(_ kind: String, _ name: String, _ what: String) {
        report.append("\(kind) \(name): \(what)")
    }

    private func confirmed(_ body: JSONValue) -> JSONValue {
        guard body.members != nil else { return body }
        return body.setting("confirm", to: allowsLoss ? .bool(true) : nil)
    }

    /// Sends a change. In a dry run the node only tries it, and the result is null.
    @discardableResult
    func send(_ method: HTTPMethod, _ path: String, _ body: JSONValue) throws -> JSONValue {
        guard isDryRun else { return try client.send(method, path, body) }
        defer { trial = DryRunRequest() }
        return try client.send(.post, trial.target(method, path), body)
    }

    /// Makes or tries a change, and reports it once the cluster has taken it.
    func step(
        _ kind: String, _ name: String, _ what: String, _ item: Item, _ change: () throws -> Void
    ) throws {
        do {
            try change()
        } catch let refusal as AdminFailure {
            note(kind, name, "failed; import stopped")
            var failure = document.failure(refusal, of: item)
            if isDryRun { failure.description += " (nothing was changed)" }
            throw failure
        }
        note(kind, name, what)
    }
}
