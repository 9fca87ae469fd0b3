import APIModels
import HTTP
import NodeRuntime
import Routing
import Storage
import Wire

/// Finding sessions by what was said in them and by what they are. Who asks finds what the lists
/// would show them, and nothing else.
struct SearchHandlers: Handlers {
    let context: APIContext

    /// Bounds of the work of one request; what is left follows with the next page. Only what the
    /// caller may see counts towards a page: a short page or a cursor would reveal the rest.
    enum SearchLimits {
        /// Visible texts that the loop looks at in one step,
        static let hits = 500
        /// and in one request.
        static let hitsPerPage = 4_000
        /// Texts that the query thread reads in one step, where most are hidden.
        static let rows = 32_000
        /// Sessions looked at, where no text is looked for.
        static let sessions = 2_000
        /// Customers of connected chats that one Telegram ID stands for.
        static let customers = 200
        /// Longest text to look for, in bytes.
        static let textBytes = 200
    }

    func addRoutes(to routes: Routes) {
        routes.api(.get, "/search", scope: .read, search)
        routes.api(.post, "/search/rebuild", scope: .manage, hasBody: false) {
            call throws(Problem) in
            guard call.caller.isAdmin else { throw .forbidden }
            rebuildSearch(call)
        }
    }

    /// Not on the loop: search.db's thread may be writing, and deleting a large file takes time.
    private func rebuildSearch(_ call: APICall) {
        let store = stores.search
        let started = workers.queries.submit(on: loop) {
            store.rebuild()
        } completion: {
            stores.indexer.applied(appliedIndex.rawValue)
            call.respondNothing()
        }
        if !started { call.respond(Problem.overloaded) }
    }

    private func search(_ call: APICall) throws(Problem) {
        let filter = try SearchFilter(call)
        let limit = try call.pageLimit
        let before = Int64(try call.number("cursor", default: Int.max, in: 1...Int.max))
        guard let text = call.parameter("text"), !text.isEmpty else {
            return findSessions(filter, before: SessionID(before), limit: limit, call)
        }
        try Self.checkLength(of: text)
        try call.hold(quotas.scans)
        stores.indexer.resume()
        var search = TextSearch(text: Text(text), filter: filter, limit: limit, call: call)
        guard before == .max, let id = Self.sessionID(typed: text) else {
            return findProfiles(search, before: before)
        }
        call.borrow(listed: [id]) {
            if named(id, search) != nil {
                // It comes before every text, and a cursor after it leads to the first text.
                (search.named, search.last) = (id, .max - 1)
                search.limit -= 1
            }
            findProfiles(search, before: before)
        }
    }

    /// Refuses a parameter `text` that is too long to search for.
    static func checkLength(of text: String) throws(Problem) {
        guard text.utf8.count <= SearchLimits.textBytes else {
            throw .invalidParameter(
                "text", .length, "must be at most \(SearchLimits.textBytes) bytes long.")
        }
    }

    /// The ID in a text such as "1234" or "#1234", in the digits of any script.
    private static func sessionID(typed text: String) -> SessionID? {
        Int64(typed: text).map { SessionID($0) }
    }

    /// The session with an ID, if the caller sees it and it passes the filter.
    private func named(_ id: SessionID, _ search: TextSearch) -> Session? {
        guard state.canSee(search.call.caller.agent, id), let session = state.session(id),
            search.filter.matches(session, state), search.filter.matchesTime(session)
        else { return nil }
        return session
    }

    /// The sessions that a search looks through.
    private func searched(_ filter: SearchFilter, by agent: AgentID) -> VisibleSessions {
        let projects = filter.project.map { [$0] } ?? state.projects(seenBy: agent)
        guard filter.state == .bot else { return state.sessions(seenBy: agent, in: projects) }
        return state.botSessions(seenBy: agent, in: projects, open: true, completed: true)
    }

    // MARK: Without a text

    private func findSessions(
        _ filter: SearchFilter, before: SessionID, limit: Int, _ call: APICall
    ) {
        let agent = call.caller.agent
        let ids = searched(filter, by: agent).newest(before: before, limit: SearchLimits.sessions)
        call.borrow(listed: ids) { respond(ids, matching: filter, limit: limit, call) }
    }

    private func respond(
        _ ids: [SessionID], matching filter: SearchFilter, limit: Int, _ call: APICall
    ) {
        let agent = call.caller.agent
        let isAll = ids.count < SearchLimits.sessions
        var found: [API.Found] = []
        var last: SessionID?
        for id in ids where found.count < limit {
            last = id
            guard state.canSee(agent, id), let session = state.session(id),
                filter.matches(session, state), filter.matchesTime(session)
            else { continue }
            found.append(
                API.Found(session: state.view(session, for: agent, at: logTime), item: nil))
        }
        let isOver = isAll && last == ids.last
        call.respond(
            API.FoundPage(
                index: "\(appliedIndex)", items: found,
                next: isOver ? nil : last.map { "\($0)" }, searchIndex: nil))
    }

