/// What other rows say about an evicted session whose own rows are lost.
public struct SessionRemains: Sendable {
    /// The customer.
    public var user: TelegramID
    /// The customer's preceding session.
    public var previous: SessionID?
    /// The number of history items.
    public var historyCount: Int64 = 0
    /// The time of the first history item.
    public var firstAt: LogTime?
    /// The time of the last history item.
    public var lastAt: LogTime?
    /// The deletions that its history and those of the following sessions record.
    package var deletedMessages = DeletedMessages()

    /// The agents for whom its history shows that it has counted as a lead.
    fileprivate var lead = Lead()

    /// False for a session that was completed from the start, such as an imported customer's.
    public private(set) var wasOpen = false

    /// The remains of a customer's only session, without a history.
    public init(user: TelegramID) { self.user = user }

    /// Takes an item of the session's own history into account.
    public mutating func add(_ item: HistoryItem) {
        if let decision = item.decision, decision.share != nil, let agent = decision.chosen {
            lead.count(for: agent)
        }
        switch item.what {
        case .inbound(let message) where message.opening != .none: wasOpen = true
        case .autoCompleted, .completed, .botEnded: wasOpen = true
        default: if item.decision != nil { wasOpen = true }
        }
    }
}

// A substitute keeps a customer's sessions connected, so that messages, erasure and retention work
// again on a node that has no good copy of one of them.
extension RoutingState {
    /// The customer whose latest session is this evicted one. Reads the project's whole index.
    public func customer(withLatestEvicted id: SessionID) -> TelegramID? {
        guard let project = sessions.evicted.stub(of: id)?.project else { return nil }
        return sessions.evicted[.latest(project)].keys(of: id.rawValue).first.map { TelegramID($0) }
    }

    /// The project of an evicted session.
    public func project(ofEvicted id: SessionID) -> ProjectID? {
        sessions.evicted.stub(of: id)?.project
    }

    /// A row for `EvictionCommand.rebuild`; nil unless the session is evicted. `index` is that of
    /// the last applied entry.
    public func substitute(
        for id: SessionID, from remains: SessionRemains, at index: UInt64
    ) -> EvictedSession? {
        guard let stub = sessions.evicted.stub(of: id) else { return nil }
        let opened = remains.firstAt ?? now.time
        var session = Session(
            id: id, project: stub.project, user: remains.user, name: "", username: "", language: "",
            openedAt: opened, place: opened)
        (session.state, session.completedAt) = (.completed, remains.lastAt ?? opened)
        (session.lastOwner, session.isBotOnly) = (stub.lastOwner, stub.isBotOnly)
        (session.previous, session.historyCount) = (remains.previous, remains.historyCount)
        // Version 1 marks a session that was never open. For any other, no version of the lost row
        // may pass a later compare-and-set. An entry raises a version by one, or by more if it also
        // adds history items.
        if remains.wasOpen || stub.lastOwner != nil {
            session.version = index + UInt64(remains.historyCount) + 1
        }
        session.chatKind = connectedChat(of: session.chat)?.kind ?? .bot
        (session.deletedMessages, session.lead) = (remains.deletedMessages, remains.lead)
        // Any item may be a translation, which must not be paid for again.
        session.translatedThrough = remains.historyCount
        return EvictedSession(id, row: session.encoded(), tags: nil)
    }

    /// Applies `EvictionCommand.rebuild`. The outcome is 1, or 0 if nothing was changed.
    mutating func rebuild(_ rows: EvictedSession) -> Outcome {
        guard let session = rows.session, matchesIndex(session),
            customer(withLatestEvicted: rows.id).map({ $0 == session.user }) ?? true,
            latestSession(project: session.project, user: session.user).map({ $0 >= rows.id })
                == true
        else { return .done(id: 0) }
        var pages = EvictionIndex.ChangedPages()
        sessions.evicted.removeLost(session.id, of: session.project, &pages)
        bringBack(session, &pages)
        pages.write(to: &draft.applied)
        draft.applied.write(.evictedTags, session.id.rawValue, as: nil)
        didRebuild(session)
        if level.has(.sessionChangeTimes) { draft.rewritten.append(session.id) }
        return .done(id: 1)
    }
}

extension HistoryItem {
    /// An empty team note, which an erasure writes in place of an item that no node can read.
    public static func substitute(in session: Session, by agent: AgentID) -> HistoryItem {
        HistoryItem(
            index: session.id.rawValue, at: session.openedAt, what: .remarked(by: agent, text: ""))
    }
}
