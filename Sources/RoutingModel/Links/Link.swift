import Wire

/// A magic link, as the console shows it.
public struct Link: Hashable, Sendable {
    /// The log index that created it.
    public let id: LinkID
    /// When it was created.
    public let createdAt: LogTime
    /// Code, name, target.
    public package(set) var settings: LinkSettings
    /// Clicks by people.
    public package(set) var humanClicks: UInt64 = 0
    /// Clicks by HEAD requests, prefetches and preview bots.
    public package(set) var otherClicks: UInt64 = 0
    /// Tokens of this link that came back with a `/start`, each counted once.
    public package(set) var starts: UInt64 = 0
    /// What it does with a click.
    public package(set) var terms = LinkTerms()
    /// Counts changes of settings and terms; who edits says which one they saw.
    public package(set) var version: UInt64 = 1
    /// The link's own state; see `RoutingState.effectiveLifecycle`.
    public package(set) var lifecycle = Lifecycle.active

    package init(
        id: LinkID, createdAt: LogTime, settings: LinkSettings, terms: LinkTerms = LinkTerms()
    ) {
        (self.id, self.createdAt, self.settings, self.terms) = (id, createdAt, settings, terms)
    }

    /// Whether clicks on it may lead to a project's bot, as it is now.
    public func leads(to project: ProjectID) -> Bool {
        settings.project == project || terms.rules.contains { $0.project == project }
    }
}

/// A link that led a customer here.
public struct Touch: Hashable, Sendable {
    /// How the token came.
    public enum Via: UInt8, Hashable, Sendable, CaseIterable {
        /// The first user with this token: the click is theirs.
        case own = 0
        /// Another user had the token before: no click data, outside the funnel.
        case shared = 1
        /// The token is of another project's link: kept, without effect.
        case foreignToken = 2
    }
    /// Which link.
    public var link: LinkID
    /// Which click.
    public var key: ClickKey
    /// When it was clicked, by the token.
    public var clickedAt: LogTime
    /// When the token came back.
    public var startedAt: LogTime
    /// How it came.
    public var via: Via
    /// The click's row has not arrived yet.
    public var isPending: Bool

    package init(
        link: LinkID, key: ClickKey, clickedAt: LogTime, startedAt: LogTime, via: Via,
        isPending: Bool
    ) {
        (self.link, self.key, self.clickedAt, self.startedAt) = (link, key, clickedAt, startedAt)
        (self.via, self.isPending) = (via, isPending)
    }
}

/// A link's settings.
public struct LinkSettings: Hashable, Sendable {
    /// The path: `https://<host>/<code>`.
    public var code: Text
    /// The source label.
    public var name: Text
    /// The project its clicks lead to.
    public var project: ProjectID
    /// Off links show a short page.
    public var isEnabled: Bool
    /// After this moment the link is expired; nil is never.
    public var expires: LogTime?
    /// `tg://` instead of `https://t.me/`.
    public var opensApp: Bool
    /// Its sessions are for this pool of the project alone; nil: for the whole project.
    public var pool: PoolID?
    /// Whom its sessions would rather have; they have the whole project.
    public var prefer = MemberRule()
    /// The language of its customers, in lower case; empty: as Telegram says.
    public var language: Text = ""
    /// Settings of these parts.
    public init(
        code: Text, name: Text, project: ProjectID, isEnabled: Bool = true,
        expires: LogTime? = nil, opensApp: Bool = false
    ) {
        self.code = code
        self.name = name
        self.project = project
        self.isEnabled = isEnabled
        self.expires = expires
        self.opensApp = opensApp
    }
}

extension Touch {
    /// How many touches a session keeps.
    package static let limit = 16
}
