import Wire

/// New values for rows of a project's `KeptTotals`. The rows and the histories are only on disk, so
/// the leader adds them up, and `revision` proves that it read the current rows.
public struct TotalsUpdate: Hashable, Sendable {
    /// A row to write or delete.
    public struct Row: Hashable, Sendable {
        let minor: Int64
        /// Encoded `KeptTotals`; empty to delete the row.
        let body: [UInt8]

        /// Writes the totals under a key of their quarter, or deletes the row if they are nil.
        public init(_ minor: Int64, _ totals: KeptTotals?) {
            self.minor = minor
            body = totals?.encoded() ?? []
        }
    }

    let project: ProjectID
    let revision: Int64
    let rows: [Row]

    /// `revision` is the project's `totalsRevision` from before the rows were read.
    public init(_ project: ProjectID, revision: Int64, rows: [Row]) {
        self.project = project
        self.revision = revision
        self.rows = rows
    }

    /// An upper bound of the encoded size of the rows.
    public var bytes: Int { rows.reduce(0) { $0 + $1.body.count + 16 } }
}

/// The commands with which retention deletes data and keeps its totals. Each does all of its work
/// or none, so that nothing is counted twice or not at all.
public enum TotalsCommand: Hashable, Sendable {
    /// Deletes expired sessions, and the clicks that only they lead to.
    case foldSessions(SessionExpiry, TotalsUpdate)
    /// Deletes clicks that have expired or lost their session. They carry no visitor's data.
    case foldClicks([Click], TotalsUpdate)
    /// Deletes rows of a deleted project's totals, by their minor keys.
    case dropTotals(ProjectID, [Int64], isLast: Bool)
}

extension Command {
    /// A command with which retention deletes data and keeps its totals.
    public static func totals(_ command: TotalsCommand) -> Command { Command(command) }
}

extension TotalsCommand: CommandFamily {
    var traits: CommandTraits {
        switch self {
        case .foldSessions, .foldClicks, .dropTotals: CommandTraits(.fourth, isIdempotent: true)
        }
    }

    var forJournal: Command {
        switch self {
        case .foldSessions(let expiry, _):
            .retention(.expireSessions(expiry.sessions, at: expiry.time))
        case .foldClicks, .dropTotals: .advance
        }
    }

    var customerTraces: [CustomerTrace] {
        switch self {
        case .foldClicks(let clicks, _): clicks.map { .forgottenClick($0.link, at: $0.at) }
        case .foldSessions, .dropTotals: []
        }
    }

    func evictedSessions(in state: RoutingState) -> [SessionID] {
        guard case .foldSessions(let expiry, _) = self else { return [] }
        return expiry.sessions.filter(state.isEvicted)
    }

    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self { self }

    func apply(to state: inout RoutingState) -> Outcome {
        switch self {
        case .foldSessions(let expiry, let update): state.fold(expiry, into: update)
        case .foldClicks(let clicks, let update): state.fold(clicks, into: update)
        case .dropTotals(let project, let rows, let isLast):
            state.dropTotals(of: project, rows, isLast: isLast)
        }
    }

    enum Tag: UInt8, CaseIterable {
        case foldSessions = 181
        case foldClicks = 182
        case dropTotals = 183
    }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .foldSessions(let expiry, let update):
            put(.foldSessions, expiry, update, into: &writer)
        case .foldClicks(let clicks, let update): put(.foldClicks, clicks, update, into: &writer)
        case .dropTotals(let project, let rows, let isLast):
            put(.dropTotals, project, rows, isLast, into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        switch tag {
        case .foldSessions: self = .foldSessions(try r.take(), try r.take())
        case .foldClicks: self = .foldClicks(try r.take(), try r.take())
        case .dropTotals: self = .dropTotals(try r.take(), try r.take(), isLast: try r.take())
        }
    }
}

extension TotalsUpdate: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(project)
        writer.put(revision)
        writer.put(rows)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(try reader.take(), revision: try reader.take(), rows: try reader.take())
    }
}

extension TotalsUpdate.Row: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(minor)
        writer.blob(body)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        minor = try reader.take()
        body = try reader.blob()
    }
}
