import APIModels
import NodeRuntime
import Reports
import Routing
import Storage

/// Shows one session, and its history.
struct SessionHandlers: Handlers {
    let context: APIContext

    /// A page of a history ends early once its rows have this size.
    private static let maxHistoryBytes = 32 << 20

    func addRoutes(to routes: Routes) {
        routes.api(.get, "/sessions/*", scope: .read) { call throws(Problem) in
            respondWhole(try call.visibleSession(), call)
        }
        routes.api(.get, "/sessions/*/history", scope: .read, history)
    }

    /// Answers with a session, its newest decision, and what keeps it waiting.
    private func respondWhole(_ id: SessionID, _ call: APICall) {
        guard let ordinal = state.session(id)?.decisionOrdinal else {
            return respondWhole(id, decision: nil, ordinal: nil, call)
        }
        call.read(skipsLost: true) { reader throws(StorageError) in
            try reader.item(ordinal, of: id)
        } completion: { item in
            var decision: API.Decision?
            if let item, let found = item.decision {
                decision = state.view(found, index: item.index, at: item.at)
            }
            respondWhole(id, decision: decision, ordinal: ordinal, call)
        }
    }

    /// Each change that might release a waiting session costs a decision among all members, so
    /// they are tried in slices.
    private func respondWhole(
        _ id: SessionID, decision: API.Decision?, ordinal: Int64?, _ call: APICall
    ) {
        let possible = state.possibleReleases(of: id, at: logTime)
        var untried = possible.tried[...]
        var found: [Release] = []
        call.inSlices {
            guard let idea = untried.popFirst() else { return false }
            if state.wouldRelease(idea, id, at: logTime) { found.append(idea) }
            return true
        } completion: {
            // Decided anew meanwhile: that decision is wanted.
            guard state.session(id)?.decisionOrdinal == ordinal else {
                return respondWhole(id, call)
            }
            respondWhole(id, decision: decision, releases: (found, possible.areAll), call)
        }
    }

    /// The session is shown as it is now, which is what the answer's index says: reading state.db
    /// takes a while, and what changed meanwhile has been told to the consoles.
    private func respondWhole(
        _ id: SessionID, decision: API.Decision?, releases: (found: [Release], areAll: Bool),
        _ call: APICall
    ) {
        guard let session = state.session(id), state.canSee(call.caller.agent, id) else {
            return call.respond(Problem.notFound)
        }
        var view = state.view(session, for: call.caller.agent, at: logTime)
        view.decision = decision
        if session.state == .unassigned, let answer = state.question(id, at: logTime) {
            view.blockers = answer.candidates.map { state.view($0, chosen: nil) }
            view.waiting = state.waitingView(session, answer: answer, at: logTime)
            // Waiting does not help in a project that never opens.
            let hours = state.project(session.project)?.settings.hours
            let neverOpens = hours?.outside == .hold && hours?.week.isEmpty == true
            view.releases = releases.found
                .filter { if case .time = $0 { !neverOpens } else { true } }.map(state.view)
            view.triedAll = releases.areAll
        }
        call.respond(view, version: view.version)
    }

    private func history(_ call: APICall) throws(Problem) {
        let (id, _) = try call.readableSession()
        let limit = try call.pageLimit
        let before = Int64(try call.number("before", default: .max, in: 1...Int.max))
        let last = before == .max ? Int64.max : before - 1
        let reading = call.caller.noteReader
        // What is told while state.db is read is newer than what is found there.
        let seen = appliedIndex
        call.read { reader throws(StorageError) in
            let rows = try reader.history(of: id, in: 0...last, descending: true, limit: limit)
            var read: [(item: HistoryItem, ordinal: Int64, note: PrivateNote?)] = []
            var size = AnswerSize(most: Self.maxHistoryBytes)
            for row in rows where !size.isFull {
                size.add(row.value)
                guard let item = try? HistoryItem(value: row.value) else { continue }
                read.append((item, row.minor, try reader.note(of: item, for: reading)))
            }
            var numbers = MessageNumbers(read.map { ($0.item, $0.ordinal) })
            try numbers.lookFurther(in: id, reader)
            return (rows: read, numbers: numbers, size: size)
        } completion: { read in
            let next = read.rows.count == limit || read.size.isFull ? read.rows.last?.ordinal : nil
            let session = state.session(id)
            let previous = session.flatMap(state.sessionBefore)
            let page = API.HistoryPage(
                index: "\(seen)", items: [], next: next.flatMap { $0 > 0 ? "\($0)" : nil },
                previous: previous.map { "\($0)" })
            call.respond(page, with: read.rows.reversed(), holding: read.size.bytes) {
                row -> API.Item in
                var view = state.view(row.item, ordinal: row.ordinal, in: session)
                if let note = row.note { view.text = note.text.string }
                read.numbers.name(&view, of: row.item)
                return view
            }
        }
    }
}
