import Wire

/// The kinds of events that a hook may be told.
public struct HookEvents: OptionSet, Hashable, Sendable {
    /// The bits.
    public let rawValue: UInt64
    /// The kinds with these bits.
    public init(rawValue: UInt64) { self.rawValue = rawValue }
    /// A session became an agent's, however it came.
    public static let assigned = HookEvents(rawValue: 1)
    /// A session ended.
    public static let completed = HookEvents(rawValue: 2)
    /// A person clicked on a link of the project.
    public static let clicked = HookEvents(rawValue: 4)
    /// A session missed the reply target (level 4).
    public static let overdue = HookEvents(rawValue: 8)
    /// The types of `CustomerEvent` (level 6).
    public static let ofCustomers = HookEvents(
        [
            .customerErased, .customerUnsubscribed, .customerSubscribed, .customerBlocked,
            .customerUnblocked,
        ].map(HookEvents.init(of:)))
    /// All of them.
    public static let all = HookEvents(HookDelivery.Kind.allCases.map(HookEvents.init(of:)))

    /// The subscription to one type of event. Pings need none, so they have no bit.
    public init(of kind: HookDelivery.Kind) {
        let ping = HookDelivery.Kind.ping.rawValue
        let bit = kind.rawValue < ping ? kind.rawValue : kind.rawValue - 1
        rawValue = kind == .ping ? 0 : 1 << UInt64(bit)
    }

    /// The lowest feature level that has these events.
    var level: FeatureLevel {
        guard isDisjoint(with: .ofCustomers) else { return .sixth }
        return isSubset(of: [.assigned, .completed, .clicked]) ? .second : .fourth
    }
}

/// What managers set of a hook.
public struct HookSettings: Hashable, Sendable {
    /// Where events are posted, `http` or `https`; the node that takes it in checks its form.
    public var url: Text
    /// Which events.
    public var events: HookEvents
    /// A hook that is off is told of nothing, and what waits for it goes on waiting.
    public var isEnabled: Bool
    /// Whether events have message text and the names of customers and files (level 4).
    public var includesContent: Bool
    /// Settings of these parts.
    public init(
        url: Text, events: HookEvents, isEnabled: Bool = true, includesContent: Bool = false
    ) {
        self.url = url
        self.events = events
        self.isEnabled = isEnabled
        self.includesContent = includesContent
    }

    /// The lowest feature level that has these settings.
    var level: FeatureLevel { max(includesContent ? .fourth : .second, events.level) }

    /// Whether a new event of this type is queued.
    func subscribes(to kind: HookDelivery.Kind) -> Bool {
        isEnabled && !events.isDisjoint(with: HookEvents(of: kind))
    }
}

/// A hook, and how it fares.
public struct Hook: Hashable, Sendable {
    /// The log index that created it.
    public let id: HookID
    /// Whose events.
    public let project: ProjectID
    /// When it was made.
    public let createdAt: LogTime
    /// What managers set.
    public internal(set) var settings: HookSettings
    /// Signs what is posted; sealed by the ingress.
    public internal(set) var sealedSecret: [UInt8]
    /// The backoff that all deliveries share. From level 8 each has its own, and this only shows
    /// the failures since the last success and the retry of the latest.
    public internal(set) var retry = RetryState()
    /// Tries that failed since the last one that did not.
    public var failures: UInt32 { retry.failures }
    /// When the delivery that failed last is retried; nil: at once.
    public var notBefore: LogTime? { retry.notBefore }
    /// Deliveries that were taken.
    public internal(set) var delivered: UInt64 = 0
    /// Deliveries that were tried for too long, or that a manager passed over.
    public internal(set) var givenUp: UInt64 = 0
    /// Deliveries that made way for newer ones because too many waited, or that were too many for
    /// their entry.
    public internal(set) var dropped: UInt64 = 0
    /// When one was taken last.
    public internal(set) var lastDelivered: LogTime?
    /// When a try failed last.
    public internal(set) var lastFailed: LogTime?
    /// Why; empty: none ever did.
    public internal(set) var lastError: Text = ""

