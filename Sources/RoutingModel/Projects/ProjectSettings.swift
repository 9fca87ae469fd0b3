import Wire

/// How the next agent is chosen.
public enum Mode: UInt8, SettingChoice {
    /// The next candidate after the cursor.
    case roundRobin = 0
    /// Among receiving candidates, by `Balance`.
    case onlineFirst = 1
    /// By weight and by the time for which each agent was receiving (level 7).
    case fairShare = 2

    /// The API's name of the case.
    public var word: String {
        switch self {
        case .roundRobin: "roundRobin"
        case .onlineFirst: "onlineFirst"
        case .fairShare: "fairShare"
        }
    }
}

/// How *online first* chooses among candidates.
public enum Balance: UInt8, SettingChoice {
    /// In turn.
    case roundRobin = 0
    /// Fewest open sessions, tie by longest since the last assignment.
    case leastLoaded = 1
    /// A seeded draw from the log index.
    case random = 2

    /// The API's name of the case.
    public var word: String {
        switch self {
        case .roundRobin: "roundRobin"
        case .leastLoaded: "leastLoaded"
        case .random: "random"
        }
    }
}

/// Whether a session may go to somebody who is not receiving when nobody is.
public enum AssignOffline: Hashable, Sendable {
    /// It waits.
    case never
    /// After it has waited this many milliseconds.
    case after(milliseconds: Int64)

    /// The longest wait that the API accepts, in seconds.
    public static let maxSeconds = 604_800
}

/// Who of the list may be given sessions.
public enum Scope: UInt8, SettingChoice {
    /// Every member with *reply*.
    case allAgents = 0
    /// Only members with `isInScope`.
    case specifiedAgents = 1

    /// The API's name of the case.
    public var word: String {
        switch self {
        case .allAgents: "allAgents"
        case .specifiedAgents: "specifiedAgents"
        }
    }
}

/// Which waiting session may be claimed.
public enum ClaimRule: UInt8, SettingChoice {
    /// Any.
    case any = 0
    /// The first that this agent could be given.
    case head = 1

    /// The API's name of the case.
    public var word: String {
        switch self {
        case .any: "any"
        case .head: "head"
        }
    }
}

/// A project's settings. Secrets are sealed under the cluster's key before they get here.
public struct ProjectSettings: Hashable, Sendable {
    /// Name for people.
    public var name: Text
    /// The bot's username without `@`.
    public var botUsername: Text
    /// The bot token, sealed.
    public var sealedToken: [UInt8]
    /// The bot's ID, which is the first part of its token; nil for a token from before level 4.
    public var botID: Int64?
    /// The webhook secret, sealed.
    public var sealedSecret: [UInt8]
    /// How the bot's updates arrive.
    public var intake: IntakeMode = .webhook
    /// How the next agent is chosen.
    public var mode: Mode = .roundRobin
    /// How *online first* chooses among candidates.
    public var balance: Balance = .roundRobin
    /// For how long *fair share* limits each agent to their share of a backlog.
    public var backlogMilliseconds: Int64 = 1_800_000
    /// nil: the mode's default (online first `after(0)`, otherwise `never`).
    public var assignOffline: AssignOffline?
    /// Who of the list may be given sessions.
    public var scope: Scope = .allAgents
    /// Seats; nil is no limit.
    public var seats: UInt32?
    /// Which waiting session may be claimed.
    public var claim: ClaimRule = .any
    /// Waiting sessions are only ever claimed, never assigned.
    public var claimOnly = false
    /// Whether a returning customer's new session goes to their previous agent, if eligible.
    public var preferPreviousAgent = false
    /// Whether customers keep the agent who first answered them.
    public var dedicatedAgents = false
    /// Tighter limit of open sessions per agent in this project; 0 is none.
    public var openLimit: UInt32 = 0
    /// Tighter limit of new sessions a minute per agent in this project; 0 is none.
    public var newPerMinute: UInt32 = 0
    /// How long a hidden page still counts as visible; nil is forever, 0 strict.
    public var hiddenGraceMilliseconds: Int64? = 60_000
    /// Within this time of completion a message reopens the same session.
    public var reopenMilliseconds: Int64 = 86_400_000
    /// What happens by itself.
    public var timers = Timers()
    /// The business time within which a customer should get each answer; nil: no target.
    public var replyTargetMilliseconds: Int64?
    /// Whether `Timers.goneMilliseconds` also moves the sessions of agents who are away or hidden.
    public var reassignWhenAway = false
    /// Whether a missed reply target moves the session.
    public var reassignOverdue = false
    /// When it is open; nil: always.
    public var hours: Hours?
    /// How many messages of one customer are taken in a minute; 0 is no limit.
    public var messagesPerMinute: UInt32 = 0
    /// How many days clicks on the project's links are kept; 0 is for ever.
    public var clickRetentionDays: UInt32 = 0
    /// A query parameter whose value is kept as a click ID, beside the known ones; empty for none.
    public var clickIDParameter: Text = ""
    /// How long a session is kept after its completion; nil is forever.
    public var sessionRetentionMilliseconds: Int64?
    /// How the bot is shared with the operator's own program.
    public var botProgram = BotProgramSettings()
    /// Whether and how customers are asked for a rating.
    public var ratings = RatingSettings()
    /// Whether agents' devices are notified of the project's sessions by Web Push.
    public var pushNotifications = false
    /// The longest time for which an agent can be available on their phone; nil if they cannot.
    /// It has no effect without `pushNotifications`.
    public var phoneAvailabilityMilliseconds: Int64?
    /// The time within which such an agent must open a session; nil: no deadline.
    public var phoneOpenMilliseconds: Int64? = 120_000
    /// The features that are turned on in the console's navigation, in the order of their cases.
    public var optionalFeatures: [OptionalFeature] = []
    /// Whether Business accounts and client groups are served.
    public var chats = ChatSettings()
    /// Settings with the values that commands and rows omit. A new project starts from `standard`.
    public init(
        name: Text, botUsername: Text, sealedToken: [UInt8] = [], sealedSecret: [UInt8] = []
    ) {
        self.name = name
        self.botUsername = botUsername
        self.sealedToken = sealedToken
        self.sealedSecret = sealedSecret
    }

