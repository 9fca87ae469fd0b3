import Crypto
import Glibc
import HTTP
import Wire

/// Applies a document of `ConfigurationExport` to a cluster: makes what is missing, changes what is
/// different, leaves alone what the document does not name. Done twice it does nothing the second
/// time.
final class ConfigurationImport {
    private let client: AdminClient
    /// What there is, read anew after each step that makes something.
    private var current: ConfigurationExport
    private let isDryRun: Bool
    /// The account as which it runs.
    private let own: String?
    /// What was done, or would be, as lines for people.
    private(set) var report: [String] = []

    /// An import that asks a node, and only tells what it would do when it is a dry run.
    init(_ client: AdminClient, isDryRun: Bool) throws {
        self.client = client
        self.isDryRun = isDryRun
        own = try client.get("/api/v1/me")["agent"]?["id"]?.string
        current = try ConfigurationExport(client)
    }

    /// Applies a document: agents, projects, then what names both.
    func apply(_ document: JSONValue) throws {
        guard document["roundhouse"]?.int == ConfigurationExport.version else {
            throw AdminFailure(
                "the document lacks \"roundhouse\": \(ConfigurationExport.version); import a file "
                    + "written by `roundhouse export` of this release",
                code: EX_DATAERR)
        }
        for agent in document["agents"]?.elements ?? [] { try applyAgent(agent) }
        for project in document["projects"]?.elements ?? [] { try applySettings(project) }
        if !isDryRun { current = try ConfigurationExport(client) }
        for project in document["projects"]?.elements ?? [] { try applyParts(project) }
        if !isDryRun { current = try ConfigurationExport(client) }
        for link in document["links"]?.elements ?? [] { try applyLink(link) }
    }

    private func applyAgent(_ wanted: JSONValue) throws {
        let login = try name(wanted, "login", "agents")
        let found = current.agents.first { $0["login"]?.string == login }
        if found?.says(wanted) == true { return note("agent", login, "unchanged") }
        var fields = (wanted.members ?? []).filter { $0.name != "login" }
        if found == nil {
            var id = ""
            try step("agent", login, "created with a random password; reset the password") {
                let password = Base64URL.string(SecureRandom.bytes(24))
                let account: JSONValue = [
                    "login": .text(Text(login)), "name": wanted["name"] ?? .text(Text(login)),
                    "password": .text(Text(password)), "isAdmin": wanted["isAdmin"] ?? false,
                ]
                id = try client.send(.post, "/api/v1/agents", account)["id"]?.string ?? ""
            }
            if !isDryRun { try client.send(.put, "/api/v1/agents/\(id)", .object(fields)) }
            return
        }
        let id = current.agentIDs[login]
        if id == own {
            // It would end its own sign-in, and with it the import.
            fields.removeAll { ["isActive", "isAdmin"].contains($0.name) && $0.value == false }
            if found?.says(.object(fields)) == true {
                return note(
                    "agent", login,
                    "unchanged; the import cannot demote or deactivate its own account")
            }
        }
        try step("agent", login, "changed") {
            try client.send(.put, "/api/v1/agents/\(id ?? "")", .object(fields))
        }
    }

    private static let parts: Set<Text> = ["members", "pools", "desk", "moderation", "hooks"]

    private func applySettings(_ wanted: JSONValue) throws {
        let bot = try name(wanted, "botUsername", "projects")
        let fields = (wanted.members ?? []).filter { !ConfigurationImport.parts.contains($0.name) }
        guard let found = current.projects.first(where: { $0["botUsername"]?.string == bot })
        else {
            try step("project", bot, "created without a bot token; set the token") {
                let secret = Base64URL.string(SecureRandom.bytes(32))
                let body = fields + [.init("webhookSecret", .text(Text(secret)))]
                try client.send(.post, "/api/v1/projects", .object(body))
            }
            return
        }
        if found.says(.object(fields)) { return note("project", bot, "unchanged") }
        let path = "/api/v1/projects/\(current.projectIDs[bot] ?? "")"
        try step("project", bot, "changed") { try client.send(.put, path, .object(fields)) }
    }

    /// Members, pools, texts and hooks of a project.
    private func applyParts(_ wanted: JSONValue) throws {
        let bot = try name(wanted, "botUsername", "projects")
        let found = current.projects.first { $0["botUsername"]?.string == bot }
        let path = "/api/v1/projects/\(current.projectIDs[bot] ?? "")"
        if let members = wanted["members"], found?["members"]?.says(members) != true {
            try step("members of", bot, "changed") {
                let list = try (members.elements ?? []).map { try member($0) }
                try client.send(.put, path + "/members", .array(list))
            }
        }
        for pool in wanted["pools"]?.elements ?? [] {
            let poolName = try name(pool, "name", "pools")
            let known = found?["pools"]?.elements?.first { $0["name"]?.string == poolName }
            if known?.says(pool) == true { continue }
            try step("pool of \(bot)", poolName, known == nil ? "created" : "changed") {
                let body = try JSONValue.object(
                    (pool.members ?? []).map { field in
                        field.name == "only" ? .init("only", try rule(field.value)) : field
                    })
                if let id = current.poolIDs[bot]?[poolName] {
                    try client.send(.put, "/api/v1/pools/\(id)", body)
                } else {
                    try client.send(.post, path + "/pools", body)
                }
            }
        }
        for (part, what) in [
            ("desk", "tags and message templates of"), ("moderation", "moderation rules of"),
        ] {
            guard let document = wanted[part], found?[part]?.says(document) != true else {
                continue
            }
            try step(what, bot, "changed") { try client.send(.put, "\(path)/\(part)", document) }
        }
        for hook in wanted["hooks"]?.elements ?? [] { try applyHook(hook, of: bot, path) }
    }

