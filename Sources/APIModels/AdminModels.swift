import Base
import Crypto
import Routing
import Telegram
import Wire

extension API {
    /// A project as its managers see it. Secrets never leave the cluster.
    package struct ProjectView: Encodable {
        package struct MemberView: Encodable {
            var agent: Named
            var permissions: [String]
            var inScope: Bool
            var tags: [String]
            var weight: Int
            /// Since when their page has not shown what they were given.
            @Null var staleSince: String?
        }
        var id: String
        var settings: ProjectSettings
        var status: String
        var openSessions: Int
        var hoursKnownUntil: String?
        package var members: [MemberView]
        var webhookPath: String
        /// What If-Match takes for the settings, and for the list of members.
        var etag: String?
        var membersETag: String?

        package func encode(to encoder: any Encoder) throws {
            var fields = encoder.container(keyedBy: FieldKey.self)
            try fields.encode(id, forKey: "id")
            try fields.encode(settings.name.string, forKey: "name")
            try fields.encode(settings.botUsername.string, forKey: "botUsername")
            try fields.encode(!settings.sealedToken.isEmpty, forKey: "hasToken")
            try fields.encode(status, forKey: "status")
            try fields.encode(openSessions, forKey: "openSessions")
            for field in ProjectSettings.fields { try field.encode(settings, into: &fields) }
            try fields.encode(hoursKnownUntil, forKey: "hoursKnownUntil")
            try fields.encode(members, forKey: "members")
            try fields.encode(webhookPath, forKey: "webhookPath")
            try fields.encodeIfPresent(etag, forKey: "etag")
            try fields.encodeIfPresent(membersETag, forKey: "membersETag")
        }

        package init(_ project: Project, in state: RoutingState, at time: LogTime) {
            let stale = state.stalePages(in: project.id, at: time)
            id = "\(project.id)"
            settings = project.settings
            status = project.lifecycle.word
            openSessions = state.openCount(in: project.id)
            hoursKnownUntil = state.openTimes(of: project.id)?.end.text
            members = project.members.map {
                MemberView(
                    agent: state.named($0.agent), permissions: $0.permissions.words,
                    inScope: $0.isInScope, tags: $0.tags.map(\.string), weight: Int($0.weight),
                    staleSince: stale[$0.agent]?.text)
            }
            webhookPath = "/telegram/\(project.id)"
            etag = state.etag(of: Setting(.project, of: project.id))
            membersETag = state.etag(of: Setting(.members, of: project.id))
        }
    }

    /// `"never"`, `{"afterSeconds": n}`, or `"default"` for what the mode says.
    enum AssignOfflineBody: Codable {
        case modeDefault
        case never
        case after(seconds: Int)

        private struct After: Codable { var afterSeconds: Int }

        init(_ policy: AssignOffline) {
            switch policy {
            case .never: self = .never
            case .after(let milliseconds): self = .after(seconds: Int(milliseconds / 1000))
            }
        }
        init(from decoder: any Decoder) throws {
            if let word = try? decoder.singleValueContainer().decode(String.self) {
                switch word {
                case "never": self = .never
                case "default": self = .modeDefault
                default:
                    throw DecodingError.dataCorrupted(
                        .init(codingPath: decoder.codingPath, debugDescription: word))
                }
            } else {
                let after = try After(from: decoder)
                guard (0...AssignOffline.maxSeconds).contains(after.afterSeconds) else {
                    throw DecodingError.dataCorrupted(
                        .init(codingPath: decoder.codingPath, debugDescription: "out of range"))
                }
                self = .after(seconds: after.afterSeconds)
            }
        }
        func encode(to encoder: any Encoder) throws {
            switch self {
            case .modeDefault, .never:
                var container = encoder.singleValueContainer()
                try container.encode(policy == nil ? "default" : "never")
            case .after(let seconds):
                try After(afterSeconds: seconds).encode(to: encoder)
            }
        }
        var policy: AssignOffline? {
            switch self {
            case .modeDefault: nil
            case .never: .never
            case .after(let seconds): .after(milliseconds: Int64(seconds) * 1000)
            }
        }
    }

