import Raft
import Routing
import Wire

/// Reads a routing journal back: the base's rows, then its entries in order, without those that
/// repeat a request that was done before.
public struct JournalTape: Sendable {
    private var state = ReplicatedState()
    private var time: LogTime
    /// The highest level to which an entry since the base has raised the cluster.
    private var raisedLevel = FeatureLevel.first
    /// The routing state of the base; whole once `finishLoading` is done.
    public var base: RoutingState { state.routing }

    /// A tape from a base at this log time on.
    public init(at time: LogTime) { self.time = time }

    /// What a journal keeps of an entry: its log time and a payload in which the command is in the
    /// form of `Command.forJournal`; nil: nothing, for it is no command.
    public static func kept(of entry: Entry) throws(WireError) -> (time: LogTime, payload: [UInt8])?
    {
        guard entry.kind == .command else { return nil }
        var reader = ByteReader(entry.payload)
        let header = try EntryPayload(from: &reader)
        var writer = ByteWriter(capacity: 64)
        header.encode(into: &writer)
        header.key?.encode(into: &writer)
        if let message = PlainMessage(reader) {
            message.encodeForJournal(into: &writer)
        } else {
            let command = try Command.decode(&reader)
            try reader.expectEnd()
            command.forJournal.encode(into: &writer)
        }
        return (header.time, writer.bytes)
    }

    /// The offset of the command in a payload that `kept` returned.
    public static func commandOffset(in payload: [UInt8]) throws(WireError) -> Int? {
        var reader = ByteReader(payload)
        _ = try EntryPayload(from: &reader)
        return reader.offset
    }

    /// Takes one row of the base; those of one table ascending.
    public mutating func load(
        table: RowTable, major: Int64, minor: Int64, value: [UInt8]
    ) throws(WireError) {
        try state.load(table: table, major: major, minor: minor, value: value)
    }

    /// Builds what rows only imply; call once after the last `load`.
    public mutating func finishLoading() throws(WireError) {
        try state.finishLoading()
    }

    /// The next entry; nil if it repeats what was done before.
    public mutating func next(
        _ index: Int64, _ payload: [UInt8]
    ) throws(WireError) -> JournalEntry? {
        var reader = ByteReader(payload)
        let header = try EntryPayload(from: &reader)
        let command = try Command.decode(&reader)
        try reader.expectEnd()
        time = max(time, header.time)
        let owner = max(base.level, raisedLevel).has(.idempotencyShares) ? command.actor : nil
        guard isNew(header, by: owner, at: LogIndex(UInt64(clamping: index))) else { return nil }
        if case .raiseLevel(let level) = command { raisedLevel = max(raisedLevel, level) }
        return JournalEntry(index: index, time: time, command: command)
    }

    /// Whether a request was not done before, by the tables that told it when it was applied. Which
    /// answer it got does not matter here.
    private mutating func isNew(
        _ header: EntryPayload, by owner: AgentID?, at index: LogIndex
    ) -> Bool {
        guard header.flags & EntryPayload.keepsAnswer != 0 else { return true }
        var rows: [RowChange] = []
        let verdict = state.answers.admit(
            client: header.client, sequence: header.sequence,
            settledBelow: header.settledBelow, time: time, rows: &rows)
        guard verdict == .new else { return false }
        let isKnown = header.key.map { state.keyedAnswers.verdict($0) != .new } ?? false
        if let key = header.key, !isKnown {
            state.keyedAnswers.record(
                key, .duplicate, at: index, time: time, owner: owner, rows: &rows)
        }
        state.answers.record(
            client: header.client, sequence: header.sequence, .duplicate, rows: &rows)
        return !isKnown
    }
}