    /// The settings of a new project, however it is created.
    public static func standard(name: Text, botUsername: Text) -> ProjectSettings {
        var settings = ProjectSettings(name: name, botUsername: botUsername)
        settings.timers.firstReplyMilliseconds = 300_000
        settings.adoptProtectiveDefaults()
        return settings
    }

    /// Turns on the defaults that the raise to level 8 also gives to existing projects.
    package mutating func adoptProtectiveDefaults() {
        reassignWhenAway = true
        if botProgram.handoverCommands.isEmpty {
            botProgram.handoverCommands = BotProgramSettings.standard.handoverCommands
        }
    }
}

extension ProjectSettings {
    /// The settings in the order shown. The project's name and the bot's name and secrets have
    /// their own checks and are not listed. A new setting is a property above and an entry such as
    ///
    ///     SettingField("maxTags", .count(\.maxTags, max: 80), number: 99, since: <open level>)
    ///
    /// Its encoding, range check, feature level, journal entry, audit entry, API field, export and
    /// import follow from that. Number 1 is `botID`.
    public static let fields: [SettingField] = [
        SettingField("intake", .choice(\.intake), fixedSince: .third),
        SettingField("mode", .choice(\.mode), fixedSince: .first, inWhatIf: true),
        SettingField("balance", .choice(\.balance), fixedSince: .first, inWhatIf: true),
        SettingField(
            "backlogSeconds", .seconds(\.backlogMilliseconds, max: 86_400), number: 35,
            since: .seventh, inWhatIf: true),
        SettingField(
            "assignOffline", .assignOffline, fixedSince: .first, omitsNull: true, inWhatIf: true),
        SettingField("scope", .choice(\.scope), fixedSince: .first, inWhatIf: true),
        SettingField(
            "seats", .optionalCount(\.seats, max: 1_000_000), fixedSince: .first, omitsNull: true,
            inWhatIf: true),
        SettingField("claim", .choice(\.claim), fixedSince: .first),
        SettingField("claimOnly", .flag(\.claimOnly), fixedSince: .first),
        SettingField(
            "preferPreviousAgent", .flag(\.preferPreviousAgent), number: 10, since: .fourth),
        SettingField("dedicatedAgents", .flag(\.dedicatedAgents), number: 36, since: .seventh),
        SettingField(
            "openLimit", .count(\.openLimit, max: 1_000_000), fixedSince: .first, inWhatIf: true),
        SettingField(
            "newPerMinute", .count(\.newPerMinute, max: mostPerMinute), fixedSince: .first,
            inWhatIf: true),
        SettingField(
            "hiddenGraceSeconds", .timeout(\.hiddenGraceMilliseconds, max: 86_400, never: -1),
            fixedSince: .first, omitsNull: true),
        SettingField(
            "reopenSeconds", .seconds(\.reopenMilliseconds, max: year), fixedSince: .first),
        SettingField(
            "firstReplySeconds", .timeout(\.timers.firstReplyMilliseconds, max: year, never: 0),
            fixedSince: .second),
        SettingField(
            "firstReplyMoves", .count(\.timers.firstReplyMoves, max: FieldLimits.moves),
            fixedSince: .second),
        SettingField(
            "goneSeconds", .timeout(\.timers.goneMilliseconds, max: year, never: 0),
            fixedSince: .second),
        SettingField("reassignWhenAway", .flag(\.reassignWhenAway), number: 33, since: .seventh),
        SettingField(
            "autoCompleteSeconds", .timeout(\.timers.completeMilliseconds, max: year, never: 0),
            fixedSince: .second),
        SettingField(
            "replyTargetSeconds", .timeout(\.replyTargetMilliseconds, max: 604_800, never: 0),
            number: 2, since: .fourth),
        SettingField("reassignOverdue", .flag(\.reassignOverdue), number: 34, since: .seventh),
        SettingField(
            "messagesPerMinute", .count(\.messagesPerMinute, max: FieldLimits.messagesPerMinute),
            fixedSince: .second),
        SettingField(
            "clickRetentionDays",
            .count(\.clickRetentionDays, max: longestClickRetentionDays, zeroIsNull: true),
            fixedSince: .second),
        SettingField(
            "clickIdParameter",
            .text(\.clickIDParameter, maxBytes: ClickTracking.maxParameterBytes), number: 19,
            since: .fourth),
        SettingField(
            "sessionRetentionSeconds",
            .timeout(\.sessionRetentionMilliseconds, max: longestSessionRetentionSeconds, never: 0),
            fixedSince: .third),
        SettingField("hours", .hours, fixedSince: .second),
        SettingField("botProgram", .botProgram, number: 8, since: .fourth),
        SettingField("ratings", .ratings, number: 15, since: .fourth),
        SettingField("pushNotifications", .flag(\.pushNotifications), number: 25, since: .fourth),
        SettingField(
            "phoneAvailabilitySeconds",
            .timeout(\.phoneAvailabilityMilliseconds, max: 86_400, never: 0), number: 26,
            since: .fourth),
        SettingField(
            "phoneOpenSeconds", .timeout(\.phoneOpenMilliseconds, max: 3_600, never: 0), number: 27,
            since: .fourth),
        SettingField("features", .optionalFeatures, number: 31, since: .fifth),
        SettingField("chats", .chats, number: 32, since: .fifth),
    ]
    private static let year = 31_536_000

