import Assignment
import Wire

/// An agent with what routing keeps for them in memory.
struct AgentDesk: Equatable, Sendable {
    /// An open session of the agent; by project, then session.
    struct OpenSession: Hashable, Comparable, Sendable {
        var project: ProjectID
        var session: SessionID
        static func < (a: Self, b: Self) -> Bool {
            a.project != b.project ? a.project < b.project : a.session < b.session
        }
    }
    /// Open sessions in one project.
    struct OpenCount: Equatable, Sendable {
        var project: ProjectID
        var count: Int
        /// How many of them are snoozed.
        var snoozed = 0
        /// How many of them are quiet.
        var quiet = 0
    }
    /// The account.
    var account: Agent
    /// Open sessions.
    private(set) var open = OrderedSet<OpenSession>()
    /// The open sessions that are snoozed.
    private(set) var snoozed = OrderedSet<OpenSession>()
    /// The open sessions that were answered so long ago that they take up no capacity.
    private(set) var quiet = OrderedSet<OpenSession>()
    /// Open sessions by project, ascending; none with 0.
    private(set) var openCounts: [OpenCount] = []
    /// Completed sessions that the agent owned last; no set is empty.
    var completed: [ProjectID: OrderedSet<SessionID>] = [:]
    /// Assignments of late.
    var load = RecentAssignments()
    /// Living console connections, ascending by key.
    var connections: [Connection.Key] = []
    /// What their pages are worth together.
    var pages = Pages()
    /// Whether somebody sits in front of them.
    var activity = Activity()
    /// Hashes of the cookies of living sign-ins, in order of sign-in.
    var signIns: [Text] = []
    /// Sessions that wait for a first reply, ascending by project.
    var watches: [ReplyWatch] = []
    /// Rooms of the projects whose member the agent is, ascending.
    var rooms: [Int] = []

    /// How many sessions are open in a project.
    func openCount(in project: ProjectID) -> Int {
        for entry in openCounts where entry.project == project { return entry.count }
        return 0
    }

    /// How many sessions are snoozed in a project.
    func snoozedCount(in project: ProjectID) -> Int {
        openCounts.first { $0.project == project }?.snoozed ?? 0
    }

    /// How many sessions are open and not snoozed.
    var activeCount: Int { open.count - snoozed.count }

    /// How many sessions are open and not snoozed in a project.
    func activeCount(in project: ProjectID) -> Int {
        for entry in openCounts where entry.project == project {
            return entry.count - entry.snoozed
        }
        return 0
    }

    /// How many sessions count towards `openLimit`.
    var busyCount: Int { activeCount - quiet.count }

    /// How many sessions count towards a project's `openLimit`.
    func busyCount(in project: ProjectID) -> Int {
        for entry in openCounts where entry.project == project {
            return entry.count - entry.snoozed - entry.quiet
        }
        return 0
    }

    /// Sets whether one of the agent's open sessions is quiet. Returns whether that is a change.
    @discardableResult
    mutating func setQuiet(_ isQuiet: Bool, _ session: SessionID, of project: ProjectID) -> Bool {
        let key = OpenSession(project: project, session: session)
        guard isQuiet ? quiet.insert(key) : !quiet.isEmpty && quiet.remove(key) else {
            return false
        }
        openCounts[openCounts.firstIndex { $0.project == project }!].quiet += isQuiet ? 1 : -1
        return true
    }

    /// One of the agent's open sessions is snoozed or wakes.
    mutating func setSnoozed(_ isSnoozed: Bool, _ session: SessionID, of project: ProjectID) {
        let key = OpenSession(project: project, session: session)
        let hasChanged = isSnoozed ? snoozed.insert(key) : snoozed.remove(key)
        precondition(hasChanged, "a session is snoozed or woken twice")
        let index = openCounts.firstIndex { $0.project == project }!
        openCounts[index].snoozed += isSnoozed ? 1 : -1
    }

    /// The open sessions in a project.
    func openSessions(in project: ProjectID) -> OrderedSet<SessionID> {
        let start = OpenSession(project: project, session: SessionID(.min))
        var sessions = OrderedSet<SessionID>()
        for each in open.ascending(after: start, limit: openCount(in: project)) {
            sessions.insert(each.session)
        }
        return sessions
    }

    /// A session became the agent's.
    mutating func add(_ session: SessionID, of project: ProjectID) {
        let isNew = open.insert(OpenSession(project: project, session: session))
        precondition(isNew, "a session is given twice")
        let index = openCounts.firstIndex { $0.project >= project } ?? openCounts.count
        if index < openCounts.count, openCounts[index].project == project {
            openCounts[index].count += 1
        } else {
            openCounts.insert(OpenCount(project: project, count: 1), at: index)
        }
    }

    /// A session is the agent's no more.
    mutating func remove(_ session: SessionID, of project: ProjectID) {
        setQuiet(false, session, of: project)
        let wasThere = open.remove(OpenSession(project: project, session: session))
        precondition(wasThere, "a session is taken from an agent who does not have it")
        let index = openCounts.firstIndex { $0.project == project }!
        openCounts[index].count -= 1
        if openCounts[index].count == 0 { openCounts.remove(at: index) }
    }

    /// The first of the agent's open sessions in a project after one.
    func firstOpen(in project: ProjectID, after: SessionID) -> SessionID? {
        let next = SessionID(after.rawValue == .min ? .min : after.rawValue + 1)
        let from = OpenSession(project: project, session: next)
        guard let found = open.firstNotBefore(from), found.project == project else { return nil }
        return found.session
    }

    /// The presence reasons under a project's grace (nil: a hidden page counts forever), and since
    /// when the agent is not there.
    func absence(
        at time: LogTime, graceMilliseconds: Int64?
    ) -> (reasons: Reasons, since: LogTime?) {
        guard account.lastSignIn != nil else { return (.neverSignedIn, nil) }
        var reasons: Reasons = account.isAway ? .away : []
        if connections.isEmpty || signIns.isEmpty {
            reasons.insert(.offline)
            return (reasons, account.offlineSince)
        }
        let since = pages.uselessSince(at: time, graceMilliseconds: graceMilliseconds)
        if since != nil { reasons.insert(.notReceiving) }
        if activity.isIdle { reasons.insert(.idle) }
        return (reasons, since)
    }
}
