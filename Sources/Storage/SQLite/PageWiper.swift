import CSQLite
import SQLiteFormat

/// Zeroes the unused middle of every b-tree page on its way into a database file.
///
/// When SQLite moves rows between pages, it leaves copies between a page's cell pointers and its
/// cells. `secure_delete` does not know these copies, so they outlive their rows and reach backups.
/// The wiper wraps the file's write method, which adds no I/O. Pages in the WAL have checksums and
/// stay as they are; `Database.checkpoint` removes them.
struct PageWiper {
    /// The page size of all databases.
    static let pageBytes = 4_096
    /// An overflow or freelist page starts with a page number, a b-tree page with its kind. Up to
    /// this many pages (640 GiB), no page number looks like the kind of a leaf page,
    static let maxPages = (10 << 24) - 1
    /// and up to this many (128 GiB), none looks like that of an interior page.
    static let maxPagesWithInterior = (2 << 24) - 1

    /// The file's method table, followed by the values that the replaced method needs.
    private struct Methods {
        var table: sqlite3_io_methods
        let original: UnsafePointer<sqlite3_io_methods>
        let maxPages: Int
        let isSparse: Bool
    }

    // Both pointers are valid until `detach`, which precedes the closing of the connection.
    private let file: UnsafeMutablePointer<sqlite3_file>
    private let methods: UnsafeMutablePointer<Methods>

    /// Attaches to a connection whose file never exceeds `maxPages`; nil if no file is open.
    /// With `isSparse`, appending a page of zeros only extends the file, which takes no disk space.
    init?(_ connection: OpaquePointer?, maxPages: Int, isSparse: Bool = false) {
        var found: UnsafeMutablePointer<sqlite3_file>?
        sqlite3_file_control(connection, "main", SQLITE_FCNTL_FILE_POINTER, &found)
        guard let file = found, let original = file.pointee.pMethods else { return nil }
        var table = original.pointee
        table.xWrite = { file, bytes, count, offset in
            PageWiper.write(file!, bytes!, count, at: offset)
        }
        self.file = file
        methods = .allocate(capacity: 1)
        methods.initialize(
            to: Methods(table: table, original: original, maxPages: maxPages, isSparse: isSparse))
        file.pointee.pMethods = UnsafePointer(methods.pointer(to: \.table))
    }

    /// Restores the file's own methods. Call it once, before closing the connection.
    func detach() {
        file.pointee.pMethods = methods.pointee.original
        methods.deallocate()
    }

    /// Wipes pages that are already in the file, numbered from 0. Only unused bytes change, so
    /// neither a reader nor a torn write sees a difference. Returns an SQLite result code, which
    /// is `SQLITE_DONE` at the end of the file.
    func wipeStored(_ pages: Range<Int>) -> Int32 {
        let (original, size) = (methods.pointee.original.pointee, Int32(Self.pageBytes))
        var page = [UInt8](repeating: 0, count: Self.pageBytes)
        for number in pages {
            let offset = Int64(number * Self.pageBytes)
            var code = original.xRead(file, &page, size, offset)
            if code == Self.shortRead { return SQLITE_DONE }
            guard code == SQLITE_OK else { return code }
            let gap = page.withUnsafeBytes {
                DatabasePage.staleGap(in: $0, maxPages: methods.pointee.maxPages)
            }
            guard let gap else { continue }
            page.replaceSubrange(gap, with: repeatElement(0, count: gap.count))
            code = original.xWrite(file, page, size, offset)
            guard code == SQLITE_OK else { return code }
        }
        return SQLITE_OK
    }

    /// `SQLITE_IOERR_SHORT_READ`, a macro that Swift does not import.
    private static let shortRead = SQLITE_IOERR | (2 << 8)

    private static func write(
        _ file: UnsafeMutablePointer<sqlite3_file>, _ bytes: UnsafeRawPointer, _ count: Int32,
        at offset: Int64
    ) -> Int32 {
        // The table is the first field of `Methods`.
        let methods = UnsafeRawPointer(file.pointee.pMethods).assumingMemoryBound(to: Methods.self)
        let original = methods.pointee.original
        let page = UnsafeRawBufferPointer(start: bytes, count: Int(count))
        var size: Int64 = 0
        if methods.pointee.isSparse, DatabasePage.isBlank(page),
            original.pointee.xFileSize(file, &size) == SQLITE_OK, offset >= size
        {
            return original.pointee.xTruncate(file, offset + Int64(count))
        }
        guard page.count == pageBytes, offset % Int64(pageBytes) == 0,
            let gap = DatabasePage.staleGap(in: page, maxPages: methods.pointee.maxPages)
        else { return original.pointee.xWrite(file, bytes, count, offset) }
        var wiped = [UInt8](page)
        wiped.replaceSubrange(gap, with: repeatElement(0, count: gap.count))
        return original.pointee.xWrite(file, wiped, count, offset)
    }
}
