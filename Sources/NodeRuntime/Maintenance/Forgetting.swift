import Base
import Jobs
import Replica
import Routing
import Storage
import Transport
import Wire

protocol ForgettingContext: StoreContext {
    var borrowed: BorrowedSessions! { get }
    var retentionTime: LogTime? { get }
}

/// The leader's erasure and retention job. It finds the data of erased customers, expired sessions
/// and expired clicks, and proposes the commands that remove it. The state machine checks each
/// command again. Every step is idempotent, so the job starts over after a failure or an election.
/// Loop's thread only.
final class Forgetting: Job {
    /// Bounds of the work.
    enum Limits {
        /// How often it looks whether there is something to do.
        static let look: Duration = .seconds(1)
        /// Pause after a failure.
        static let retry: Duration = .seconds(5)
        /// Rows read in one step on the query thread.
        static let rows = 1000
        /// Items of a history in one entry,
        static let items = 100
        /// and bytes, a last item's surplus aside.
        static let bytes = 64 << 10
        /// Clicks in one entry.
        static let clicks = 250
        /// Bytes of click IDs in one entry, a last click's surplus aside.
        static let trackingBytes = 128 << 10
        /// How long after taking office it looks through all clicks, at most; in nanoseconds.
        static let sweepAfter: Int64 = 60_000_000_000
        /// Bytes of expired histories read in one step, a last page's surplus aside.
        static let purgeBytes = 4 << 20
        /// Bytes of totals in one entry. Only a session with tens of thousands of events has more.
        static let totalsBytes = 768 << 10
        /// Rows of a deleted project's totals that one entry deletes.
        static let droppedRows = 200
        /// After a step of session retention, the job rests this many times as long as the step
        /// took, so that a backlog leaves most of the disk's time to traffic.
        static let restParts: Int64 = 2
        /// The shortest such rest, in nanoseconds.
        static let minRest: Int64 = 10_000_000
    }

    private unowned let node: any ForgettingContext
    private var office: UInt64?
    private var sweepAt: Int64 = 0
    /// How long after all clicks were looked through it begins again, in nanoseconds.
    private let sweepEvery: Int64
    private var expiry = ExpirySchedule()

    init(node: any ForgettingContext) {
        self.node = node
        sweepEvery = Int64(node.configuration.limits.clickSweepSeconds) * 1_000_000_000
    }

    /// Begins to look.
    func start() { look(after: Limits.look) }

    private func look(after pause: Duration) {
        node.after(pause) { [self] in look() }
    }

    private func look() {
        guard let epoch = node.officeEpoch else {
            office = nil
            return look(after: Limits.look)
        }
        if office != epoch {
            (office, sweepAt) = (epoch, node.loop.now + min(Limits.sweepAfter, sweepEvery))
        }
        // What this job reads from the disk replaces the peers' rows.
        guard !node.repair.isUnderWay else { return look(after: Limits.look) }
        // First, because an erasure does not find the histories of deleted sessions.
        let tombstones = node.state.tombstones
        if !tombstones.isEmpty { return purge(tombstones) }
        if let command = node.state.nextBusinessChatErasure {
            return put(command) { [self] in look() }
        }
        if let erasure = node.state.erasureUnderWay {
            return read { reader throws(StorageError) in
                try reader.verifySums(of: [.history, .click])
            } then: { [self] _ in
                begin(erasure)
            }
        }
        if let project = node.state.projectWithTotalsToDrop { return dropTotals(of: project) }
        let (projects, now) = (node.state.projects, node.loop.now)
        let keepsAll = projects.allSatisfy { $0.settings.clickRetentionDays == 0 }
        // A backlog of sessions delays the clicks by one interval at most.
        if keepsAll || now < sweepAt + sweepEvery, let pass = expiry.next(of: projects, now: now) {
            return expire(pass)
        }
        if !keepsAll, now >= sweepAt { return sweep(after: nil) }
        look(after: Limits.look)
    }

    // MARK: Reading and writing

    /// Puts a command into the log and goes on when it is done.
    private func put(_ command: Command, then next: @escaping () -> Void) {
        node.submit(command) { [weak self] answer in
            guard let self, !node.isStopping else { return }
            guard case .applied(_, .done) = answer else { return fail("\(answer)") }
            next()
        }
    }

