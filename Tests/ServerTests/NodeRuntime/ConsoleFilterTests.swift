import Raft
import Routing
import Testing

@testable import NodeRuntime

@Suite struct ConsoleFilterTests {
    /// One console that reads one stream.
    private struct Reader {
        let stream = ChangeStream()
        var filter = ConsoleFilter()
        var cursor = LogIndex.zero

        func add(_ change: ChangeStream.Change) {
            stream.append(change, at: LogIndex(stream.newest.rawValue + 1))
        }

        func addItem(_ ordinal: Int64, to id: Int64) {
            add(.item(.init(session: SessionID(id), ordinal: ordinal), row: [], note: nil))
        }

        mutating func watch(_ ids: [Int64], all: Bool = false, after: UInt64? = nil) {
            filter.request(
                ConsoleWatch(
                    sessions: Set(ids.map { SessionID($0) }), showsAll: all,
                    after: after.map { LogIndex($0) }))
        }

        mutating func read() -> [String] {
            var updates: [PushBatch.Update] = []
            if let watch = filter.requested {
                let batch = PushBatch(
                    applying: watch, to: &filter, from: [stream], at: cursor, openedAt: .zero)
                updates += batch.updates
            }
            while cursor < stream.newest {
                let batch = PushBatch(
                    from: [stream], after: cursor, openedAt: .zero, filter: &filter)
                updates += batch.updates
                cursor = batch.index
            }
            return updates.map {
                switch $0 {
                case .session(let id, _): "session \(id)"
                case .item(let key, _): "item \(key.session).\(key.ordinal)"
                case .erased(let id): "erased \(id)"
                case .watching(let all): "all \(all)"
                case .agent, .project: "other"
                }
            }
        }
    }

    @Test func `a withheld session is sent once when the console displays it`() {
        var reader = Reader()
        reader.watch([])
        for id in [1, 2, 3, 1] as [Int64] { reader.add(.progress(SessionID(id))) }
        #expect(reader.read() == ["all false"])
        reader.add(.session(SessionID(3)))
        #expect(reader.read() == ["session 3"])
        reader.watch([2])
        #expect(reader.read() == ["session 2", "all false"])
        reader.watch([2], all: true)
        #expect(reader.read() == ["session 1", "all true"])
    }

    @Test func `watches that follow each other replay from the earlier index`() {
        var reader = Reader()
        reader.watch([3])
        for ordinal in Int64(0)..<2 {
            for id in Int64(1)...3 { reader.addItem(ordinal, to: id) }
        }
        #expect(reader.read() == ["all false", "item 3.0", "item 3.1"])
        reader.watch([3, 1], after: 3)
        reader.watch([3, 1, 2], after: 6)
        reader.addItem(2, to: 1)
        #expect(reader.read() == ["item 1.1", "item 2.1", "all false", "item 1.2"])
    }

    @Test func `beyond the limit of withheld sessions, changes are sent`() {
        var reader = Reader()
        let limit = Int64(ConsoleWatch.Limits.withheld)
        reader.watch([])
        for id in 0...limit { reader.add(.progress(SessionID(id))) }
        #expect(reader.read() == ["all false", "session \(limit)"])
        reader.filter.reset()
        reader.add(.progress(SessionID(limit)))
        #expect(reader.read() == ["all false"])
    }
}