    /// A project's fields to set; absent ones stay.
    package struct ProjectBody: Decodable {
        package var name: String?
        package var botUsername: String?
        package var token: String?
        package var webhookSecret: String?
        /// Whether a shorter retention period may delete stored data.
        package var confirm: Bool?
        var changes: SettingChanges

        package init(from decoder: any Decoder) throws {
            let fields = try decoder.container(keyedBy: FieldKey.self)
            name = try fields.decodeIfPresent(String.self, forKey: "name")
            botUsername = try fields.decodeIfPresent(String.self, forKey: "botUsername")
            token = try fields.decodeIfPresent(String.self, forKey: "token").map {
                BotToken.extract(from: Text($0.plain))?.string ?? $0
            }
            webhookSecret = try fields.decodeIfPresent(String.self, forKey: "webhookSecret")?
                .unpadded
            confirm = try fields.decodeIfPresent(Bool.self, forKey: "confirm")
            changes = try SettingChanges(ProjectSettings.fields, in: fields)
        }

        package func apply(to settings: inout ProjectSettings, secrets: Keyring) throws(Problem) {
            if name != nil { settings.name = try checked(name, "name", 1...100) }
            // Telegram has a few usernames that are shorter than any that a request may give.
            if let botUsername, botUsername.isEmpty || Text(botUsername) != settings.botUsername {
                settings.botUsername = try checkedUsername(botUsername)
            }
            if let token {
                guard BotToken.isValid(Text(token)) else {
                    throw .invalidField(
                        "token", .format, "is not a valid bot token.",
                        hint: "Copy the whole token from BotFather; it looks like 123456:ABC-DEF.")
                }
                // Storing a token removes the bot program's webhook, so the same one is left alone.
                if !settings.botProgram.enabled
                    || secrets.open(settings.sealedToken, for: .botToken) != Text(token)
                {
                    settings.sealedToken = secrets.seal(Text(token), for: .botToken)
                }
            }
            if let webhookSecret {
                settings.sealedSecret = secrets.seal(
                    try checkedSecret(webhookSecret), for: .webhookSecret)
            }
            try changes.apply(to: &settings)
        }
    }

    /// A place in a project's list.
    package struct MemberBody: Decodable {
        var agent: AgentReference
        var permissions: [String]
        var inScope: Bool?
        /// Absent: those that the member has.
        var tags: [String]?
        /// Absent: the one that the member has.
        var weight: Int?

        func member(before: Project) throws(Problem) -> Member {
            let id: AgentID = try API.checkedID(agent.id, "agent", "must be an agent ID.")
            guard let permissions = Permissions(words: permissions) else {
                throw .invalidField(
                    "permissions", .choice,
                    "can contain only view, reply, transfer, manage and broadcast.")
            }
            if let weight, UInt32(exactly: weight).map(Member.weights.contains) != true {
                throw .invalidField(
                    "weight", .range, "must be from 1 to \(Member.weights.upperBound).")
            }
            return Member(
                agent: id, permissions: permissions, isInScope: inScope ?? true,
                tags: try tags.map(checkedTags) ?? before.member(id)?.tags ?? [],
                weight: weight.map(UInt32.init) ?? before.member(id)?.weight ?? Member.defaultWeight
            )
        }
    }

    /// An agent's fields.
    package struct AgentBody: Decodable {
        package var login: String?
        package var name: String?
        package var password: String?
        /// Checked when an account changes its own password.
        package var currentPassword: String?
        package var isAdmin: Bool?
        package var isActive: Bool?
        package var openLimit: Int?
        package var newPerMinute: Int?
        /// With `isActive: false`: who gets the sessions.
        package var handOver: String?

        /// The given fields that only a change of an existing account uses.
        package var fieldsOfChange: [String] {
            [
                ("isActive", isActive == false), ("openLimit", openLimit != nil),
                ("newPerMinute", newPerMinute != nil), ("handOver", handOver != nil),
                ("currentPassword", currentPassword != nil),
            ].filter { $0.1 }.map { $0.0 }
        }

        package var touchesOnlyOwnFields: Bool {
            login == nil && isAdmin == nil && isActive == nil && openLimit == nil
                && newPerMinute == nil && handOver == nil
        }
    }

