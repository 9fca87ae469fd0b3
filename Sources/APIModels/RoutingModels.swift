import Routing
import Wire

extension API {
    /// Some of a project's members, named or by their tags.
    package struct MemberRuleBody: Codable {
        var agents: [String]?
        var tags: [String]?

        init(_ rule: MemberRule) {
            agents = rule.agents.map { "\($0)" }
            tags = rule.tags.map(\.string)
        }

        package func rule() throws(Problem) -> MemberRule {
            try API.checkCount(agents, "agents", most: API.maxMembers)
            var rule = MemberRule(tags: try API.checkedTags(tags ?? []))
            rule.agents = try checkEach(of: agents ?? [], "agents") { agent throws(Problem) in
                try API.checkedID(agent, "agents", "must contain agent IDs.") as AgentID
            }
            return rule
        }
    }

    /// A named pool.
    package struct PoolView: Encodable {
        var id: String
        var project: String
        var name: String
        var only: MemberRuleBody
        @Null var untilSeconds: Int?
        var acceptsTransfers: Bool
        /// Whether an active member is in it; while not, it is as if the project were named.
        var manned: Bool
        var members: [Named]
        var etag: String?

        package init(_ pool: Pool, members: [Named], in state: RoutingState) {
            id = "\(pool.id)"
            project = "\(pool.project)"
            name = pool.settings.name.string
            only = MemberRuleBody(pool.settings.only)
            untilSeconds = pool.settings.untilMilliseconds.map { Int($0 / 1000) }
            acceptsTransfers = pool.settings.acceptsTransfers
            manned = pool.isManned
            self.members = members
            etag = state.etag(of: Setting(.pool, of: pool.id))
        }
    }

    /// A pool's fields to set; absent ones stay. `untilSeconds` below 0: never.
    package struct PoolBody: Decodable {
        package var name: String?
        package var only: MemberRuleBody?
        var untilSeconds: Int?
        var acceptsTransfers: Bool?

        package func apply(to settings: inout PoolSettings) throws(Problem) {
            if name != nil { settings.name = try checked(name, "name", 1...100) }
            if let only { settings.only = try within("only", only.rule()) }
            if let acceptsTransfers { settings.acceptsTransfers = acceptsTransfers }
            guard let untilSeconds else { return }
            guard untilSeconds <= API.longestWaitSeconds else {
                throw .invalidField(
                    "untilSeconds", .range, "must be at most \(API.longestWaitSeconds).")
            }
            settings.untilMilliseconds = untilSeconds < 0 ? nil : Int64(untilSeconds) * 1000
        }
    }

    /// The longest wait that a rule may name: a week.
    static let longestWaitSeconds = 604_800

    /// The field `headStartSeconds` of a request.
    static func checked(headStart seconds: Int?, _ field: String = "headStartSeconds")
        throws(Problem) -> UInt32?
    {
        guard let seconds else { return nil }
        guard let checked = UInt32(exactly: seconds), checked <= HeadStart.maxSeconds else {
            throw .invalidField(field, .range, "must be from 0 to \(HeadStart.maxSeconds).")
        }
        return checked
    }

    /// The same field of a response, which leaves out 0.
    static func shown(headStart seconds: UInt32) -> Int? { seconds == 0 ? nil : Int(seconds) }

    /// The most members of a project, and so the most agents in a list.
    package static let maxMembers = 1000
    /// The most distinct tags in a list.
    static let maxTags = 64

    /// Checks the length of a list, before any work on its elements.
    package static func checkCount(_ list: [some Any]?, _ field: String, most: Int) throws(Problem)
    {
        guard let list, list.count > most else { return }
        throw .invalidField(field, .count, "has \(list.count) elements; the limit is \(most).")
    }

    /// Tags in lower case, as they are kept.
    static func checkedTags(_ tags: [String]) throws(Problem) -> [Text] {
        var checked: [Text] = []
        for (index, tag) in tags.enumerated() {
            let tag = Text(tag).lowercased
            guard (1...64).contains(tag.utf8.count),
                tag.utf8.allSatisfy({ $0 > 0x20 && $0 != 0x7f && $0 != UInt8(ascii: ",") })
            else {
                throw .invalid(
                    "A tag must be 1 to 64 bytes long and contain no spaces or commas.", .format,
                    field: "tags[\(index)]")
            }
            if !checked.contains(tag) { checked.append(tag) }
            guard checked.count <= maxTags else {
                throw .invalidField("tags", .count, "has more than \(maxTags) different tags.")
            }
        }
        return checked
    }

    /// A language in BCP 47, in lower case; empty: none.
    static func checkedLanguage(_ text: String) throws(Problem) -> Text {
        let language = Text(text).lowercased
        guard language.utf8.count <= 35,
            language.utf8.allSatisfy({ byte in
                (0x61...0x7a).contains(byte) || (0x30...0x39).contains(byte) || byte == 0x2d
            })
        else { throw .invalidField("language", .format, "must be a language tag such as pt-BR.") }
        return language
    }
}

extension [API.MemberBody] {
    /// The checked members; those without `tags` or a `weight` keep what they have.
    package func members(before project: Project) throws(Problem) -> [Member] {
        do {
            try API.checkCount(self, "members", most: API.maxMembers)
        } catch {
            // The list has no name in its own body.
            throw .invalid(error.detail, .count)
        }
        return try API.checkEach(of: self, "") { member throws(Problem) in
            try member.member(before: project)
        }
    }
}
