import Foundation
import Raft
import Routing
import Storage
import Wire

/// A state.db with rows that a test puts there; it goes away with the value.
final class Shelf {
    static let identity = StoreIdentity(cluster: "shelf", node: NodeID(1))
    let path: String
    let reader: StateReader
    private let state: StateStore
    private var index = LogIndex.zero

    init() throws {
        path = NSTemporaryDirectory() + "shelf-" + UUID().uuidString
        try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true)
        state = try StateStore.open(path: path + "/state.db", identity: Shelf.identity)
        reader = try state.reader()
    }

    deinit {
        reader.close()
        state.close()
        try? FileManager.default.removeItem(atPath: path)
    }

    func put(_ rows: [RowChange]) throws {
        index = index.next
        try state.write(rows, applied: AppliedMark(index: index, term: Term(1)))
    }
}
