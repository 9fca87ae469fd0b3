import APIModels
import Routing

/// The parameters of `GET /sessions` with which programs find a customer's sessions or poll for
/// changes. They select from all sessions, including the bot's.
struct SessionFilter {
    fileprivate let customer: TelegramID?
    fileprivate let since: LogTime?
    private let isCompletedOnly: Bool
    private let isBotOnly: Bool

    /// Nil if the request has neither `customer` nor `updatedSince`.
    init?(_ call: APICall) throws(Problem) {
        customer = try call.id(named: "customer")
        since = try call.moment("updatedSince").map { LogTime(milliseconds: $0) }
        guard customer != nil || since != nil else { return nil }
        isCompletedOnly = try call.choice("list", of: ["all", "completed"], { $0 }) == "completed"
        isBotOnly = try call.choice("state", of: ["bot"], { $0 }) != nil
    }

    fileprivate func accepts(_ session: Session, changedAt: LogTime?) -> Bool {
        if let since, let changedAt, changedAt < since { return false }
        return !session.isEmptyHolder && (!isCompletedOnly || session.state == .completed)
            && (!isBotOnly || session.isOfBot)
    }
}

extension SessionListHandlers {
    func listFiltered(
        by filter: SessionFilter, in projects: [ProjectID], _ limit: Int, _ call: APICall
    ) throws(Problem) {
        if let customer = filter.customer {
            let latest = projects.compactMap { state.latestSession(project: $0, user: customer) }
            try listEarlier(from: latest, filter, limit, call)
        } else if let since = filter.since {
            // Anybody else would miss the change that takes a session out of their view.
            let whole = projects.filter { state.seesAllSessions(call.caller.agent, of: $0) }
            guard !whole.isEmpty || projects.isEmpty else { throw .pollingForbidden }
            listChanged(in: whole, after: try start(since: since, call), filter, limit, call)
        }
    }

    /// A page of a customer's sessions, newest first. Each names the one before it.
    private func listEarlier(
        from latest: [SessionID], _ filter: SessionFilter, _ limit: Int, _ call: APICall
    ) throws(Problem) {
        let before = SessionID(try call.idCursor ?? .max)
        var (unread, found) = (Set(latest), [SessionID]())
        call.borrow {
            let state = state
            while found.count <= limit, let id = unread.max() {
                let session = state.session(id)
                if session == nil, state.isEvicted(id) { return [id] }
                unread.remove(id)
                guard let session, !state.isForgotten(session) else { continue }
                if let earlier = state.earlierSession(session) { unread.insert(earlier) }
                if id < before, state.canSee(call.caller.agent, id),
                    filter.accepts(session, changedAt: state.lastChange(of: session, at: logTime))
                {
                    found.append(id)
                }
            }
            return []
        } then: {
            let page = Array(found.prefix(limit))
            respondPage(page, next: found.count > limit ? page.last.map { "\($0)" } : nil, call)
        }
    }

    /// The place after which a page of changes begins. A cursor is a place and a log index. That
    /// index is 0 unless later entries could still change sessions in the place's millisecond.
    private func start(since: LogTime, _ call: APICall) throws(Problem) -> QueuePlace {
        guard let cursor = try call.cursor(of: 3, separator: "-") else {
            return QueuePlace(since: since, session: SessionID(0))
        }
        let isExact = cursor[2] == 0 || cursor[2] == Int64(clamping: appliedIndex.rawValue)
        return QueuePlace(
            since: LogTime(milliseconds: cursor[0]), session: SessionID(isExact ? cursor[1] : 0))
    }

    /// A page of sessions in the order of their last change.
    private func listChanged(
        in projects: [ProjectID], after start: QueuePlace, _ filter: SessionFilter, _ limit: Int,
        _ call: APICall
    ) {
        let found = state.changePlaces(in: projects, after: start, limit: limit + 1, at: logTime)
        let places = found.prefix(limit)
        let next = (found.count > limit ? places.last : nil).map { last -> String in
            let index = last.since < state.entryTime ? 0 : appliedIndex.rawValue
            return "\(last.since.milliseconds)-\(last.session)-\(index)"
        }
        call.borrow(listed: places.map(\.session)) {
            // A session that has changed meanwhile comes at its new place. Here, its time would
            // make a poller skip the changes in between.
            let sessions = places.compactMap { place -> Session? in
                guard let session = state.session(place.session),
                    state.lastChange(of: session, at: logTime) == place.since,
                    filter.accepts(session, changedAt: place.since)
                else { return nil }
                return session
            }
            call.respond(items: sessions, next: next) {
                state.view($0, for: call.caller.agent, at: logTime)
            }
        }
    }
}

extension Problem {
    fileprivate static let pollingForbidden = Problem(
        403, "forbidden", "Permission denied",
        detail: "The parameter updatedSince needs the View or Manage permission in the project.",
        hint: "Ask a manager to give this account the View permission.")
}
