import Routing
import Wire

/// The table `tracker_clicks` in reports.db, which finds clicks by a digest of a tracker's click
/// ID. A row lasts only as long as its click has the ID.
struct TrackerClicks: ReportAggregate {
    static let version = 1
    static let schema = [
        "CREATE TABLE tracker_clicks(epoch INTEGER, sequence INTEGER, digest INTEGER,"
            + " PRIMARY KEY(epoch, sequence)) WITHOUT ROWID",
        "CREATE INDEX tracker_clicks_by_digest ON tracker_clicks(digest)",
    ]
    /// The limit of clicks that are read for one ID.
    private static let maxClicks: Int64 = 1_000

    private let sql: StatementCache

    init(_ database: Database) { sql = StatementCache(database) }

    func take(_ change: ReportChange, _ source: inout ReportSource) throws(StorageError) {
        guard case .click(let name, let click, _) = change else { return }
        var key: [Int64] { [Int64(bitPattern: name.epoch), Int64(bitPattern: name.sequence)] }
        if !source.isNew {
            try sql.run("DELETE FROM tracker_clicks WHERE epoch = ? AND sequence = ?", key)
        }
        guard let id = click?.tracking?[.custom], !id.isEmpty else { return }
        try sql.run("INSERT INTO tracker_clicks VALUES(?, ?, ?)", key + [Self.digest(id)])
    }

    fileprivate func customers(of project: ProjectID, withClickID id: Text, limit: Int)
        throws(StorageError) -> [TelegramID]
    {
        var keys: [[Int64]] = []
        try sql.run(
            "SELECT epoch, sequence FROM tracker_clicks WHERE digest = ? LIMIT ?",
            [Self.digest(id), Self.maxClicks]
        ) { keys.append([$0.integer(0), $0.integer(1)]) }
        var users: [TelegramID] = []
        for key in keys where users.count < limit {
            let user = try OutcomeClaims(sql).customer(of: project, startedBy: key)
            if let user, !users.contains(user) { users.append(user) }
        }
        return users
    }

    private static func digest(_ id: Text) -> Int64 {
        var digest = Digest64()
        digest.absorb(id.utf8)
        return Int64(bitPattern: digest.value)
    }
}

extension ReportStore {
    /// The customers who started the bot after a click that may have this ID of a tracker.
    package func customers(of project: ProjectID, withClickID id: Text, limit: Int)
        throws(StorageError) -> [TelegramID]
    {
        try read(TrackerClicks.self) { (table) throws(StorageError) in
            try table.customers(of: project, withClickID: id, limit: limit)
        }
    }
}