    /// A link as managers see it.
    package struct LinkView: Encodable {
        var id: String
        var code: String
        var url: String
        /// True if `url` leads to only one of several nodes, and otherwise absent.
        package var dependsOnNode: Bool?
        var startUrl: String?
        var name: String
        var project: String
        var status: String
        var projectStatus: String
        var enabled: Bool
        @Null var expires: String?
        var open: String
        @Null var pool: String?
        var prefer: MemberRuleBody
        var language: String
        var humanClicks: Int64
        var otherClicks: Int64
        var starts: Int64
        var version: Int64
        var utm: LinkTermsBody.UTM
        var rules: [LinkTermsBody.Rule]
        var addresses: String
        var programStart: String?
        var headStartSeconds: Int?
        var etag: String?

        package init(_ link: Link, base: String, botBase: String, in state: RoutingState) {
            id = "\(link.id)"
            code = link.settings.code.string
            url = base + "/" + link.settings.code.string
            if let project = state.project(link.settings.project) {
                let bot = project.settings.botUsername
                startUrl =
                    StartLink.web(base: botBase, bot: bot, payload: link.settings.code).string
            }
            name = link.settings.name.string
            project = "\(link.settings.project)"
            status = link.lifecycle.word
            projectStatus = (state.lifecycle(of: .project(link.settings.project)) ?? .active).word
            enabled = link.settings.isEnabled
            expires = link.settings.expires?.text
            open = link.settings.opensApp ? "app" : "web"
            pool = link.settings.pool.map { "\($0)" }
            prefer = MemberRuleBody(link.settings.prefer)
            language = link.settings.language.string
            humanClicks = Int64(clamping: link.humanClicks)
            otherClicks = Int64(clamping: link.otherClicks)
            starts = Int64(clamping: link.starts)
            version = Int64(clamping: link.version)
            utm = LinkTermsBody.UTM(link.terms.utm)
            rules = link.terms.rules.map(LinkTermsBody.Rule.init)
            addresses = link.terms.addresses.word
            programStart = link.terms.programStart.unlessEmpty
            headStartSeconds = API.shown(headStart: link.terms.headStartSeconds)
            etag = state.etag(of: Setting(.link, of: link.id))
        }
    }

    /// A link's fields to set; absent ones stay. `expires` empty: never; `pool` empty: none.
    package struct LinkBody: Decodable {
        package var code: String?
        package var name: String?
        package var project: String?
        var enabled: Bool?
        var expires: String?
        var open: String?
        var pool: String?
        var prefer: MemberRuleBody?
        var language: String?
        var utm: LinkTermsBody.UTM?
        var rules: [LinkTermsBody.Rule]?
        var addresses: String?
        var programStart: String?
        var headStartSeconds: Int?
        /// An edit's: the version that was seen.
        package var version: UInt64?

        package func apply(to terms: inout LinkTerms) throws(Problem) {
            if let utm { terms.utm = try utm.values(before: terms.utm) }
            if let rules { terms.rules = try LinkTermsBody.checked(rules) }
            if let seconds = try API.checked(headStart: headStartSeconds) {
                terms.headStartSeconds = seconds
            }
            if let programStart {
                guard programStart.isEmpty || StartLink.isValidPayload(Text(programStart)) else {
                    throw .invalidField(
                        "programStart", .format,
                        "must be at most 64 of the characters A-Z, a-z, 0-9, _ and -.")
                }
                terms.programStart = Text(programStart)
            }
            guard let addresses else { return }
            let choices = LinkTerms.Addresses.allCases
            guard let kept = choices.first(where: { $0.word == addresses }) else {
                throw .invalidField("addresses", .choice, "must be whole, truncated or dropped.")
            }
            terms.addresses = kept
        }

        package func apply(to settings: inout LinkSettings) throws(Problem) {
            if let pool {
                settings.pool = Int64(pool).map { PoolID($0) }
                guard pool.isEmpty || settings.pool != nil else {
                    throw .invalidField("pool", .format, "must be a pool ID or an empty string.")
                }
            }
            if let prefer { settings.prefer = try within("prefer", prefer.rule()) }
            if let language { settings.language = try checkedLanguage(language) }
            if let enabled { settings.isEnabled = enabled }
            if let expires {
                guard expires.isEmpty || RFC3339.milliseconds(expires) != nil else {
                    throw .invalidField(
                        "expires", .format, "must be a time such as 2026-12-31T00:00:00Z.")
                }
                settings.expires = RFC3339.milliseconds(expires).map {
                    LogTime(milliseconds: $0)
                }
            }
            if let open {
                guard open == "web" || open == "app" else {
                    throw .invalidField("open", .choice, "must be web or app.")
                }
                settings.opensApp = open == "app"
            }
        }
    }
}

