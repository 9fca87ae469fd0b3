import Wire

/// Identifies an action on the customers of a filter.
public struct CustomerActionID: Identifier {
    /// The log index that started it.
    public let rawValue: Int64
    /// The action with this number.
    @inlinable public init(_ rawValue: Int64) { self.rawValue = rawValue }
}

extension CustomerActionID: Coded {}

/// The customers that the list shows for a filter, a search and a choice of subscription.
public struct CustomerSelection: Hashable, Sendable {
    /// Pass it through `RoutingState.resolve` before use.
    public var filter: CustomerFilter
    /// The words of a search; may be empty.
    public var text: Text
    /// Selects only the unsubscribed customers, or only the others.
    public var isUnsubscribed: Bool?

    /// A selection of these parts.
    public init(_ filter: CustomerFilter, text: Text = "", isUnsubscribed: Bool? = nil) {
        (self.filter, self.text, self.isUnsubscribed) = (filter, text, isUnsubscribed)
    }
}

/// One change to every customer of a selection, which the leader makes in batches (level 5).
public struct CustomerAction: Hashable, Sendable {
    /// The limits of actions.
    public enum Limits {
        /// The customers of one batch.
        public static let batch = 200
        /// The actions that a project remembers.
        public static let kept = 10
    }

    /// What an action does.
    public enum Kind: UInt8, Hashable, Sendable, CaseIterable {
        /// Adds a customer tag.
        case addTag = 0
        /// Removes a customer tag.
        case removeTag = 1
        /// Unsubscribes from broadcasts.
        case unsubscribe = 2
        /// Undoes what staff did, but no customer's own choice and no import's.
        case resubscribe = 3
        /// Gives the customers a dedicated agent (level 7).
        case setDedicatedAgent = 4
        /// Leaves them without one (level 7).
        case clearDedicatedAgent = 5

        /// The API's name of the case.
        public var word: String { "\(self)" }
        /// Whether the action needs a tag.
        public var takesTag: Bool { self == .addTag || self == .removeTag }
        /// Whether the action changes the dedicated agent.
        public var isOfDedicatedAgent: Bool {
            self == .setDedicatedAgent || self == .clearDedicatedAgent
        }
        /// Whether the action changes profiles, and so needs the customers' latest sessions.
        public var needsLatestSession: Bool { takesTag || isOfDedicatedAgent }
    }

    /// What happens to each customer.
    public struct Change: Hashable, Sendable {
        /// What is done.
        public var kind: Kind
        /// The tag's number; 0 unless the kind takes one.
        public var tag: UInt32
        /// The agent of `setDedicatedAgent`.
        public var agent: AgentID?

        /// A change of these parts.
        public init(_ kind: Kind, tag: UInt32 = 0, agent: AgentID? = nil) {
            (self.kind, self.tag, self.agent) = (kind, tag, agent)
        }
    }

    /// How far an action is.
    public enum State: UInt8, Hashable, Sendable, CaseIterable {
        /// Batches remain.
        case running = 0
        /// Every selected customer was examined.
        case done = 1
        /// A manager stopped it.
        case cancelled = 2
        /// Its tag or a part of its filter was removed, its project was archived, or a backup was
        /// restored.
        case interrupted = 3

        /// The API's name of the case.
        public var word: String { "\(self)" }
    }

    /// The action's ID.
    public let id: CustomerActionID
    /// The project whose customers it changes.
    public let project: ProjectID
    /// The manager who started it.
    public let by: AgentID
    /// The filter's periods of activity end at this time.
    public let startedAt: LogTime
    /// What happens to each customer.
    public let change: Change
    /// How many customers were selected at the start.
    public let total: Int64
    /// Nil once the action has ended, because a search or a filter can identify a customer.
    public internal(set) var selection: CustomerSelection?
    /// How far the action is.
    public internal(set) var state = State.running
    /// The Telegram ID after which the next batch begins; 0 before the first and after the last.
    public internal(set) var cursor: Int64 = 0
    /// How many selected customers the batches have passed.
    public internal(set) var examined: Int64 = 0
    /// How many of those needed the change.
    public internal(set) var changed: Int64 = 0
}

/// The next customers of an action. It has all that the change needs, because a replay of the
/// journal knows no actions.
public struct CustomerBatch: Hashable, Sendable {
    var action: CustomerActionID
    var project: ProjectID
    var change: CustomerAction.Change
    /// The customers who need the change.
    var users: [TelegramID]
    /// The action's cursor before the batch.
    var after: Int64 = 0
    /// The cursor after the batch; nil if no customer follows.
    var through: Int64?
    var examined: Int64 = 0
}

extension CustomerBatch {
    /// `page` has the selected customers after the action's cursor in ascending order, up to
    /// `CustomerAction.Limits.batch`.
    public init(of action: CustomerAction, page: [TelegramID], changing users: [TelegramID]) {
        self.init(
            action: action.id, project: action.project, change: action.change, users: users,
            after: action.cursor,
            through: page.count < CustomerAction.Limits.batch ? nil : page.last?.rawValue,
            examined: Int64(page.count))
    }
}