    /// Reads state.db on the query thread, once it holds everything applied so far.
    private func read<Value: Sendable>(
        _ body: @escaping @Sendable (StateReader) throws(StorageError) -> Value,
        then next: @escaping (Value) -> Void
    ) {
        let index = node.appliedIndex
        node.stores.awaitState(through: index, on: node.loop) { [weak self] _ in
            guard let self, !node.isStopping else { return }
            // On a full disk it does not wait: what is missing must not be passed over.
            guard node.stores.state.writtenIndex >= index else {
                return fail("state.db has pending writes")
            }
            query(body, next)
        }
    }

    private func query<Value: Sendable>(
        _ body: @escaping @Sendable (StateReader) throws(StorageError) -> Value,
        _ next: @escaping (Value) -> Void
    ) {
        let (reader, toleratesDamage) = (node.stores.reader, node.repair.isImpossible)
        let started = node.workers.queries.attempt(on: node.loop) { () throws(StorageError) in
            toleratesDamage ? try reader.toleratingDamage(body) : try body(reader)
        } completion: { [weak self] result in
            guard let self, !node.isStopping else { return }
            switch result {
            case .success where node.repair.isUnderWay: fail("state.db is being repaired")
            case .success(let value): next(value)
            case .failure(let error):
                fail(error.description)
                if error.isDamage, !toleratesDamage { node.repair.begin(error) }
            }
        }
        if !started { fail("the query queue is full") }
    }

    private func fail(_ why: String) {
        node.log.warning("erasure or retention job postponed", ["reason": .text(why)])
        look(after: Limits.retry)
    }

    /// Stops at a history that lacks items, because the peers would keep or miscount those.
    private func repairHistory(of session: SessionID) {
        let error = StorageError(
            .corrupt, file: node.stores.statePath, "the history of session \(session) lacks items")
        fail(error.description)
        node.repair.begin(error)
    }

    // MARK: Customers

    /// Uses the names in the customer's earlier sessions before it erases them.
    private func begin(_ erasure: Erasure) {
        let sessions = node.state.sessions(of: erasure)
        var found = HistoryRedaction(for: erasure)
        for id in sessions.reversed() {
            if let session = node.state.session(id) { found.learnNames(from: session) }
        }
        redactUpdates(erasure, found) { [self] in eraseNext(erasure, sessions[...]) }
    }

    private func redactUpdates(
        _ erasure: Erasure, _ found: HistoryRedaction, then next: @escaping () -> Void
    ) {
        guard let command = node.state.redactionOfUpdates(for: erasure, found) else {
            return next()
        }
        put(command, then: next)
    }

    private func eraseNext(_ erasure: Erasure, _ sessions: ArraySlice<SessionID>) {
        guard let session = sessions.first else {
            return redactSharedHistories(erasure) { [self] in finish(erasure) }
        }
        erase(erasure, session, from: 0) { [self] in
            forgetClicks(of: session) { [self] in eraseNext(erasure, sessions.dropFirst()) }
        }
    }

    private func finish(_ erasure: Erasure) {
        put(.erasure(.finishErasure(erasure.id))) { [self] in
            guard erasure.parent == nil else { return look() }
            node.log.info("customer erased", ["erasure": .count(erasure.id.rawValue)])
            look(after: Limits.look)
        }
    }

    /// Removes a person from other customers' histories, in three passes: the first learns their
    /// names, the second redacts other people's messages, and the third their own.
    private func redactSharedHistories(_ erasure: Erasure, then next: @escaping () -> Void) {
        guard let person = erasure.user,
            node.state.hasSharedHistories(naming: Chat(project: erasure.project, user: person))
        else { return next() }
        func pass(_ redaction: HistoryRedaction, own: Bool, then next: @escaping () -> Void) {
            var redaction = redaction
            redaction.includesOwnMessages = own
            scan(SharedHistoryScan(erasure.project, for: redaction)) { [self] found, resume in
                put(.erasure(.redactSession(erasure.id, found.session, found.items)), then: resume)
            } then: { _ in
                next()
            }
        }
        var isNamed = false
        // Erasing the person's sessions has added their names to the row.
        let known = HistoryRedaction(for: node.state.erasure(erasure.id) ?? erasure)
        scan(SharedHistoryScan(erasure.project, for: known)) { _, resume in
            isNamed = true
            resume()
        } then: { [self] redaction in
            guard isNamed else { return next() }
            redactUpdates(erasure, redaction) {
                pass(redaction, own: false) { pass(redaction, own: true, then: next) }
            }
        }
    }

