import Glibc
import RoutingModel
import Wire

/// The configuration of a cluster as a document: agents, projects with their members, pools and
/// texts, links. Things are named as people name them (login, bot, code), so that it can be
/// applied to another cluster; no secret is in it, and no customer.
struct ConfigurationExport {
    /// The form of the document.
    static let version: Int64 = 1

    /// What was read.
    private(set) var agents: [JSONValue] = []
    private(set) var projects: [JSONValue] = []
    private(set) var links: [JSONValue] = []
    /// Names by id, and ids by name.
    private(set) var agentIDs: [Text: String] = [:]
    private(set) var projectIDs: [String: String] = [:]
    /// By bot and name.
    private(set) var poolIDs: [String: [String: String]] = [:]
    private(set) var linkIDs: [String: String] = [:]
    /// By bot and address.
    private(set) var hookIDs: [String: [String: String]] = [:]
    /// By bot.
    private(set) var menus: [String: MenuExport] = [:]
    /// By bot.
    private(set) var destinations: [String: DestinationExport] = [:]
    private var linkCodes: [String: String] = [:]
    /// By bot and name.
    private(set) var segmentIDs: [String: [Text: String]] = [:]
    private var logins: [String: String] = [:]
    private var bots: [String: String] = [:]
    private var deletedProjects: Set<String> = []
    private var poolNames: [String: String] = [:]

    /// Reads everything from a node.
    init(_ client: AdminClient) throws {
        for agent in try client.items("/api/v1/agents") {
            let login = agent["login"]?.string ?? ""
            agentIDs[Text(login)] = agent["id"]?.string
            logins[agent["id"]?.string ?? ""] = login
            // A suspension is the sign-in provider's decision, and no part of the configuration.
            let isSuspended = agent["sso"]?["status"] == "suspended"
            let fields = Self.agentFields.filter { !isSuspended || $0 != "isActive" }
            agents.append(.object(fields.map { agent.member($0) }))
        }
        let all = try client.items("/api/v1/projects?status=all")
        deletedProjects = Set(all.filter(\.isDeleted).compactMap { $0["id"]?.string })
        let found = all.filter { !$0.isDeleted }
        for project in found {
            let bot = project["botUsername"]?.string ?? ""
            projectIDs[bot] = project["id"]?.string
            bots[project["id"]?.string ?? ""] = bot
        }
        let allLinks = try client.items("/api/v1/links?status=all").filter { !$0.isDeleted }
        for link in allLinks {
            linkIDs[link["code"]?.string ?? ""] = link["id"]?.string
            linkCodes[link["id"]?.string ?? ""] = link["code"]?.string
        }
        for project in found { projects.append(try exported(project, client)) }
        links = allLinks.map { exported($0) }
    }

    /// The document.
    var document: JSONValue {
        [
            "roundhouse": .int(ConfigurationExport.version), "agents": .array(agents),
            "projects": .array(projects), "links": .array(links),
        ]
    }

    /// The exported project with this bot username.
    func project(bot: String) -> JSONValue? {
        projects.first { $0["botUsername"]?.string == bot }
    }

    static let agentFields = [
        "login", "name", "isAdmin", "isActive", "openLimit", "newPerMinute",
    ]
    static let outcomeFields = ["types", "attributionDays", "payment", "refund"]
    /// Only in the export of a project with a reporting currency.
    static let rateFields = ["reportingCurrency", "rates"]
    private static let deskFields = [
        "tags", "cannedReplies", "welcome", "privacyNotice", "nobodyAvailable", "outOfHours",
    ]

