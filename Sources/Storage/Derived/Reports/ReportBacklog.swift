import Routing
import Wire

/// The rows that reports.db had not read yet when its node stopped. It spares the next start the
/// comparison of every row's checksum.
struct ReportBacklog {
    static let schema = "CREATE TABLE backlog(body BLOB NOT NULL)"

    /// The stamp and the applied index of state.db at the stop.
    var stamp: Text
    var index: UInt64
    var keys: [RowKey]

    func save(in database: Database) throws(StorageError) {
        var writer = ByteWriter()
        writer.text(stamp)
        writer.u64(index)
        for key in keys {
            writer.u8(key.table.rawValue)
            writer.zigzag(key.major)
            writer.zigzag(key.minor)
        }
        try database.prepare("INSERT INTO backlog VALUES(?)").run(1, writer.bytes)
    }

    /// Reads and deletes the backlog, which any later write would outdate.
    static func take(from database: Database) throws(StorageError) -> ReportBacklog? {
        guard let body = try database.bytes(from: "SELECT body FROM backlog") else { return nil }
        try database.execute("DELETE FROM backlog")
        // Without a backlog that decodes, the files are compared.
        return try? decoded(body)
    }

    private static func decoded(_ body: [UInt8]) throws(WireError) -> ReportBacklog? {
        var reader = ByteReader(body)
        var backlog = ReportBacklog(stamp: try reader.text(), index: try reader.u64(), keys: [])
        while !reader.isAtEnd {
            guard let table = RowTable(rawValue: try reader.u8()) else { return nil }
            backlog.keys.append(
                RowKey(table: table, major: try reader.zigzag(), minor: try reader.zigzag()))
        }
        return backlog
    }
}
