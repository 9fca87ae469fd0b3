import Raft
import Wire

/// The one row of log.db's table `directories`: a `Directories` record and its checksum.
///
/// The record is in log.db so that it is lost or restored together with the votes and entries that
/// it vouches for. It has its own table because earlier releases then ignore it after a rollback.
enum DirectoriesRow {
    /// Replaces the row, within the caller's transaction.
    static func write(_ directories: Directories, to database: Database) throws(StorageError) {
        var writer = ByteWriter()
        directories.encode(into: &writer)
        writer.u32(CRC32C.checksum(writer.bytes))
        try database.execute(
            "CREATE TABLE IF NOT EXISTS directories(id INTEGER PRIMARY KEY, body BLOB NOT NULL)")
        try database.prepare("INSERT OR REPLACE INTO directories VALUES(1, ?)").run(1, writer.bytes)
    }

    /// The record; nil if none was ever written.
    static func read(from database: Database) throws(StorageError) -> Directories? {
        guard try database.hasTable("directories") else { return nil }
        let body = try database.bytes(from: "SELECT body FROM directories WHERE id = 1") ?? []
        var reader = ByteReader(body)
        // Any failure to decode is reported as corruption below.
        if let directories = try? Directories(from: &reader) {
            let sum = CRC32C.checksum(body[..<reader.offset])
            if (try? reader.u32()) == sum { return directories }
        }
        throw StorageError(.corrupt, file: database.file, "table directories, row 1 is corrupt")
    }
}