    /// The numbered fields, which follow the fixed ones in commands and rows.
    package static let extras = ExtraFields<ProjectSettings>(
        [.init(1, \.botID)] + fields.filter { $0.number != nil }.map(\.coding))

    /// The lowest feature level that can store these values.
    package var level: FeatureLevel {
        guard mode != .fairShare else { return .seventh }
        let changed = Self.fields.filter { !$0.coding.isDefault(self) }.map(\.since)
        return max(changed.max() ?? .first, hours?.level ?? .first, botID == nil ? .first : .fourth)
    }
}

extension ProjectSettings {
    /// The largest `newPerMinute`.
    public static let mostPerMinute: UInt32 = 240

    /// What can't be as it is.
    package var refusal: Text? {
        if name.isEmpty || name.utf8.count > FieldLimits.name { return "name" }
        if botUsername.utf8.count > FieldLimits.login { return "botUsername" }
        if sealedToken.count > FieldLimits.secret { return "token" }
        if sealedSecret.count > FieldLimits.secret { return "webhookSecret" }
        if newPerMinute > Self.mostPerMinute { return "newPerMinute" }
        if let hiddenGraceMilliseconds, !Self.spans.contains(hiddenGraceMilliseconds) {
            return "hiddenGrace"
        }
        if !Self.spans.contains(reopenMilliseconds) { return "reopen" }
        if let why = timers.refusal { return why }
        if let why = hours?.refusal { return why }
        if messagesPerMinute > FieldLimits.messagesPerMinute { return "messagesPerMinute" }
        if clickRetentionDays > Self.longestClickRetentionDays { return "clickRetentionDays" }
        if let period = sessionRetentionMilliseconds, !(1...Self.longestSpan).contains(period) {
            return "sessionRetention"
        }
        if case .after(let milliseconds) = assignOffline, !Self.spans.contains(milliseconds) {
            return "assignOffline"
        }
        let outOfRange = Self.fields.first { $0.number != nil && !$0.isInRange(in: self) }
        return outOfRange.map { Text($0.name) }
    }

    /// The longest span of time that a setting may have, in milliseconds: a century.
    package static let longestSpan: Int64 = 100 * 366 * 86_400_000
    private static let spans: ClosedRange<Int64> = 0...longestSpan
}