    // MARK: With a text

    /// A request under way.
    private struct TextSearch {
        let text: Text
        let filter: SearchFilter
        var limit: Int
        let call: APICall
        /// The session whose ID is the text.
        var named: SessionID?
        /// The latest sessions of customers whose profiles have the text.
        var profiles: [SessionID] = []
        var found: [SearchHit] = []
        /// How many visible texts were looked at, and the last of them.
        var examined = 0
        var last: Int64?
        /// How many texts the next step reads.
        var rows = SearchLimits.hits
        var index: UInt64 = 0
    }

    /// Profiles come before texts: the cursor after one is its session's ID plus this number, which
    /// no text's ID reaches.
    private static let profileCursors: Int64 = 1 << 62

    /// Reads the profiles in reports.db, and then the texts. Like search.db, that file is read as
    /// it is, without waiting for its indexer.
    private func findProfiles(_ search: TextSearch, before: Int64) {
        let agent = search.call.caller.agent
        let projects = state.projects(seenBy: agent).filter {
            search.filter.project ?? $0 == $0 && !state.customerSchema(of: $0).isEmpty
        }
        guard before > Self.profileCursors, !projects.isEmpty else {
            return find(search, before: before)
        }
        let queries = projects.map {
            CustomerQuery(of: $0, state.customerSchema(of: $0), text: search.text, at: logTime)
        }
        // A customer's latest session may be the bot's, or only hold the profile.
        let visible = [
            state.sessions(seenBy: agent, in: projects),
            state.botSessions(seenBy: agent, in: projects, open: true, completed: true),
        ]
        let (store, end) = (stores.reports, SessionID(before - Self.profileCursors))
        stores.reportIndexer.poke()
        search.call.offLoop(in: workers.reports) { () -> [SessionID] in
            let found = queries.flatMap { query in
                // The indexer reports and repairs a faulty file. Texts can be found meanwhile.
                (try? query.sessionsByProfile(in: store, before: end, limit: SearchLimits.hits) {
                    id in visible.contains { $0.contains(id) }
                }) ?? []
            }
            return Array(found.sorted(by: >).prefix(SearchLimits.hits))
        } completion: { ids in
            search.call.borrow(listed: ids) { take(profiles: ids, search) }
        }
    }

    private func take(profiles ids: [SessionID], _ search: TextSearch) {
        var search = search
        for id in ids {
            guard search.limit > 0 else { return respond(search, next: search.last) }
            search.last = Self.profileCursors + id.rawValue
            guard id != search.named, named(id, search)?.hasProfile == true else { continue }
            search.profiles.append(id)
            search.limit -= 1
        }
        guard ids.count < SearchLimits.hits else { return respond(search, next: search.last) }
        find(search, before: .max)
    }

    /// One reading of search.db.
    private struct SearchStep: Sendable {
        /// The texts in sessions that the caller sees.
        var hits: [SearchHit]
        /// Where the next step begins; nil at the end. It may name a hidden text: never a cursor.
        var position: Int64?
        var index: UInt64
    }

    /// Reads search.db on, until the page is full, nothing is left, or enough was looked at.
    private func find(_ search: TextSearch, before: Int64) {
        let store = stores.search
        let (text, span, rows) = (search.text, search.filter.span, search.rows)
        let visible = searched(search.filter, by: search.call.caller.agent)
        let projects =
            search.filter.project.map { [$0] } ?? state.projects(seenBy: search.call.caller.agent)
        let customers = Array(
            projects.flatMap { state.chatCustomers(matching: text, in: $0) }.prefix(
                SearchLimits.customers))
        let started = workers.queries.attempt(on: loop) { () throws(StorageError) -> SearchStep? in
            let index = try store.index()
            guard
                let all = try store.find(
                    text, orCustomers: customers, before: before, at: span, limit: rows)
            else {
                return nil
            }
            let hits = Array(all.filter { visible.contains($0.session) }.prefix(SearchLimits.hits))
            let end = all.count == rows ? all.last : nil
            let position = hits.count == SearchLimits.hits ? hits.last : end
            return SearchStep(hits: hits, position: position?.id, index: index)
        } completion: { result in
            guard !node.isRetired else { return search.call.respond(Problem.ending) }
            switch result {
            case .failure(let error):
                log.warning("search index error", ["reason": .text(error.description)])
                stores.indexer.applied(appliedIndex.rawValue)
                search.call.respond(Problem.searchFails)
            case .success(nil):
                search.call.respond(
                    Problem.invalidParameter("text", .format, "contains no searchable words."))
            case .success(let step?):
                search.call.borrow(listed: step.hits.map(\.session)) { take(step, search) }
            }
        }
        if !started { search.call.respond(Problem.overloaded) }
    }