    /// Runs a scan to its end. `handle` gets each finding, and resumes the scan.
    private func scan(
        _ current: SharedHistoryScan,
        handle: @escaping (SharedHistoryScan.Finding, @escaping () -> Void) -> Void,
        then next: @escaping (HistoryRedaction) -> Void
    ) {
        guard node.officeEpoch == office else { return look(after: Limits.look) }
        // A later request must not wait for a long scan: it would erase what is written meanwhile.
        if let command = node.state.nextBusinessChatErasure {
            return put(command) { [self] in scan(current, handle: handle, then: next) }
        }
        guard !current.isFinished else { return next(current.redaction) }
        read { reader throws(StorageError) in
            try current.step(reader)
        } then: { [self] (step: (next: SharedHistoryScan, found: SharedHistoryScan.Finding?)) in
            let resume = { [self] in scan(step.next, handle: handle, then: next) }
            if let found = step.found { handle(found, resume) } else { resume() }
        }
    }

    /// A session's history, from an item on.
    private func erase(
        _ erasure: Erasure, _ session: SessionID, from: Int64, then next: @escaping () -> Void
    ) {
        let known = node.state.session(session)
        read { reader throws(StorageError) in
            let rows = try reader.rows(
                .history, major: session.rawValue, minorIn: from ... .max, limit: Limits.items)
            var items: [HistoryItem] = []
            var bytes = 0
            for row in rows {
                guard bytes < Limits.bytes, row.minor == from + Int64(items.count),
                    let item = try? HistoryItem(value: row.value)
                else { break }
                items.append(item.withoutWords)
                bytes += row.value.count
            }
            return items
        } then: { [self] (found: [HistoryItem]) in
            var items = found
            if items.isEmpty, let known, from < known.historyCount {
                guard node.repair.isImpossible else { return repairHistory(of: session) }
                items = [.substitute(in: known, by: erasure.by)]
            }
            let count = node.state.session(session)?.historyCount ?? 0
            guard !items.isEmpty || from >= count else {
                return fail("cannot read item \(from) of session \(session)")
            }
            put(.erasure(.eraseSession(erasure.id, session, from: from, items))) { [self] in
                let end = from + Int64(items.count)
                if end >= count { return next() }
                erase(erasure, session, from: end, then: next)
            }
        }
    }

    /// The clicks that led to a session.
    private func forgetClicks(of session: SessionID, then next: @escaping () -> Void) {
        let touches = node.state.session(session)?.touches ?? []
        let keys = touches.filter { $0.via == .own }.map(\.key)
        guard !keys.isEmpty else { return next() }
        read { reader throws(StorageError) in
            try reader.clicks(keys).map(\.withoutVisitor)
        } then: { [self] clicks in
            forget(clicks[...], then: next)
        }
    }

    /// Deletes clicks, or redacts those that started a session.
    private func forget(_ clicks: ArraySlice<Click>, then next: @escaping () -> Void) {
        guard !clicks.isEmpty else { return next() }
        var bytes = 0
        let batch = clicks.prefix(Limits.clicks).prefix { click in
            defer { bytes += click.tracking?.bytes ?? 0 }
            return bytes < Limits.trackingBytes
        }
        put(.erasure(.forgetClicks(Array(batch)))) { [self] in
            forget(clicks.dropFirst(batch.count), then: next)
        }
    }

    // MARK: Sessions

    /// Deletes the next expired sessions of a project.
    private func expire(_ pass: ExpirySchedule.Pass) {
        guard let time = node.retentionTime else { return look(after: Limits.look) }
        let start = EventLoop.clock()
        SessionLoan(from: node.borrowed).borrow(skipsLost: true) { [node] in
            let state = node.borrowed.state
            let expired = state.expiredSessions(in: pass.project, at: time, after: pass.after)
            return state.expiryCandidates(in: pass.project, after: pass.after)
                + state.unreadSessions(after: expired.sessions)
        } completion: { [weak self] isRead in
            guard let self, !node.isStopping else { return }
            guard isRead else { return fail("cannot read evicted sessions") }
            expire(pass, in: node.borrowed.state, at: time, since: start)
        }
    }

