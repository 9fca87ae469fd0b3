import Raft
import Routing
import Wire

/// The command of an entry; nil if it has none, or one that this release can't decode.
package func command(of entry: Entry) -> Command? {
    guard entry.kind == .command else { return nil }
    var reader = ByteReader(entry.payload)
    guard (try? EntryPayload(from: &reader)) != nil else { return nil }
    return try? Command.decode(&reader)
}

/// The owners of the customer data in a log entry. An entry that cannot be decoded may hold any.
package func customerTraces(of entry: Entry) -> [CustomerTrace] {
    entry.kind == .command ? command(of: entry)?.customerTraces ?? [.unknown] : []
}
