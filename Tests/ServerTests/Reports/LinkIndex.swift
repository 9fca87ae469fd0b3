import Foundation
import Raft
import Wire

@testable import Routing
@testable import RoutingModel
@testable import Storage

/// A state.db with the rows that a test writes, and the reports.db that follows it.
final class LinkIndex {
    let store: ReportStore
    private let shelf: Shelf
    private let changes = ChangedRows(after: 0, limit: 100_000)
    private var index: UInt64 = 0

    private var path: String { shelf.path + "/reports.db" }

    init() throws {
        shelf = try Shelf()
        store = ReportStore(path: shelf.path + "/reports.db", identity: Shelf.identity)
    }

    deinit { store.close() }

    func write(_ rows: [RowChange]) throws {
        try shelf.put(rows)
        index += 1
        changes.note([PackedRows(rows)], through: index)
    }

    /// Runs the indexer until it has read everything.
    func catchUp(rows: Int = 5000) throws {
        while try store.step(changes, shelf.reader, rows: rows) != index {}
    }

    /// Runs one transaction of the indexer and closes the file, as a crash would.
    func interrupt() throws {
        _ = try store.step(changes, shelf.reader, rows: 7)
        store.close()
    }

    func deleteFile() {
        store.close()
        for suffix in ["", "-wal", "-shm"] { unlink(path + suffix) }
    }

    /// The number of rows in all tables about clicks and sessions.
    func storedRows() throws -> Int64 {
        let counts = ["counters", "clicks", "visits", "claims"].map {
            "(SELECT count(*) FROM link_\($0))"
        }
        return try store.read(LinkTables.self) { (tables) throws(StorageError) in
            try tables.sql.one("SELECT " + counts.joined(separator: " + "), []) { $0.integer(0) }
        } ?? -1
    }

    static func row(_ key: ClickKey, _ click: Click?) -> RowChange {
        RowChange(
            table: .click, major: Int64(bitPattern: key.epoch),
            minor: Int64(bitPattern: key.sequence), value: click?.encodedAsRow())
    }

    static func row(_ id: LinkID, in project: ProjectID) -> RowChange {
        let link = Link(
            id: id, createdAt: LogTime(milliseconds: 0),
            settings: LinkSettings(code: "code", name: "name", project: project))
        return RowChange(table: .link, major: id.rawValue, value: link.encoded(at: .second))
    }
}
