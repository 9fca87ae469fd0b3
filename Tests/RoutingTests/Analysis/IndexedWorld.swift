import Foundation
import Raft
import Routing
import Testing

@testable import Storage

/// A world's rows in a real state.db, with the reports.db that is built from it.
final class IndexedWorld {
    private static let identity = StoreIdentity(cluster: "reports", node: NodeID(1))

    private let directory = NSTemporaryDirectory() + "report-tests-" + UUID().uuidString
    private(set) var store: ReportStore
    private var state: StateStore
    private var reader: StateReader
    private var changes: ChangedRows
    private let changeLimit: Int
    private var written: [RowKey: [UInt8]] = [:]
    private var index: UInt64 = 0

    var path: String { directory + "/reports.db" }

    init(changeLimit: Int = 1000) throws {
        try FileManager.default.createDirectory(
            atPath: directory, withIntermediateDirectories: true)
        self.changeLimit = changeLimit
        state = try StateStore.open(path: directory + "/state.db", identity: Self.identity)
        reader = try state.reader()
        store = ReportStore(path: directory + "/reports.db", identity: Self.identity)
        changes = ChangedRows(after: 0, limit: changeLimit)
    }

    deinit {
        store.close()
        reader.close()
        state.close()
        try? FileManager.default.removeItem(atPath: directory)
    }

    /// Makes state.db hold the world's rows.
    func write(_ world: World) throws {
        let rows = Set(written.keys).union(world.rows.keys).compactMap { key in
            written[key] == world.rows[key]
                ? nil
                : RowChange(
                    table: RowTable(rawValue: key.table)!, major: key.major, minor: key.minor,
                    value: world.rows[key])
        }
        (written, index) = (world.rows, UInt64(world.index))
        try state.write(rows, applied: AppliedMark(index: LogIndex(index), term: Term(1)))
        changes.note([PackedRows(rows)], through: index)
    }

    /// Deletes a project's expired sessions as the leader does; returns their number.
    @discardableResult
    func fold(_ world: inout World, in project: ProjectID) throws -> Int64 {
        try write(world)
        let ids = world.state.expiredSessions(in: project, at: world.time).sessions
        let expiry = world.state.expiry(of: ids, in: project, at: world.time).expiry
        let collector = TotalsCollector(project, revision: world.state.totalsRevision(of: project))
        let update = try collector.update(for: world.state.expiringSessions(expiry), reader)
        let count = world.done(.totals(.foldSessions(expiry, update)))
        try write(world)
        return count
    }

    func step() throws { _ = try store.step(changes, reader, rows: 7) }

    /// Completes a round that began before `meanwhile` wrote, and so reads the newer rows.
    func overtakeRound(_ meanwhile: () throws -> Void) throws {
        let earlier = changes
        changes = ChangedRows(after: index, limit: changeLimit)
        try meanwhile()
        while try store.step(earlier, reader, rows: 50) == nil {}
    }

    func catchUp() throws {
        // The first round may have begun before the last write.
        for _ in 1...2 { while try store.step(changes, reader, rows: 50) == nil {} }
        #expect(store.includes(index, withTotals: true))
    }

    /// Loses the changes that were not indexed, as a crash does.
    func restart() {
        store.close()
        changes = ChangedRows(after: index, limit: changeLimit)
    }

    /// Stops in order and starts again. `meanwhile` writes rows that the indexer never hears of.
    func stopAndStart(meanwhile: () throws -> Void = {}) throws {
        store.close(saving: changes, reader)
        try meanwhile()
        changes = ChangedRows(after: index, limit: changeLimit)
    }

    /// The number of steps until a round is complete, if no step runs out of time.
    func stepsOfRound() throws -> Int {
        var steps = 1
        while try store.step(changes, reader, rows: 1_000, nanoseconds: .max) == nil { steps += 1 }
        return steps
    }

    /// Replaces state.db with another file, as a snapshot does.
    func install(_ world: World) throws {
        reader.close()
        state.close()
        let name = directory + "/state-\(UUID().uuidString).db"
        state = try StateStore.open(path: name, identity: Self.identity)
        reader = try state.reader()
        written = [:]
        try write(world)
        restart()
    }