    private mutating func exported(
        _ project: JSONValue, _ client: AdminClient
    ) throws -> JSONValue {
        let id = project["id"]?.string ?? ""
        let bot = project["botUsername"]?.string ?? ""
        var members = ["botUsername", "name"].map { project.member($0, none: "") }
        members.append(.init("archived", .bool(project["status"] == "archived")))
        members += ProjectSettings.fields.map { project.member($0.name, none: $0.requestNull) }
            .map(withEmptyDates)
        let list = project["members"]?.elements ?? []
        members.append(.init("members", .array(list.map(exportedMember))))
        var pools: [JSONValue] = []
        for pool in try client.items("/api/v1/projects/\(id)/pools") {
            let name = pool["name"]?.string ?? ""
            poolIDs[bot, default: [:]][name] = pool["id"]?.string
            // A pool of deleted agents restricts nothing, and could not be imported.
            let only = rule(pool["only"])
            guard only["logins"] != [] || only["tags"] != [] else { continue }
            poolNames[pool["id"]?.string ?? ""] = name
            pools.append(
                .object([
                    pool.member("name"), .init("only", only),
                    pool.member("untilSeconds", none: -1),
                    pool.member("acceptsTransfers", none: false),
                ]))
        }
        members.append(.init("pools", .array(pools)))
        let desk = try client.get("/api/v1/projects/\(id)/desk")
        let deskMembers = ConfigurationExport.deskFields.map { withoutFiles(desk.member($0)) }
        let translations = desk.member("translations", none: [:])
        let formatting = desk["formatting"] == nil ? [] : [desk.member("formatting")]
        members.append(.init("desk", .object(deskMembers + [translations] + formatting)))
        let moderation = try client.get("/api/v1/projects/\(id)/moderation")
        let wallets = moderation["wallets"] == nil ? [] : [moderation.member("wallets")]
        members.append(.init("moderation", .object([moderation.member("rules")] + wallets)))
        let schema = try client.get("/api/v1/projects/\(id)/customer-schema")
        members.append(.init("customerSchema", exportedCustomerSchema(schema)))
        let outcomeTypes = try exportedOutcomeTypes(of: id, client)
        if let outcomeTypes { members.append(.init("outcomeTypes", outcomeTypes)) }
        menus[bot] = try MenuExport(of: id, client)
        if let menu = menus[bot]?.document(pools: poolNames, links: linkCodes) {
            members.append(.init("menu", menu))
        }
        let segments = try exportedSegments(of: id, bot, client)
        if !segments.isEmpty { members.append(.init("segments", .array(segments))) }
        let campaigns = try client.items("/api/v1/projects/\(id)/spend/campaigns").map {
            let code = linkCodes[$0["link"]?.string ?? ""] ?? ""
            return JSONValue.object([$0.member("name"), .init("link", .text(Text(code)))])
        }
        if !campaigns.isEmpty { members.append(.init("campaigns", .array(campaigns))) }
        destinations[bot] = try DestinationExport(of: id, outcomeTypes: outcomeTypes, client)
        if let list = destinations[bot]?.document {
            members.append(.init(Text(DestinationExport.part), list))
        }
        if let translation = try TranslationExport.document(of: id, client) {
            members.append(.init(Text(TranslationExport.part), translation))
        }
        members.append(.init("hooks", .array(try exportedHooks(of: id, bot, client))))
        return .object(members)
    }

    private func exportedCustomerSchema(_ schema: JSONValue) -> JSONValue {
        let tags = (schema["tags"]?.elements ?? []).map { tag in
            JSONValue.object([
                tag.member("name"), .init("pool", .text(Text(poolName(tag["pool"])))),
                .init("prefer", rule(tag["prefer"])), tag.member("headStartSeconds", none: 0),
            ])
        }
        return .object([schema.member("fields"), .init("tags", .array(tags))])
    }

    /// Nil if the project has no types and the default window, which conversions use too.
    private func exportedOutcomeTypes(of project: String, _ client: AdminClient) throws
        -> JSONValue?
    {
        let found = try client.get("/api/v1/projects/\(project)/outcome-types")
        let hasDefaultWindow = found["attributionDays"]?.int == OutcomeTypes().attributionDays
        let hasRates = found["reportingCurrency"]?.string != nil
        if found["types"] == [], hasDefaultWindow, !hasRates { return nil }
        let fields = Self.outcomeFields + (hasRates ? Self.rateFields : [])
        let rates = (found["rates"]?.members ?? []).sorted { $0.name.string < $1.name.string }
        return .object(
            fields.map { .init(Text($0), $0 == "rates" ? .object(rates) : found[$0] ?? .null) })
    }

    /// Segments with the codes of their links. One that no longer fits its project is marked.
    private mutating func exportedSegments(
        of project: String, _ bot: String, _ client: AdminClient
    ) throws -> [JSONValue] {
        let segments = try client.items("/api/v1/projects/\(project)/segments")
        return segments.map { segment in
            segmentIDs[bot, default: [:]][segment["name"]?.text ?? ""] = segment["id"]?.string
            let filter = (segment["filter"]?.members ?? []).map { part -> JSONValue.Member in
                if part.name == "dedicatedAgent", part.value != "none" {
                    return .init(part.name, .text(Text(logins[part.value.string ?? ""] ?? "")))
                }
                guard part.name == "link" else { return part }
                return .init("link", .text(Text(linkCodes[part.value.string ?? ""] ?? "")))
            }
            let mark: [JSONValue.Member] =
                segment["problem"]?.members == nil ? [] : [.init("outdated", true)]
            return .object([segment.member("name"), .init("filter", .object(filter))] + mark)
        }
    }

    /// Stored files are not exported, and their IDs mean nothing in another cluster. An import
    /// leaves the files of an existing reply alone.
    private func withoutFiles(_ field: JSONValue.Member) -> JSONValue.Member {
        guard field.name == "cannedReplies", let replies = field.value.elements else {
            return field
        }
        let plain = replies.map { JSONValue.object([$0.member("name"), $0.member("text")]) }
        return .init(field.name, .array(plain))
    }

    /// Responses omit empty holidays and closures, but an import removes them only if it has them.
    private func withEmptyDates(_ setting: JSONValue.Member) -> JSONValue.Member {
        guard setting.name == "hours", setting.value["zone"]?.string != "" else { return setting }
        let missing = ["holidays", "closures"].filter { setting.value[$0] == nil }
        let lists = missing.map { setting.value.member($0, none: []) }
        return .init(setting.name, .object((setting.value.members ?? []) + lists))
    }

