import Wire

/// Something configured that one command replaces as a whole. Its *version* is the log index of
/// its last change: that of the command that made it, until somebody changes it.
public struct Setting: Hashable, Comparable, Sendable {
    /// The sorts of them.
    public enum Kind: UInt8, Sendable, CaseIterable {
        /// A project's rules, hours and timers.
        case project = 1
        /// A project's ordered list of members.
        case members = 2
        /// What a project's desk says and files by.
        case desk = 3
        /// What a project does not want said.
        case moderation = 4
        /// A named pool.
        case pool = 5
        /// A magic link.
        case link = 6
        /// An agent's account.
        case agent = 7
        /// An address that events are posted to.
        case hook = 8
        /// A project's menu: its draft, and what is published.
        case menu = 12
        /// The fields and tags of a project's customers.
        case customerSchema = 16
        /// A saved filter of customers.
        case segment = 17
        /// A broadcast.
        case broadcast = 22
        /// A project's outcome types.
        case outcomeTypes = 18
        /// A platform that conversions are sent to.
        case conversionDestination = 21
        /// A project's translation service and budget.
        case translation = 23
        /// Company sign-in.
        case sso = 24
    }
    /// The cluster's company sign-in. Its first version is 1, because 0 stands for an invalid ETag.
    public static let sso = Setting(.sso, number: 1)

    /// Which sort.
    public let kind: Kind
    /// The number of the project, pool, link, agent or hook.
    public let number: Int64

    /// A setting of a sort.
    public init(_ kind: Kind, of id: some Identifier) {
        self.kind = kind
        number = id.rawValue
    }
    private init(_ kind: Kind, number: Int64) {
        self.kind = kind
        self.number = number
    }

    /// The setting of a row's key.
    package init(major: Int64, minor: Int64) throws(WireError) {
        guard let kind = UInt8(exactly: minor).flatMap(Kind.init) else {
            throw WireError(.unknownTag(UInt64(bitPattern: minor)), offset: 0)
        }
        self.init(kind, number: major)
    }

    /// By number, then sort, as their rows.
    public static func < (a: Setting, b: Setting) -> Bool {
        a.number != b.number ? a.number < b.number : a.kind.rawValue < b.kind.rawValue
    }
}