    /// There is a next page only if a visible text follows this one.
    private func take(_ step: SearchStep, _ search: TextSearch) {
        var search = search
        search.index = step.index
        for hit in step.hits {
            guard search.found.count < search.limit, search.examined < SearchLimits.hitsPerPage
            else { return respond(search, next: search.last) }
            search.examined += 1
            search.last = hit.id
            if isFound(hit, search) { search.found.append(hit) }
        }
        guard let position = step.position else { return respond(search, next: nil) }
        if step.hits.count < SearchLimits.hits {
            search.rows = min(search.rows * 4, SearchLimits.rows)
        }
        if search.call.exchange.isOpen { find(search, before: position) }
    }

    private func isFound(_ hit: SearchHit, _ search: TextSearch) -> Bool {
        guard state.canSee(search.call.caller.agent, hit.session),
            let session = state.session(hit.session)
        else { return false }
        // The index keeps a name until the erasure has finished.
        if hit.isCustomer, session.isErased { return false }
        return search.filter.matches(session, state)
    }

    private func respond(_ search: TextSearch, next: Int64?) {
        let call = search.call
        call.read(skipsLost: true) { [hits = search.found] reader throws(StorageError) in
            var read: [FoundItem] = []
            var bytes = 0
            for hit in hits {
                let row = try reader.row(
                    .history, major: hit.session.rawValue, minor: hit.ordinal)
                guard let row, let item = try? HistoryItem(value: row),
                    hit.isCustomer || hit.isOf(item), try reader.isCurrent(item, hit)
                else { continue }
                bytes += row.count
                var found = FoundItem(hit: hit, ordinal: hit.ordinal, item: item)
                if case .translation(let translation) = item.what {
                    let row = try reader.row(
                        .history, major: hit.session.rawValue, minor: translation.of)
                    guard let row, let original = try? HistoryItem(value: row) else { continue }
                    bytes += row.count
                    found = FoundItem(
                        hit: hit, ordinal: translation.of, item: original, translation: translation)
                }
                // An order number is in a message and in each of its translations.
                if !read.contains(where: found.repeats) { read.append(found) }
            }
            return (read, bytes)
        } completion: { (rows: [FoundItem], bytes: Int) in
            // Who sees what may have changed while the rows were read.
            var found = rows.filter { isFound($0.hit, search) }.compactMap { row in
                state.session(row.hit.session).map { (session: $0, row: Optional(row)) }
            }
            found.removeAll { $0.row?.isDeleted(in: $0.session, for: search.text) == true }
            let profiles = search.profiles.compactMap { named($0, search) }.filter(\.hasProfile)
            found.insert(contentsOf: profiles.map { ($0, nil) }, at: 0)
            if let session = search.named.flatMap({ named($0, search) }) {
                found.insert((session, nil), at: 0)
            }
            let page = API.FoundPage(
                index: "\(appliedIndex)", items: [], next: next.map { "\($0)" },
                searchIndex: "\(search.index)")
            call.respond(page, with: found, holding: bytes) { found in
                API.Found(
                    session: state.view(found.session, for: call.caller.agent, at: logTime),
                    item: found.row?.view(of: found.session, in: state),
                    match: found.row.map { $0.hit.isCustomer ? .customer : .text }
                        ?? (found.session.id == search.named ? .id : .profile))
            }
        }
    }
}

extension StateReader {
    /// Whether a text is what its reader has before them: no agent has changed it since at
    /// Telegram, or deleted it.
    fileprivate func isCurrent(
        _ item: HistoryItem, _ hit: SearchHit
    ) throws(StorageError) -> Bool {
        let message: Int64
        switch item.what {
        case .outbound: message = hit.ordinal
        case .revised(_, let ordinal, _): message = ordinal
        case .rewritten(_, let ordinal, _, _, _):
            message = ordinal
            guard case .outbound(let now)? = try self.item(ordinal, of: hit.session)?.what,
                now.changedAt == item.index
            else { return false }
        default: return true  // Nothing that an agent could have changed.
        }
        guard let row = try row(.revision, major: hit.session.rawValue, minor: message),
            let mark = try? RevisionMark(value: row)
        else { return true }
        return mark.ordinal == hit.ordinal && !mark.isDeleted
    }
}

extension Problem {
    static let searchFails = Problem(
        503, "search_fails", "Search unavailable",
        detail: "This node cannot read its search index. If the index is corrupt, the node "
            + "rebuilds it.",
        hint: "Use another node, or try again in a minute.")
}
