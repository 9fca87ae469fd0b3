import Routing

/// The statistics as a full scan of the histories finds them: the oracle for reports.db.
struct ScannedNumbers {
    /// What is counted of a project or of one agent.
    struct Figures: Hashable, Sendable {
        /// Openings; of an agent: how often a session became theirs.
        var sessions = 0
        var completed = 0
        /// Of an agent: of the openings that they were given first.
        var rate = Numbers.Rate()
        /// Openings given to somebody who was not receiving.
        var offline = 0
        /// From an opening to its first agent.
        var assignment = Times()
        /// From an opening to the first message of a person; of an agent: from when a session
        /// became theirs to their own first message.
        var firstReply = Times()
        /// From an opening to its completion; one that was completed by itself, to the last answer.
        var resolution = Times()
        /// Sessions that were handed on; of an agent: by them.
        var handedOn = 0
        /// Sessions that were handed on; of an agent: to them.
        var received = 0
        /// Sessions that came back from an agent by being given back, left without an answer, or
        /// because the agent was gone or left.
        var bounces = 0
        var missed = 0
        /// How long sessions were an agent's, added up over the sessions.
        var ownedMilliseconds: Int64 = 0
        var targets = Numbers.Rate()
    }

    /// Whose.
    let project: ProjectID
    /// From when on, and until before when.
    let span: Range<LogTime>
    /// The moment up to which the log was read.
    let now: LogTime
    /// Of the whole project.
    var all = Figures()
    /// Of each agent who had a session.
    var agents: [AgentID: Figures] = [:]
    /// The rate of the window of the same length before the span.
    var before = Numbers.Rate()

    /// Numbers of nothing yet.
    init(of project: ProjectID, in span: Range<LogTime>, at now: LogTime) {
        self.project = project
        self.span = span
        self.now = now
    }

    /// Where the window before the span begins.
    var beginning: LogTime {
        let length = span.upperBound.milliseconds - span.lowerBound.milliseconds
        return span.lowerBound.adding(milliseconds: -length)
    }

    /// Whether anything in a session's history can count; `completedAt` is its last completion.
    func concerns(_ session: Session) -> Bool {
        session.project == project && session.openedAt < span.upperBound
            && session.completedAt.map { $0 >= beginning } ?? true
    }
}

/// Lengths of time with their median and 90th percentile, each the nearest rank: a length that
/// occurred, with at least so large a part of the others at or below it.
struct Times: Hashable, Sendable {
    private var milliseconds: [Int64] = []

    /// No length.
    init() {}
    /// How many there are.
    var count: Int { milliseconds.count }
    /// Takes one more.
    mutating func take(_ length: Int64) { milliseconds.append(max(0, length)) }
    /// Puts them in order, which `rank` needs.
    mutating func sort() { milliseconds.sort() }
    /// The length at or below which so many hundredths are; nil: there is none.
    func rank(_ hundredths: Int) -> Int64? {
        guard !milliseconds.isEmpty else { return nil }
        return milliseconds[max(0, (milliseconds.count * hundredths + 99) / 100 - 1)]
    }
}
