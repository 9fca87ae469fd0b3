import Wire

/// A log entry whose effect an agent's visible page should show.
struct PageEntry: Equatable, Sendable {
    let index: Int64
    var at: LogTime
}

extension PageEntry: Coded {
    init(_ moment: Moment) { self.init(index: moment.index, at: moment.time) }

    func encode(into writer: inout ByteWriter) {
        writer.put(index)
        writer.put(at)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        self.init(index: try reader.take(), at: try reader.take())
    }
}

/// How much of the log a page is known to have shown.
enum PageProgress {
    /// The page reported this index.
    case index(UInt64)
    /// The page reports no index, but was connected at this time.
    case time(LogTime)

    func includes(_ entry: PageEntry) -> Bool {
        switch self {
        case .index(let shown): UInt64(clamping: entry.index) <= shown
        case .time(let connected): entry.at <= connected
        }
    }
}

// Level 5: an agent at a visible page gets no push and no deadline. Both follow for the entries
// that no page has confirmed when the last visible page is lost, closed, hidden or stale.
extension RoutingState {
    /// Whether a report of this index would confirm a notification or assignment of an agent.
    public func awaitsConfirmation(from agent: AgentID, through index: UInt64) -> Bool {
        let progress = PageProgress.index(index)
        return holdsNotices(for: agent, in: progress)
            || phones[agent]?.unseen.contains { progress.includes($0.entry) } == true
    }

    /// Takes a renewal as a confirmation, unless the page has been hidden all along.
    mutating func confirmShown(by lease: Lease, after known: Connection?) {
        let wasVisible = known.map { $0.hiddenSince == nil } ?? false
        if lease.shownIndex > 0 {
            if lease.isVisible || wasVisible { confirm(.index(lease.shownIndex), by: lease.agent) }
        } else if wasVisible {
            // A node keeps renewing a silent connection for the length of a lease. A page that
            // says that it was hidden is not silent.
            let silence = lease.isVisible ? Connection.leaseMilliseconds : 0
            confirm(.time(now.time.adding(milliseconds: -silence)), by: lease.agent)
        }
    }

    /// A visible page that reports no index has shown everything if it closes in good order.
    mutating func confirmShown(byClosing key: Connection.Key) {
        guard let page = connections[key], page.hiddenSince == nil, page.shownIndex == 0 else {
            return
        }
        confirm(.time(now.time), by: page.agent)
    }

    private mutating func confirm(_ progress: PageProgress, by agent: AgentID) {
        didShow(progress, to: agent)
        if unopenedCount > 0 { forgetUnseenSessions(of: agent, shown: progress) }
    }

    /// Pushes the unconfirmed notifications and starts the deadlines of the unconfirmed sessions,
    /// if the agent has no page left that could confirm them.
    mutating func followUnconfirmed(of agent: AgentID) {
        guard holdsNotices || unopenedCount > 0, let desk = deskSlots[agent] else { return }
        let pages = desks[desk].pages
        guard pages.current == 0, pages.behindSince == nil || pages.staleSince(at: now.time) != nil
        else { return }
        didLoseLastPage(of: agent)
        awaitOpeningOfUnseenSessions(by: agent)
    }
}
