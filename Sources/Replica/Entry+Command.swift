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

/// The entry for a command that an offline tool appends to a log.
package func entry(of command: Command, at index: LogIndex, term: Term, time: LogTime) -> Entry {
    var writer = ByteWriter()
    EntryPayload(time: time).encode(into: &writer)
    command.encode(into: &writer)
    return Entry(index: index, term: term, kind: .command, payload: writer.bytes)
}
