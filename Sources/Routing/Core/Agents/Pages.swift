import Assignment
import Wire

/// What the open console pages of an agent show, taken together: whether one of them counts.
struct Pages: Equatable, Sendable {
    /// How many are visible and show what their agent was given.
    private(set) var current = 0
    /// When the last of the hidden ones was hidden.
    private(set) var hiddenSince: LogTime?
    /// Since when the last of those lags that are visible and lag.
    private(set) var behindSince: LogTime?

    /// One visible page that shows everything.
    static var one: Pages {
        var pages = Pages()
        pages.current = 1
        return pages
    }

    /// Takes one more into account.
    mutating func add(_ page: Connection) {
        if let since = page.hiddenSince {
            hiddenSince = max(hiddenSince ?? since, since)
        } else if let since = page.behindSince {
            behindSince = max(behindSince ?? since, since)
        } else {
            current += 1
        }
    }

    /// Since when none counts under a project's grace (nil: a hidden page counts forever); nil: one
    /// counts at this moment.
    func uselessSince(at time: LogTime, graceMilliseconds grace: Int64?) -> LogTime? {
        guard current == 0, hiddenSince != nil || behindSince != nil else { return nil }
        if let hiddenSince {
            guard let grace, hiddenSince.adding(milliseconds: grace) <= time else { return nil }
        }
        if behindSince != nil, staleSince(at: time) == nil { return nil }
        return [hiddenSince, behindSince].compactMap { $0 }.max()
    }

    /// Since when the visible ones lag, all of them being stale: whoever sits before them learns of
    /// nothing. Nil: one is not, or none is visible.
    func staleSince(at time: LogTime) -> LogTime? {
        guard current == 0, let behindSince,
            behindSince.adding(milliseconds: Connection.staleMilliseconds) <= time
        else { return nil }
        return behindSince
    }

    /// The next moment at which one of them ceases to count, under these graces.
    func nextChange(after time: LogTime, graces: [Int64]) -> LogTime? {
        guard current == 0 else { return nil }
        var moments = graces.compactMap { hiddenSince?.adding(milliseconds: $0) }
        if let behindSince {
            moments.append(behindSince.adding(milliseconds: Connection.staleMilliseconds))
        }
        return moments.filter { time < $0 }.min()
    }
}

extension Connection {
    /// A visible page that has not shown for this long what its agent was given is stale: it hangs,
    /// and whoever sits before it learns of nothing.
    static let staleMilliseconds: Int64 = 60_000
}

extension RoutingState {
    /// Since when a visible page has not shown the last session that its agent was given; nil: it
    /// has, or does not tell what it shows. One that shows more than before is alive.
    func lag(of lease: Lease, after known: Connection?, _ desk: Int) -> LogTime? {
        guard level.has(.consoleActivity), lease.isVisible, lease.shownIndex > 0,
            lease.shownIndex < UInt64(clamping: desks[desk].load.lastIndex)
        else { return nil }
        guard let known, known.shownIndex == lease.shownIndex else { return now.time }
        return known.behindSince ?? now.time
    }

    /// Works out what an agent's pages are worth together.
    mutating func notePages(of desk: Int) {
        var pages = Pages()
        for key in desks[desk].connections { pages.add(connections[key]!) }
        desks[desk].pages = pages
    }

    /// When the next project will stop counting an agent as receiving for what their pages show.
    mutating func scheduleGrace(_ desk: Int) {
        let graces = desks[desk].rooms.compactMap {
            rooms[$0].project.settings.hiddenGraceMilliseconds
        }
        let next = desks[desk].pages.nextChange(after: now.time, graces: graces)
        triggers.set(.grace(desks[desk].account.id), next)
    }

    /// The agents of a project whose visible pages are stale, with since when they lag.
    public func stalePages(in project: ProjectID, at time: LogTime) -> [AgentID: LogTime] {
        guard let slot = roomSlots[project] else { return [:] }
        var stale: [AgentID: LogTime] = [:]
        for place in rooms[slot].team.members {
            stale[place.agent] = desks[place.agentIndex].pages.staleSince(at: time)
        }
        return stale
    }
}
