/// What the histories of a project's sessions add up to, for its managers.
///
/// An *opening* is a customer's message that opens a session or opens it again. What is measured
/// from it counts where the opening is in the span, whenever the rest happened; transfers, bounces
/// and what became an agent's count where they are in the span themselves.
public struct Numbers: Sendable {
    /// Bounds and rules.
    public enum Limits {
        /// An opening is given in time up to so long afterwards.
        public static let inTimeMilliseconds: Int64 = 60_000
        /// Openings that both windows must have before their rates are compared.
        public static let comparedOpenings = 20
        /// A rate that is so many hundredths of all below the one before raises the alert.
        public static let fallHundredths = 20
    }

    /// How many openings were given in time, of those that are judged.
    public struct Rate: Hashable, Sendable {
        /// Given to an agent who was receiving, or taken by a person, within the time.
        public var inTime = 0
        /// Openings that are judged: neither given offline, nor held for the hours, nor over
        /// before their time was.
        public var judged = 0
        /// A rate of these parts.
        public init(inTime: Int = 0, judged: Int = 0) {
            self.inTime = inTime
            self.judged = judged
        }
        /// 0 to 1; nil while nothing is judged.
        public var value: Double? { judged > 0 ? Double(inTime) / Double(judged) : nil }

        /// Whether this window is well below the one before it.
        public func isAlarming(after before: Rate) -> Bool {
            guard min(judged, before.judged) >= Limits.comparedOpenings else { return false }
            // In whole numbers: before - now >= fall, with the denominators multiplied out.
            let fall = before.inTime * judged - inTime * before.judged
            return fall * 100 >= Limits.fallHundredths * judged * before.judged
        }
    }

    /// Durations in milliseconds. Percentiles use the nearest-rank method, and are nil without
    /// durations.
    public struct Times: Hashable, Sendable {
        /// How many durations there are.
        public var count: Int
        /// The 50th percentile.
        public var median: Int64?
        /// The 90th percentile.
        public var p90: Int64?
        /// A summary with these values.
        public init(count: Int = 0, median: Int64? = nil, p90: Int64? = nil) {
            self.count = count
            self.median = median
            self.p90 = p90
        }
    }

    /// Durations that count only business hours.
    public struct BusinessTimes: Hashable, Sendable {
        /// Those in which the project was open.
        public var times: Times
        /// The number of those that lay wholly outside the hours.
        public var outside: Int
        /// A summary with these values.
        public init(times: Times = Times(), outside: Int = 0) {
            self.times = times
            self.outside = outside
        }
    }

    /// What is counted of a project or of one agent.
    public struct Figures: Hashable, Sendable {
        /// Openings; for an agent, those that were first assigned to the agent.
        public var opened = 0
        /// Assignments, including claims and transfers.
        public var assigned = 0
        /// Completions; for an agent, of the agent's own sessions.
        public var completed = 0
        /// Of an agent: of the openings that they were given first.
        public var rate = Rate()
        /// Openings given to somebody who was not receiving.
        public var offline = 0
        /// From an opening to its first agent.
        public var assignment = Times()
        /// From an opening to the first message of a person; of an agent: from when a session
        /// became theirs to their own first message.
        public var firstReply = Times()
        /// From an opening to its completion; one that was completed by itself, to the last answer.
        public var resolution = Times()
        /// The same as `firstReply`, in business hours.
        public var businessFirstReply = BusinessTimes()
        /// The same as `resolution`, in business hours.
        public var businessResolution = BusinessTimes()
        /// Sessions that were handed on; of an agent: by them.
        public var handedOn = 0
        /// Sessions that were handed on; of an agent: to them.
        public var received = 0
        /// Sessions that came back from an agent by being given back, left without an answer, or
        /// because the agent was gone or left.
        public var bounces = 0
        /// The bounces in which a timer took the session from its agent.
        public var missed = 0
        /// How long sessions were an agent's, added up over the sessions.
        public var ownedMilliseconds: Int64 = 0
        /// Replies within the target, of the waits that got one or ran out of time.
        public var targets = Rate()
        /// The conversations that began with the bot; none for an agent.
        public var bot = BotOutcomes()

        /// Nothing yet.
        public init() {}
    }

    /// One hour or day of a series.
    public struct Period: Hashable, Sendable {
        /// In milliseconds since 1970.
        public var span: Range<Int64>
        /// The figures of the project or of one agent.
        public var figures: Figures
        /// The agents' whole seconds of online time, added up.
        public var onlineSeconds: Int64
        /// A period with these values.
        public init(span: Range<Int64>, figures: Figures, onlineSeconds: Int64) {
            self.span = span
            self.figures = figures
            self.onlineSeconds = onlineSeconds
        }
    }

    /// Figures over time.
    public struct Series: Hashable, Sendable {
        /// Oldest first.
        public var periods: [Period] = []
        /// Whether a reply target of the project was ever met or missed.
        public var hasTargets = false
        /// Whether a conversation of the project ever began with the bot.
        public var hasBot = false
        /// Whether a duration of the project was ever measured in business hours.
        public var hasBusinessTimes = false
        /// Whether the percentiles of every period are exact. Counts always are.
        public var isExact = true
        /// An empty series.
        public init() {}
    }

    /// Of the whole project.
    public var all = Figures()
    /// Of each agent who had a session.
    public var agents: [AgentID: Figures] = [:]
    /// The rate of the window of the same length before the span.
    public var before = Rate()
    /// The online time of the members and of `agents`, in milliseconds.
    public var online: [AgentID: Int64] = [:]
    /// The agents who had a session in the project before the span.
    public var earlierAgents: Set<AgentID> = []
    /// Whether a reply target of the project was ever met or missed.
    public var hasTargets = false
    /// Whether a conversation of the project ever began with the bot.
    public var hasBot = false
    /// Whether a duration of the project was ever measured in business hours.
    public var hasBusinessTimes = false
    /// Whether percentiles are exact. Counts always are.
    public let isExact: Bool

    /// Numbers of nothing yet.
    public init(isExact: Bool) { self.isExact = isExact }

    /// Whether the project's rate fell well below that of the window before.
    public var isAlarming: Bool { all.rate.isAlarming(after: before) }
}
