/// A message's file, read part by part. Releasing it ends the transfer. Loop's thread only.
package protocol FileSource: AnyObject {
    /// The exact length, if known. Valid once the first part has been read.
    var byteCount: Int? { get }
    /// The most memory that unread parts can occupy. Valid once the first part has been read.
    var bufferBytes: Int { get }
    /// Reads the next part, now or later. One read at a time, and none after the last part or a
    /// failure. The first part is long enough to identify the file's type.
    func read(_ completion: @escaping (Result<FilePart, BotFiles.Failure>) -> Void)
    /// Makes further reads return these bytes, which must lie within `byteCount`. Call it after the
    /// first part, even if that was the last.
    func seek(to range: Range<Int>)
}

/// Consecutive bytes of a file.
package struct FilePart: Sendable {
    package var bytes: [UInt8]
    package var isLast: Bool
}
