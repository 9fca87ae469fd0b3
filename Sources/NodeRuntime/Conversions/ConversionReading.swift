import APIModels
import Routing
import Storage

/// The sessions and clicks that one attempt of a conversion needs. Sessions in memory are taken
/// from there, because state.db can lag. The query thread reads the others and the clicks.
struct ConversionReading: Sendable {
    /// The result of one read.
    struct Rows: Sendable {
        let stored: ConversionFacts.Stored
        /// The clicks for which state.db had no row.
        let missing: Set<ClickKey>
    }

    private let touch: Touch?
    /// The customer's latest sessions, newest first.
    private var known: [Session] = []
    /// The conversion's session, and those in memory that may have the outcome's transaction ID.
    private var held: [Session] = []
    /// Where the customer's sessions leave memory.
    private var firstUnread: SessionID?
    /// The evicted sessions that may have the outcome's transaction ID.
    private var related: [SessionID] = []

    /// A test has no subject, and needs nothing.
    init(_ subject: Conversion.Subject?, in state: RoutingState) {
        touch = subject?.touch
        guard let subject, let own = state.session(subject.session) else { return }
        takeSessions(of: own.user, in: own.project, state)
        let transaction = subject.outcome.flatMap(own.outcome)?.transactionID ?? ""
        let holders = [own.id] + state.sessions(withTransaction: transaction, in: own.project)
        held = holders.compactMap(state.session)
        related = holders.filter(state.isEvicted)
    }

    /// For another customer with the conversion's click ID.
    init(customer user: TelegramID, of project: ProjectID, in state: RoutingState) {
        touch = nil
        takeSessions(of: user, in: project, state)
    }

    private mutating func takeSessions(
        of user: TelegramID, in project: ProjectID, _ state: RoutingState
    ) {
        firstUnread = state.latestSession(project: project, user: user)
        while known.count < CustomerJourney.maxSessions,
            let session = firstUnread.flatMap(state.session)
        {
            known.append(session)
            firstUnread = session.previous
        }
    }

    func read(_ reader: StateReader, awaitsSpools: Bool) throws(StorageError) -> Rows {
        var sessions = known + held
        sessions += try reader.sessions(
            from: firstUnread, limit: CustomerJourney.maxSessions - known.count)
        for id in related { sessions += try reader.sessions(from: id, limit: 1) }
        var seen: Set<SessionID> = []
        sessions = sessions.filter { seen.insert($0.id).inserted }
        let bases = sessions.flatMap(\.outcomes).flatMap { $0.formerBases + [$0.basis] }
        let touches: [Touch] = sessions.flatMap(\.touches) + bases.compactMap(\.touch)
        let keys = Set((touches + (touch.map { [$0] } ?? [])).map(\.key))
        let clicks = try reader.clicks(Array(keys))
        return Rows(
            stored: ConversionFacts.Stored(
                sessions: sessions, clicks: clicks, awaitsSpools: awaitsSpools),
            missing: keys.subtracting(clicks.map(\.key)))
    }
}