    private func expire(
        _ pass: ExpirySchedule.Pass, in state: RoutingState, at time: LogTime, since start: Int64
    ) {
        let held = state.sessionsToDetach(in: pass.project, at: time, after: pass.after)
        // The next look finds these sessions expired.
        guard held.isEmpty else { return detachProfiles(from: held[...]) }
        let (ids, next) = state.expiredSessions(in: pass.project, at: time, after: pass.after)
        let advance = { [self] (last: SessionID?) in
            expiry.advance(pass, to: last, now: node.loop.now)
            rest(since: start)
        }
        guard !ids.isEmpty else { return advance(next) }
        guard let collector = collector(for: pass.project) else {
            return put(.retention(.expireSessions(ids, at: time))) { advance(next) }
        }
        let (batch, others) = state.expiry(of: ids, in: pass.project, at: time)
        let last = others.isEmpty ? next : ids.dropLast(others.count).last
        let sessions = state.expiringSessions(batch)
        guard !sessions.isEmpty else { return advance(last) }
        read { reader throws(StorageError) in
            var incomplete: [SessionID] = []
            for session in sessions.map(\.session)
            where try reader.count(.history, major: session.id.rawValue) < session.historyCount {
                incomplete.append(session.id)
            }
            return (try collector.update(for: sessions, reader), incomplete)
        } then: { [self] (update: TotalsUpdate, incomplete: [SessionID]) in
            // An earlier command may have deleted a session during the read.
            if let id = incomplete.first(where: { node.state.isErased($0) != nil }),
                !node.repair.isImpossible
            {
                return repairHistory(of: id)
            }
            guard update.bytes <= Limits.totalsBytes else {
                // Deleting matters more than the totals. Reports mark the period as incomplete.
                return put(.retention(.expireSessions(batch.sessions, at: time))) { advance(last) }
            }
            fold(.foldSessions(batch, update)) { advance(last) }
        }
    }

    private func detachProfiles(from sessions: ArraySlice<SessionID>) {
        guard let id = sessions.first else { return look(after: .nanoseconds(Limits.minRest)) }
        put(.profile(.detach(id))) { [self] in detachProfiles(from: sessions.dropFirst()) }
    }

    /// Deletes as much of the histories of deleted sessions as one entry may, each from its end.
    private func purge(_ tombstones: [(session: SessionID, items: Int64)]) {
        let start = EventLoop.clock()
        read { reader throws(StorageError) in
            var purges: [HistoryPurge] = []
            var keys: [ClickKey] = []
            var incomplete: SessionID?
            var (room, bytes) = (Int64(RetentionLimits.items), 0)
            for (session, count) in tombstones {
                var from = count
                while from > 0, room > 0, bytes < Limits.purgeBytes {
                    let page = (from - min(from, room, Int64(Limits.items)))...(from - 1)
                    let rows = try reader.rows(
                        .history, major: session.rawValue, minorIn: page, limit: page.count)
                    if rows.count < page.count { incomplete = session }
                    // An item that cannot be decoded is deleted all the same.
                    let items = rows.compactMap { try? HistoryItem(value: $0.value) }
                    from = page.lowerBound
                    room -= Int64(page.count)
                    bytes += rows.reduce(0) { $0 + $1.value.count }
                    purges.append(HistoryPurge(session, from: from, items: items))
                    for case .inbound(let message) in items.map(\.what) {
                        if let touch = message.touch, touch.via == .own { keys.append(touch.key) }
                    }
                }
            }
            return (purges, try reader.clicks(keys).map(\.withoutVisitor), incomplete)
        } then: { [self] (purges: [HistoryPurge], clicks: [Click], incomplete: SessionID?) in
            if let incomplete, !node.repair.isImpossible {
                // An earlier command may have deleted the items during the read.
                guard node.state.tombstones.elementsEqual(tombstones, by: { $0 == $1 }) else {
                    return rest(since: start)
                }
                return repairHistory(of: incomplete)
            }
            // A session lists only its first clicks. The history is the only way to the others.
            let orphans = clicks.filter { node.state.session(startedBy: $0.key) == nil }
            expire(orphans) { [self] in
                put(.retention(.purgeHistories(purges))) { [self] in rest(since: start) }
            }
        }
    }