    private func applyHook(
        _ wanted: JSONValue, of bot: String, _ path: String
    ) throws {
        let url = try name(wanted, "url", "hooks")
        let hooks = current.projects.first { $0["botUsername"]?.string == bot }?["hooks"]
        let found = hooks?.elements?.first { $0["url"]?.string == url }
        if found?.says(wanted) == true { return }
        let made = "created with a random secret; renew it with `roundhouse hook secret`"
        try step("outgoing webhook of \(bot)", url, found == nil ? made : "changed") {
            if let id = current.hookIDs[bot]?[url] {
                try client.send(.put, "/api/v1/hooks/\(id)", wanted)
            } else {
                try client.send(.post, path + "/hooks", wanted)
            }
        }
    }

    private func applyLink(_ wanted: JSONValue) throws {
        let code = try name(wanted, "code", "links")
        let found = current.links.first { $0["code"]?.string == code }
        if found?.says(wanted) == true { return note("link", code, "unchanged") }
        try step("link", code, found == nil ? "created" : "changed") {
            let bot = (wanted["project"] ?? found?["project"])?.string ?? ""
            let body = try JSONValue.object(
                (wanted.members ?? []).map { field in
                    switch field.name {
                    case "project": .init("project", try project(field.value))
                    case "prefer": .init("prefer", try rule(field.value))
                    case "pool": .init("pool", try pool(field.value, of: bot))
                    case "rules":
                        .init(
                            "rules", .array(try (field.value.elements ?? []).map { try target($0) })
                        )
                    default: field
                    }
                })
            if let id = current.linkIDs[code] {
                try client.send(.put, "/api/v1/links/\(id)", body)
            } else {
                try client.send(.post, "/api/v1/links", body)
            }
        }
    }

    // MARK: Names

    private func name(_ value: JSONValue, _ field: String, _ list: String) throws -> String {
        guard let name = value[field]?.string, !name.isEmpty else {
            throw AdminFailure(
                "an element of \"\(list)\" has no \"\(field)\"", code: EX_DATAERR)
        }
        return name
    }

    private func agent(_ login: JSONValue?) throws -> JSONValue {
        guard let login = login?.string, let id = current.agentIDs[login] else {
            throw AdminFailure(
                "agent \(TextTable.cell(login)) not found; the item that refers to this agent was "
                    + "not changed",
                code: EX_DATAERR)
        }
        return .text(Text(id))
    }

    private func project(_ bot: JSONValue?) throws -> JSONValue {
        guard let bot = bot?.string, let id = current.projectIDs[bot] else {
            throw AdminFailure(
                "no project uses the bot \(TextTable.cell(bot))", code: EX_DATAERR)
        }
        return .text(Text(id))
    }

    private func member(_ value: JSONValue) throws -> JSONValue {
        let others = (value.members ?? []).filter { $0.name != "login" }
        return .object([.init("agent", try agent(value["login"]))] + others)
    }

    private func rule(_ value: JSONValue) throws -> JSONValue {
        let agents = try (value["logins"]?.elements ?? []).map { try agent($0) }
        return ["agents": .array(agents), "tags": value["tags"] ?? []]
    }

    private func target(_ value: JSONValue) throws -> JSONValue {
        let others = (value.members ?? []).filter { $0.name != "project" && $0.name != "pool" }
        let pool = try pool(value["pool"], of: value["project"]?.string ?? "")
        return .object(
            others + [.init("project", try project(value["project"])), .init("pool", pool)])
    }

    /// A pool of a bot's project; no name is no pool.
    private func pool(_ name: JSONValue?, of bot: String) throws -> JSONValue {
        guard let name = name?.string, !name.isEmpty else { return "" }
        guard let id = current.poolIDs[bot]?[name] else {
            throw AdminFailure(
                "the project with the bot \(TextTable.cell(.text(Text(bot)))) has no pool "
                    + "\(TextTable.cell(.text(Text(name))))", code: EX_DATAERR)
        }
        return .text(Text(id))
    }

    private func note(_ kind: String, _ name: String, _ what: String) {
        report.append("\(kind) \(name): \(what)")
    }

    /// Makes a change, unless this is a dry run, and reports it once the cluster has taken it.
    private func step(
        _ kind: String, _ name: String, _ what: String, _ change: () throws -> Void
    ) throws {
        do {
            if !isDryRun { try change() }
        } catch {
            note(kind, name, "failed; import stopped")
            throw error
        }
        note(kind, name, what)
    }
}
