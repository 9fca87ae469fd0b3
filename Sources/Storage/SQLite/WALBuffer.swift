import CSQLite

/// Joins the writes of a transaction to its WAL into few system calls.
///
/// SQLite writes each frame's header and page separately, which doubles the cost of a commit. The
/// buffer wraps the WAL's methods and holds back frames up to the header of the commit frame. So
/// the file is complete before SQLite syncs it or shows the commit to readers, and a failed write
/// fails its own transaction.
///
/// Confined together with its connection.
final class WALBuffer {
    // The layout is that of https://sqlite.org/fileformat.html#the_write_ahead_log.
    private static let fileHeaderBytes = 32
    private static let headerBytes = 24
    private static let frameBytes = headerBytes + PageWiper.pageBytes
    /// SQLite's Unix VFS takes less than 128 KiB in one write.
    private static let maxBytes = 31 * frameBytes

    /// The file's method table, followed by the buffer that the replaced methods use.
    private struct Methods {
        var table: sqlite3_io_methods
        let buffer: Unmanaged<WALBuffer>
    }

    // Both pointers are valid until the file closes, and nothing is held by then.
    private let file: UnsafeMutablePointer<sqlite3_file>
    private let original: UnsafePointer<sqlite3_io_methods>
    private var held: [UInt8] = []
    /// The file offset of `held`.
    private var start: Int64 = 0

    /// Attaches to a connection's WAL until that closes; nil if it is not open.
    init?(_ connection: OpaquePointer?) {
        var found: UnsafeMutablePointer<sqlite3_file>?
        sqlite3_file_control(connection, "main", SQLITE_FCNTL_JOURNAL_POINTER, &found)
        guard let file = found, let original = file.pointee.pMethods else { return nil }
        self.file = file
        self.original = original
        let methods = UnsafeMutablePointer<Methods>.allocate(capacity: 1)
        methods.initialize(
            to: Methods(table: WALBuffer.wrapping(original.pointee), buffer: .passRetained(self)))
        file.pointee.pMethods = UnsafePointer(methods.pointer(to: \.table))
    }

    /// Forgets the frames of a transaction that was rolled back.
    func discard() { held.removeAll(keepingCapacity: true) }

    private static func wrapping(_ original: sqlite3_io_methods) -> sqlite3_io_methods {
        var table = original
        table.xWrite = { file, bytes, count, offset in
            WALBuffer.of(file).write(
                UnsafeRawBufferPointer(start: bytes, count: Int(count)), at: offset)
        }
        table.xRead = { file, bytes, count, offset in
            // A transaction that outgrows the page cache reads its own frames.
            let buffer = WALBuffer.of(file)
            let code = offset + Int64(count) > buffer.start ? buffer.flush() : SQLITE_OK
            guard code == SQLITE_OK else { return code }
            return buffer.original.pointee.xRead(file, bytes, count, offset)
        }
        table.xTruncate = { file, size in
            let buffer = WALBuffer.of(file)
            let code = buffer.flush()
            return code == SQLITE_OK ? buffer.original.pointee.xTruncate(file, size) : code
        }
        table.xClose = { file in
            let methods = WALBuffer.methods(of: file)
            let buffer = methods.pointee.buffer.takeRetainedValue()
            methods.deallocate()
            buffer.discard()
            buffer.file.pointee.pMethods = buffer.original
            return buffer.original.pointee.xClose(file)
        }
        return table
    }

    private static func methods(
        of file: UnsafeMutablePointer<sqlite3_file>?
    ) -> UnsafePointer<Methods> {
        // The table is the first field of `Methods`.
        UnsafeRawPointer(file!.pointee.pMethods).assumingMemoryBound(to: Methods.self)
    }

    private static func of(_ file: UnsafeMutablePointer<sqlite3_file>?) -> WALBuffer {
        methods(of: file).pointee.buffer.takeUnretainedValue()
    }

    private func write(_ bytes: UnsafeRawBufferPointer, at offset: Int64) -> Int32 {
        let code = add(bytes, at: offset)
        // SQLite gives up the transaction.
        if code != SQLITE_OK { discard() }
        return code
    }

    private func add(_ bytes: UnsafeRawBufferPointer, at offset: Int64) -> Int32 {
        if offset != start + Int64(held.count) || held.count + bytes.count > Self.maxBytes {
            let code = flush()
            guard code == SQLITE_OK else { return code }
        }
        let isHeader =
            bytes.count == Self.headerBytes
            && offset % Int64(Self.frameBytes) == Self.fileHeaderBytes
        if held.isEmpty {
            guard isHeader else {
                return original.pointee.xWrite(file, bytes.baseAddress, Int32(bytes.count), offset)
            }
            start = offset
        }
        held.append(contentsOf: bytes)
        // The second field of a header is zero, except in a commit frame.
        let mayWait =
            isHeader
            ? bytes.loadUnaligned(fromByteOffset: 4, as: UInt32.self) == 0
            : bytes.count == PageWiper.pageBytes
        return mayWait ? SQLITE_OK : flush()
    }

    private func flush() -> Int32 {
        guard !held.isEmpty else { return SQLITE_OK }
        let code = original.pointee.xWrite(file, held, Int32(held.count), start)
        if code == SQLITE_OK { discard() }
        return code
    }
}
