import Raft
import Routing
import Wire

/// What a console displays, from its `watch` message. A console that has sent none gets everything
/// but the sessions of bots.
struct ConsoleWatch {
    /// Bounds for one console.
    enum Limits {
        /// The sessions that a `watch` message can name.
        static let sessions = 200
        /// The sessions whose changes are withheld at a time. Changes of further ones are sent.
        static let withheld = 2_000
    }

    /// The sessions whose history items are sent.
    var sessions: Set<SessionID>
    /// Whether every change of a colleague's session is sent.
    var showsAll: Bool
    /// Items of newly named sessions are replayed from this index, if it is set.
    var after: LogIndex?
    /// Whether the sessions of bots are sent, besides those in `sessions`.
    var showsBot = false

    /// Whether the console displays a session's messages or its preview.
    func displays(_ id: SessionID) -> Bool { showsAll || sessions.contains(id) }
}

extension ConsoleWatch {
    /// The error for a message that `init(message:)` rejects.
    static let usage = Text(
        "watch needs sessions (up to \(Limits.sessions) IDs as strings) and all (a boolean); "
            + "after is an index as a string, and bot is a boolean")

    /// Parses a `watch` message; nil if it is invalid.
    init?(message: JSONValue) {
        guard let named = message["sessions"]?.elements, named.count <= Limits.sessions,
            let showsAll = message["all"]?.bool
        else { return nil }
        let ids = named.compactMap { $0.string.flatMap { Int64($0) } }
        let after = message["after"]?.string.flatMap { UInt64($0) }
        guard ids.count == named.count, after != nil || message["after"] == nil else { return nil }
        let showsBot = message["bot"]?.bool
        guard showsBot != nil || message["bot"] == nil else { return nil }
        self.init(
            sessions: Set(ids.map { SessionID($0) }), showsAll: showsAll,
            after: after.map { LogIndex($0) }, showsBot: showsBot ?? false)
    }
}

/// Decides which changes a console gets, and remembers the sessions that it has not been sent.
struct ConsoleFilter {
    /// The watch in force.
    private(set) var watch: ConsoleWatch?
    /// The watch that takes effect before the next batch.
    private(set) var requested: ConsoleWatch?
    /// The sessions whose latest change was not sent, with the index of that change.
    private var withheld: [SessionID: LogIndex] = [:]

    /// The sessions in the console's latest `watch` message.
    var namedSessions: Set<SessionID> { (requested ?? watch)?.sessions ?? [] }

    /// Replaces the watch before the next batch.
    mutating func request(_ next: ConsoleWatch) {
        let after = [requested?.after, next.after].compactMap { $0 }.min()
        requested = next
        requested?.after = after
    }

    /// Call when the console reloads. The watch is confirmed again, because its confirmation may
    /// have been discarded with the batch.
    mutating func reset() {
        withheld = [:]
        requested = requested ?? watch
        requested?.after = nil
    }

    /// Puts the requested watch in force. Returns the withheld sessions that it displays, and the
    /// sessions whose items were not sent until now.
    mutating func advance() -> (due: [SessionID: LogIndex], named: Set<SessionID>) {
        guard let next = requested.take() else { return ([:], []) }
        let named = watch.map { next.sessions.subtracting($0.sessions) } ?? []
        watch = next
        var due: [SessionID: LogIndex] = [:]
        if next.showsAll { swap(&due, &withheld) }
        for id in named where due[id] == nil { due[id] = withheld.removeValue(forKey: id) }
        return (due, named)
    }

    /// Whether the console has asked for a session that is the bot's.
    func sendsBotSession(_ id: SessionID) -> Bool {
        watch.map { $0.showsBot || $0.sessions.contains(id) } ?? false
    }

    /// Whether the console gets a session's history items.
    func sendsItems(of id: SessionID) -> Bool { watch?.sessions.contains(id) ?? true }

    /// Whether the console gets a session's change now. Otherwise it gets the session later, when
    /// it displays it.
    mutating func admits(_ id: SessionID, _ change: PushBatch.SessionChange) -> Bool {
        guard change.isProgress, watch?.displays(id) == false,
            withheld.count < ConsoleWatch.Limits.withheld
        else {
            if !withheld.isEmpty { withheld[id] = nil }
            return true
        }
        withheld[id] = change.changedAt
        return false
    }
}
