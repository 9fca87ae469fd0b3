import Wire

/// A file that a project keeps in order to send it again and again. The content never changes. It
/// passes through the log in chunks and stays on disk, in `RowTable.fileChunk`.
public struct StoredFile: Hashable, Sendable {
    /// Bounds of the store.
    public enum Limits {
        /// The size of one file.
        public static let fileBytes: Int64 = 10 << 20
        /// The size of a project's files.
        public static let projectBytes: Int64 = 50 << 20
        /// The number of a project's files.
        public static let projectFiles = 100
        /// The size of all files, which every snapshot and backup contains.
        public static let clusterBytes: Int64 = 500 << 20
        /// The size of every chunk but a file's last.
        public static let chunkBytes = 128 << 10
        /// How long an unused file is kept.
        public static let unusedMilliseconds: Int64 = 24 * 3_600_000
        /// How long a new file is safe from being deleted to make space for another.
        public static let reservedMilliseconds: Int64 = 15 * 60_000
    }

    /// The file's ID.
    public let id: StoredFileID
    /// The project that owns it.
    public let project: ProjectID
    /// Its name, without a path.
    public let name: Text
    /// Its media type.
    public let mimeType: Text
    /// In bytes.
    public let size: Int64
    /// The number of chunks stored so far.
    public internal(set) var storedChunks: Int64 = 0
    /// Since when nothing refers to it; nil while it is in use.
    public internal(set) var unusedSince: LogTime?
    /// Whether anything has ever referred to it.
    var wasUsed = false

    /// The number of chunks of the whole file.
    public var chunkCount: Int64 { (size - 1) / Int64(Limits.chunkBytes) + 1 }
    /// Whether every chunk is stored. Only then can the file be used.
    public var isComplete: Bool { storedChunks == chunkCount }
    /// When it is deleted unless it is used first.
    public var expiresAt: LogTime? { unusedSince?.adding(milliseconds: Limits.unusedMilliseconds) }

    /// The position of a chunk in the content.
    public func range(ofChunk number: Int64) -> Range<Int> {
        let start = Int(number) * Limits.chunkBytes
        return start..<min(start + Limits.chunkBytes, Int(size))
    }
}

extension StoredFile {
    func encoded() -> [UInt8] {
        var writer = ByteWriter()
        writer.put(name)
        writer.put(mimeType)
        writer.put(size)
        writer.put(storedChunks)
        writer.put(unusedSince)
        writer.put(wasUsed)
        return writer.bytes
    }

    init(id: StoredFileID, project: ProjectID, value: [UInt8]) throws(WireError) {
        var reader = ByteReader(value)
        self.init(
            id: id, project: project, name: try reader.take(), mimeType: try reader.take(),
            size: try reader.take(), storedChunks: try reader.take(),
            unusedSince: try reader.take(), wasUsed: try reader.take())
        try reader.expectEnd()
    }
}
