import Raft
import Routing
import Wire

extension ReplicatedState {
    /// Applies a log entry of any kind while no node runs, and returns the changed rows.
    package mutating func applyOffline(
        _ entry: Entry, _ meta: inout Replica.Mark.Meta
    ) throws(WireError) -> [RowChange] {
        if entry.kind == .configuration {
            guard let configuration = Configuration(encoded: entry.payload) else {
                throw WireError(.badValue("invalid membership configuration"), offset: 0)
            }
            meta.members = .init(index: entry.index, configuration: configuration)
        }
        guard entry.kind == .command else { return [] }
        var reader = ByteReader(entry.payload)
        _ = try EntryPayload(from: &reader)
        guard try Command.decode(&reader).isKnown(at: .newest) else {
            throw WireError(.badValue("unknown feature level"), offset: 0)
        }
        var applied = Applied()
        _ = try replay(entry, time: &meta.time, into: &applied)
        return applied.rows
    }
}