    private func rest(since start: Int64) {
        let rest = max(Limits.minRest, (EventLoop.clock() - start) * Limits.restParts)
        look(after: min(.nanoseconds(rest), Limits.retry))
    }

    // MARK: Totals

    /// Nil if the project keeps no totals.
    private func collector(for id: ProjectID) -> TotalsCollector? {
        guard node.state.keepsTotals(of: id) else { return nil }
        return TotalsCollector(id, revision: node.state.totalsRevision(of: id))
    }

    /// Like `put`, but starts over if the data has changed since it was added up.
    private func fold(_ command: TotalsCommand, then next: @escaping () -> Void) {
        node.submit(.totals(command)) { [weak self] answer in
            guard let self, !node.isStopping else { return }
            guard case .applied(_, .done(let count)) = answer else { return fail("\(answer)") }
            if count > 0 { next() } else { look(after: Limits.look) }
        }
    }

    private func dropTotals(of project: ProjectID) {
        let start = EventLoop.clock()
        read { reader throws(StorageError) in
            try reader.rows(.keptTotals, major: project.rawValue, limit: Limits.droppedRows)
                .map(\.minor)
        } then: { [self] rows in
            let isLast = rows.count < Limits.droppedRows
            put(.totals(.dropTotals(project, rows, isLast: isLast))) { [self] in
                rest(since: start)
            }
        }
    }

    // MARK: Clicks

    /// Like `forget`, but keeps totals of the deleted clicks, one project at a time.
    private func expire(_ clicks: [Click], then next: @escaping () -> Void) {
        let state = node.state
        let projects = clicks.map { click in
            state.session(startedBy: click.key) == nil
                ? state.link(click.link)?.settings.project : nil
        }
        guard let project = projects.compactMap({ $0 }).first(where: state.keepsTotals),
            let collector = collector(for: project)
        else { return forget(clicks[...], then: next) }
        let places = Set(clicks.indices.filter { projects[$0] == project }.prefix(Limits.clicks))
        let keys = places.map { clicks[$0].key }
        let others = clicks.indices.filter { !places.contains($0) }.map { clicks[$0] }
        read { reader throws(StorageError) in
            try collector.update(for: keys, reader)
        } then: { [self] (found: [Click], update: TotalsUpdate) in
            guard !found.isEmpty else { return expire(others, then: next) }
            fold(.foldClicks(found, update)) { [self] in expire(others, then: next) }
        }
    }

    /// Looks through all clicks for those that are too old, some rows at a time.
    private func sweep(after: (major: Int64, minor: Int64)?) {
        guard let now = node.retentionTime else { return look(after: Limits.look) }
        let since = node.state.projects.compactMap { $0.settings.clicksKeptSince(at: now) }.max()
        guard let since else { return swept() }
        read { reader throws(StorageError) in
            let rows = try reader.scan(.click, after: after, limit: Limits.rows)
            let old = rows.compactMap { try? Click(value: $0.value) }.filter { $0.at < since }
            let next = rows.count < Limits.rows ? nil : rows.last.map { ($0.major, $0.minor) }
            return (old, next)
        } then: { [self] (old: [Click], next: (Int64, Int64)?) in
            let due = old.filter { click in
                guard let kept = node.state.clicksKeptSince(on: click.link, at: now),
                    click.at < kept
                else { return false }
                // What led to a session and says nothing of its visitor stays.
                let stays = node.state.session(startedBy: click.key) != nil
                return !(stays && click == node.state.remainder(of: click, at: now))
            }
            expire(due.map { node.state.remainder(of: $0, at: now) }) { [self] in
                guard let next else { return swept() }
                sweep(after: (major: next.0, minor: next.1))
            }
        }
    }

    private func swept() {
        sweepAt = node.loop.now + sweepEvery
        look(after: Limits.look)
    }
}