    /// Hooks without their secrets and without how they fare.
    private mutating func exportedHooks(
        of project: String, _ bot: String, _ client: AdminClient
    ) throws -> [JSONValue] {
        try client.items("/api/v1/projects/\(project)/hooks").map { hook in
            hookIDs[bot, default: [:]][hook["url"]?.string ?? ""] = hook["id"]?.string
            return .object([
                hook.member("url"), hook.member("events"), hook.member("enabled"),
                hook.member("includeContent"),
            ])
        }
    }

    private func exportedMember(_ member: JSONValue) -> JSONValue {
        let login = logins[member["agent"]?["id"]?.string ?? ""] ?? ""
        return .object(
            [.init("login", .text(Text(login)))]
                + ["permissions", "inScope", "tags"].map { member.member($0) }
                + [member.member("weight", none: .int(Int64(Member.defaultWeight)))])
    }

    private func exported(_ link: JSONValue) -> JSONValue {
        let pool = poolName(link["pool"])
        let rules = (link["rules"]?.elements ?? []).filter {
            !deletedProjects.contains($0["project"]?.string ?? "")
        }
        return .object([
            link.member("code"), link.member("name"),
            .init("project", bot(link["project"])), link.member("enabled"),
            .init("archived", .bool(link["status"] == "archived")),
            link.member("expires", none: ""), link.member("open"),
            .init("pool", .text(Text(pool))), .init("prefer", rule(link["prefer"])),
            link.member("language"), link.member("utm"),
            .init(
                "rules",
                .array(
                    rules.map {
                        .object([
                            $0.member("name"), $0.member("value"),
                            .init("project", bot($0["project"])),
                            .init("pool", .text(Text(poolName($0["pool"])))),
                            $0.member("language", none: ""), $0.member("match", none: "exact"),
                            $0.member("headStartSeconds", none: 0),
                        ])
                    })),
            link.member("addresses"), link.member("programStart", none: ""),
            link.member("headStartSeconds", none: 0),
        ])
    }

    private func poolName(_ id: JSONValue?) -> String {
        id?.string.flatMap { poolNames[$0] } ?? ""
    }

    private func bot(_ id: JSONValue?) -> JSONValue {
        .text(Text(id?.string.flatMap { bots[$0] } ?? ""))
    }

    /// Members named or by their tags, with logins instead of ids.
    private func rule(_ rule: JSONValue?) -> JSONValue {
        // A deleted agent has no login.
        let known = (rule?["agents"]?.elements ?? []).compactMap { logins[$0.string ?? ""] }
        return .object([
            .init("logins", .array(known.map { .text(Text($0)) })),
            .init("tags", rule?["tags"] ?? []),
        ])
    }
}

extension SettingField {
    /// What a request must send for the value that a response shows as null.
    fileprivate var requestNull: JSONValue {
        switch kind {
        case .flag, .word, .seconds, .text, .botProgram, .ratings, .optionalFeatures, .chats: .null
        case .count, .optionalCount: 0
        case .timeout(_, _, let never): .int(Int64(never))
        case .assignOffline: "default"
        case .hours: ["zone": "", "week": [], "outside": "route"]
        }
    }
}

extension JSONValue {
    /// The member of this name, for another object; `none` for null and for what is not there.
    func member(_ name: String, none: JSONValue = .null) -> Member {
        let found = self[name] ?? .null
        return Member(Text(name), found.isNull ? none : found)
    }

    /// Whether two documents say the same: members of objects may come in any order, and those
    /// that are not in `wanted` do not count.
    func says(_ wanted: JSONValue) -> Bool {
        switch (self, wanted) {
        case (.object, .object(let members)):
            members.allSatisfy { self[$0.name.string]?.says($0.value) ?? $0.value.isNull }
        case (.array(let mine), .array(let theirs)):
            mine.count == theirs.count && zip(mine, theirs).allSatisfy { $0.says($1) }
        default: self == wanted
        }
    }

    /// The document with line breaks, for files that people read and compare.
    package func indented(_ depth: Int = 0) -> String {
        let blanks = String(repeating: "  ", count: depth + 1)
        let end = "\n" + String(repeating: "  ", count: depth)
        switch self {
        case .object(let members) where !members.isEmpty:
            let lines = members.map { member in
                let name = String(decoding: JSONValue.text(member.name).serialized(), as: UTF8.self)
                return "\(blanks)\(name): \(member.value.indented(depth + 1))"
            }
            return "{\n" + lines.joined(separator: ",\n") + end + "}"
        case .array(let elements) where elements.contains { $0.members != nil }:
            let lines = elements.map { blanks + $0.indented(depth + 1) }
            return "[\n" + lines.joined(separator: ",\n") + end + "]"
        default: return String(decoding: serialized(), as: UTF8.self)
        }
    }
}