    /// Bounds of hooks.
    public enum Limits {
        /// Hooks of one project.
        public static let perProject = 8
        /// What is answered to one more.
        public static let tooMany = Refusal.invalid("the number of hooks")
        /// Bytes of an address.
        public static let url = 1024
        /// Deliveries that wait for one hook.
        public static let pending = 10_000
        /// Bytes of `HookContent` that wait for one hook.
        public static let contentBytes = 8 << 20
        /// Bytes of a reason that are kept.
        public static let reason = 300
        /// Bytes of a sealed secret.
        public static let secret = 256
    }

    /// Retries after 5 and 30 seconds, 2 and 10 minutes, and then hourly, for 24 hours.
    public static let retryPolicy = RetryPolicy(
        pausesMilliseconds: [5_000, 30_000, 120_000, 600_000, 3_600_000],
        expiryMilliseconds: expiryMilliseconds)
    static let expiryMilliseconds: Int64 = 24 * 3_600_000
}

/// An event on its way to a hook.
public struct HookDelivery: Hashable, Sendable {
    /// What happened.
    public enum What: Hashable, Sendable {
        /// A session became an agent's; its version since.
        case assigned(SessionID, to: AgentID, version: UInt64)
        /// A session ended; who had it last, and its version since.
        case completed(SessionID, lastOwner: AgentID?, version: UInt64)
        /// A person clicked on a link, by the clock of the node that answered.
        case clicked(LinkID, ClickKey, at: LogTime)
        /// A session missed the reply target; its agent and version then.
        case overdue(SessionID, owner: AgentID?, version: UInt64)
        /// Nothing: a manager tries the hook.
        case ping
        /// Any other event of a session (level 4).
        indirect case conversation(ConversationEvent)
        /// An event of a customer (level 6).
        case customer(CustomerEvent)

        /// The session that the event is about.
        package var session: SessionID? {
            switch self {
            case .assigned(let id, _, _), .completed(let id, _, _), .overdue(let id, _, _): id
            case .conversation(let event): event.session
            case .clicked, .ping, .customer: nil
            }
        }

        /// The type of event.
        public var kind: Kind {
            switch self {
            case .assigned: .assigned
            case .completed: .completed
            case .clicked: .clicked
            case .overdue: .overdue
            case .ping: .ping
            case .conversation(let event): event.kind
            case .customer(let event): event.kind
            }
        }
    }
    /// A type of event. Rows store these numbers, and `HookEvents` has a bit for each up to 64.
    public enum Kind: UInt8, Sendable, CaseIterable {
        case assigned = 0
        case completed = 1
        case clicked = 2
        case ping = 3
        case overdue = 4
        case opened = 5
        case unassigned = 6
        case reopened = 7
        case tagged = 8
        case messageReceived = 9
        case messageSent = 10
        case messageFailed = 11
        case handover = 12
        case returnedToBot = 13
        case botCompleted = 14
        case customerUpdated = 15
        case rated = 16
        case ratedPoor = 17
        case outcomeRecorded = 18
        case outcomeCorrected = 19
        case customerErased = 20
        case customerUnsubscribed = 21
        case customerSubscribed = 22
        case customerBlocked = 23
        case customerUnblocked = 24
    }
    /// Names it for good within its hook: the log index, and which of the entry's deliveries.
    public let sequence: Int64
    /// When it happened, in log time; a click may have been spooled before.
    public let at: LogTime
    /// What happened.
    public let what: What
    /// Its own backoff (level 8).
    var retry = RetryState()

    /// How many deliveries one entry may make.
    package static let perEntry: Int64 = 65_536
}

/// What became of a try to deliver.
public struct HookReport: Hashable, Sendable {
    /// Which hook.
    public var hook: HookID
    /// Which delivery, and how it went.
    public var attempt: AttemptReport
    /// A report of these parts.
    public init(hook: HookID, _ attempt: AttemptReport) {
        self.hook = hook
        self.attempt = attempt
    }
}