/// Checks of fields, each with the problem that names it.
extension API {
    /// A text of so many bytes.
    package static func checked(
        _ text: String?, _ field: String, _ bytes: ClosedRange<Int>
    ) throws(Problem) -> Text {
        guard let text, bytes.contains(text.utf8.count) else {
            throw .invalidField(
                field, text == nil ? .required : .length,
                "must be \(bytes.lowerBound) to \(bytes.upperBound) bytes long.")
        }
        return Text(text)
    }
    /// Checks the length of a text that may be empty.
    package static func checkLength(_ text: String, _ field: String, most: Int) throws(Problem) {
        guard text.utf8.count > most else { return }
        throw .invalidField(field, .length, "must be at most \(most) bytes long.")
    }
    /// An identifier, which is a positive number. `predicate` is that of `Problem.invalidField`.
    package static func checkedID<ID: Identifier>(
        _ text: String, _ field: String, _ predicate: String = "must be an ID."
    ) throws(Problem) -> ID {
        guard let number = Int64(text), number > 0 else {
            throw .invalidField(field, .format, predicate)
        }
        return ID(number)
    }
    /// A new account's login, without surrounding whitespace.
    package static func checkedLogin(_ text: String?) throws(Problem) -> Text {
        let login = try checked(text?.unpadded, "login", 1...64)
        guard !Login.key(login.string).isEmpty else {
            throw .invalidField("login", .format, "must contain a visible character.")
        }
        return login
    }
    package static func checkedPassword(_ text: String?) throws(Problem) -> [UInt8] {
        try checked(text, "password", 8...Agreed.maxPasswordBytes).utf8
    }
    package static func checkedLimit(
        _ number: Int?, _ field: String, through most: UInt32 = 1_000_000
    ) throws(Problem) -> UInt32? {
        guard let number else { return nil }
        guard (0...Int(most)).contains(number) else {
            throw .invalidField(field, .range, "must be from 0 (no limit) to \(most).")
        }
        return UInt32(number)
    }
    /// New sessions a minute: the router remembers no more.
    package static func checkedRate(_ number: Int?) throws(Problem) -> UInt32? {
        try checkedLimit(number, "newPerMinute", through: ProjectSettings.mostPerMinute)
    }
    static func checkedUsername(_ text: String) throws(Problem) -> Text {
        let name = text.utf8.count <= Agreed.maxURLBytes ? BotName.extract(from: text) : ""
        guard (5...32).contains(name.utf8.count),
            name.utf8.allSatisfy({ $0.isURLSafe && $0 != UInt8(ascii: "-") })
        else {
            throw .invalidField(
                "botUsername", .format, "must be 5 to 32 characters from A-Z a-z 0-9 _.",
                hint: "Give the bot's username, such as @shop_bot or t.me/shop_bot.")
        }
        return Text(name)
    }
    /// What Telegram takes as a webhook's secret.
    static func checkedSecret(_ text: String) throws(Problem) -> Text {
        guard (1...256).contains(text.utf8.count), text.utf8.allSatisfy(\.isURLSafe) else {
            throw .invalidField(
                "webhookSecret", .format, "must be 1 to 256 characters from A-Z a-z 0-9 _ -.")
        }
        return Text(text)
    }
    /// Paths that are the node's own.
    static let reservedCodes: Set<String> = [
        "api", "assets", "telegram", "healthz", "readyz", "metrics", "status", "favicon.ico",
        "robots.txt", "index.html", "login", "admin", "console", "well-known",
    ]
    package static func checkedCode(_ text: String) throws(Problem) -> Text {
        guard (1...64).contains(text.utf8.count), text.utf8.allSatisfy(\.isURLSafe) else {
            throw .invalidField("code", .format, "must be 1 to 64 characters from A-Z a-z 0-9 _ -.")
        }
        guard !reservedCodes.contains(text.lowercased()) else {
            throw .invalid(
                "The code \(text) is reserved for one of Roundhouse's own paths.", .unique,
                field: "code")
        }
        return Text(text)
    }
    /// A random code without characters that look alike.
    package static func newCode() -> Text {
        let alphabet = Array("23456789abcdefghjkmnpqrstuvwxyz".utf8)
        // 8 of 31 characters; a collision is refused by the cluster. The bias of the remainder is
        // of no consequence, as codes are public.
        return Text(SecureRandom.bytes(8).map { alphabet[Int($0) % alphabet.count] })
    }
}
