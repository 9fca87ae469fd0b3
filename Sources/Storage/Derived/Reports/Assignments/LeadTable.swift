import Routing
import Wire

/// An agent's new leads in a period, beside their fair share.
package struct LeadCount: Sendable {
    package var leads = 0
    package var fairShare = 0.0

    /// The counts of a project's agents. Each read takes a limited number of leads, so that the
    /// indexer is not held up.
    package static func all(of project: ProjectID, in span: Range<Int64>, _ store: ReportStore)
        throws(StorageError) -> [AgentID: LeadCount]
    {
        var counts: [AgentID: LeadCount] = [:]
        var next: AssignmentRecord.Position? = .init(at: span.lowerBound, session: .min, ordinal: 0)
        while let start = next {
            next = try store.read(AssignmentTable.self) { (table) throws(StorageError) in
                try table.leads.add(of: project, after: start, until: span.upperBound, to: &counts)
            }
        }
        return counts
    }
}

/// The assignments that counted as leads. `shares` lists the agents who earned a share, each as the
/// distance from the one before and a weight. A row for each would multiply the writes by the team.
struct LeadTable {
    static let schema = [
        "CREATE TABLE leads(project INTEGER, at INTEGER, session INTEGER, ordinal INTEGER,"
            + " agent INTEGER, shares TEXT, PRIMARY KEY(project, at, session, ordinal))"
            + " WITHOUT ROWID"
    ]
    private static let leadsPerRead: Int64 = 1000

    let sql: StatementCache

    func insert(_ record: AssignmentRecord, _ decision: Decision) throws(StorageError) {
        var (writer, previous) = (ByteWriter(), Int64(0))
        for (candidate, weight) in zip(decision.candidates, decision.share?.weights ?? [])
        where weight > 0 {
            writer.zigzag(candidate.agent.rawValue - previous)
            writer.varint(UInt64(weight))
            previous = candidate.agent.rawValue
        }
        try sql.run(
            "INSERT OR REPLACE INTO leads VALUES(?, ?, ?, ?, ?, ?)",
            Self.key(of: record) + [record.agent.rawValue], [Text(writer.bytes)])
    }

    func remove(_ record: AssignmentRecord) throws(StorageError) {
        try sql.run(
            "DELETE FROM leads WHERE project = ? AND at = ? AND session = ? AND ordinal = ?",
            Self.key(of: record))
    }

    /// Counts the next leads. Returns the position of the last if more may follow.
    fileprivate func add(
        of project: ProjectID, after start: AssignmentRecord.Position, until end: Int64,
        to counts: inout [AgentID: LeadCount]
    ) throws(StorageError) -> AssignmentRecord.Position? {
        var (last, read) = (start, Int64(0))
        try sql.run(
            "SELECT at, session, ordinal, agent, shares FROM leads WHERE project = ? AND at < ?"
                + " AND (at, session, ordinal) > (?, ?, ?) ORDER BY at, session, ordinal LIMIT ?",
            [project.rawValue, end, start.at, start.session, start.ordinal, Self.leadsPerRead]
        ) { row in
            last = .init(at: row.integer(0), session: row.integer(1), ordinal: row.integer(2))
            read += 1
            counts[AgentID(row.integer(3)), default: LeadCount()].leads += 1
            let shares = Self.shares(in: row.bytes(4))
            let total = shares.reduce(0) { $0 + $1.weight }
            for (agent, weight) in shares {
                counts[agent, default: LeadCount()].fairShare += weight / total
            }
        }
        return read < Self.leadsPerRead ? nil : last
    }

    private static func shares(in bytes: [UInt8]) -> [(agent: AgentID, weight: Double)] {
        var (reader, agent) = (ByteReader(bytes), Int64(0))
        var shares: [(agent: AgentID, weight: Double)] = []
        // Reading fails only at the end, because `insert` wrote the bytes.
        while let distance = try? reader.zigzag(), let weight = try? reader.varint() {
            agent += distance
            shares.append((AgentID(agent), Double(weight)))
        }
        return shares
    }

    private static func key(of record: AssignmentRecord) -> [Int64] {
        let position = record.position
        return [record.project.rawValue, position.at, position.session, position.ordinal]
    }
}