    /// Expects the totals, and a series over the same range, to equal a full scan.
    func compare(
        _ world: World, _ project: ProjectID, in span: Range<Int64>, isExact: Bool
    ) throws {
        let members = world.state.project(project)!.members.map(\.agent)
        var since: [AgentID: LogTime] = [:]
        for agent in world.state.agents { since[agent.id] = agent.onlineSince }
        var query = StatisticsQuery(
            of: project, in: span, at: world.time, members: members, onlineSince: since)
        query.exactRows = isExact ? 1_000_000 : -1
        let (found, scan) = (try query.totals(in: store), world.scan(project, in: span))
        #expect(found.isExact == isExact)
        #expect(Row(found.all, found.all.opened) == Row(scan.all, isExact), "\(span)")
        #expect(
            found.agents.mapValues { Row($0, $0.assigned) }
                == scan.agents.mapValues { Row($0, isExact) }, "\(span)")
        #expect(found.before == scan.before, "\(span)")
        let listed = Set(members).union(scan.agents.keys)
        #expect(Set(found.online.keys) == listed)
        for agent in listed { #expect(found.online[agent] == world.online(agent, in: span)) }

        let middle = span.lowerBound + Int64(span.count) / 3
        let periods = [span.lowerBound..<middle, middle..<span.upperBound]
        let agent = listed.min()
        let whole = try query.series(periods, of: nil, in: store).periods
        let own = try query.series(periods, of: agent, in: store).periods
        for (number, period) in periods.enumerated() {
            let (scan, figures) = (world.scan(project, in: period), whole[number].figures)
            #expect(Row(figures, figures.opened) == Row(scan.all, isExact), "\(period)")
            #expect(figures.assigned == scan.agents.values.map(\.sessions).reduce(0, +))
            let seconds = { (agent: AgentID) in
                members.contains(agent) || scan.agents[agent] != nil
                    ? world.online(agent, in: period) / 1000 : 0
            }
            #expect(whole[number].onlineSeconds == listed.map(seconds).reduce(0, +))
            guard let agent else { continue }
            let mine = own[number].figures
            #expect(Row(mine, mine.assigned) == Row(scan.agents[agent] ?? .init(), isExact))
            #expect(own[number].onlineSeconds == seconds(agent))
        }
    }

    /// The figures of the index or of the scan, in one form.
    private struct Row: Equatable {
        var counts: [Int]
        var owned: Int64
        var times: [Numbers.Times]

        init(_ found: Numbers.Figures, _ sessions: Int) {
            counts = [
                sessions, found.completed, found.rate.inTime, found.rate.judged, found.offline,
                found.handedOn, found.received, found.bounces, found.targets.inTime,
                found.targets.judged, found.missed,
            ]
            owned = found.ownedMilliseconds
            times = [found.assignment, found.firstReply, found.resolution]
        }

        init(_ scan: ScannedNumbers.Figures, _ isExact: Bool) {
            counts = [
                scan.sessions, scan.completed, scan.rate.inTime, scan.rate.judged, scan.offline,
                scan.handedOn, scan.received, scan.bounces, scan.targets.inTime,
                scan.targets.judged, scan.missed,
            ]
            owned = scan.ownedMilliseconds
            func shown(_ value: Int64) -> Int64 {
                isExact ? value : Durations.middle(of: Durations.bin(of: value))
            }
            times = [scan.assignment, scan.firstReply, scan.resolution].map { times in
                var times = times
                times.sort()
                return Numbers.Times(
                    count: times.count, median: times.rank(50).map(shown),
                    p90: times.rank(90).map(shown))
            }
        }
    }
}

extension World {
    /// Reads the history of every session that has a row.
    func scan(_ project: ProjectID, in span: Range<Int64>) -> ScannedNumbers {
        var numbers = ScannedNumbers(of: project, in: span.times, at: time)
        for id in state.sessions(in: project, limit: .max).reversed() {
            let key = RowKey(table: RowTable.session.rawValue, major: id.rawValue, minor: 0)
            guard rows[key] != nil, numbers.concerns(state.session(id)!) else { continue }
            var walk = NumbersWalk(history(id))
            for item in history(id) { walk.take(item, into: &numbers) }
            walk.finish(into: &numbers)
        }
        return numbers
    }

    fileprivate func online(_ agent: AgentID, in span: Range<Int64>) -> Int64 {
        var spans = state.agent(agent)!.onlineSince.map { [OnlineSpan(from: $0, to: time)] } ?? []
        for (key, value) in rows
        where key.table == RowTable.onlineSpan.rawValue && key.major == agent.rawValue {
            spans.append(try! OnlineSpan(from: key.minor, value: value))
        }
        return spans.map { $0.milliseconds(in: span.times) }.reduce(0, +)
    }
}

extension Range<Int64> {
    fileprivate var times: Range<LogTime> {
        LogTime(milliseconds: lowerBound)..<LogTime(milliseconds: upperBound)
    }
}
