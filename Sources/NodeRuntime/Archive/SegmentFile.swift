import Foundation
import Raft
import Replica
import Storage
import Wire

/// A segment of the log archive, named `TIME-HISTORY-SOURCE-FIRST-LAST.segment`. The name says what
/// is lost if the file is damaged. Not for the loop's thread.
struct SegmentFile: Hashable, Sendable {
    private static let suffix = ".segment"
    /// The payload of one block, which bounds memory and the time for which log.db is read.
    private static let blockBytes = 256 << 10

    let path: String
    /// When it was written, in seconds since 1970.
    let time: Int64
    let lineage: Lineage
    let first: LogIndex
    let last: LogIndex

    /// A new segment. Each hour has a directory, so that a copying tool sees few changes.
    init(in folder: String, time: Int64, lineage: Lineage, first: LogIndex, last: LogIndex) {
        (self.time, self.lineage, self.first, self.last) = (time, lineage, first, last)
        let stamp = BackupFolder.stamp(time)
        path = "\(folder)/\(stamp.prefix(11))/\(stamp)-\(Self.label(lineage, first, last))"
    }

    /// Nil unless the path has a segment's name.
    init?(path: String) {
        guard path.hasSuffix(Self.suffix), let name = path.utf8.split(separator: 0x2f).last else {
            return nil
        }
        let parts = Substring(name).dropLast(Self.suffix.count).split(separator: "-")
        guard parts.count == 5, let time = BackupFolder.time(ofStamp: parts[0]),
            let history = UInt64(parts[1]), let source = UInt64(parts[2], radix: 16),
            let first = UInt64(parts[3]), let last = UInt64(parts[4]),
            0 < first, first <= last, last < 1 << 56
        else { return nil }
        (self.path, self.time) = (path, time)
        lineage = Lineage(history: history, source: source)
        (self.first, self.last) = (LogIndex(first), LogIndex(last))
    }

    private static func label(_ lineage: Lineage, _ first: LogIndex, _ last: LogIndex) -> String {
        "\(lineage.history)-\(String(lineage.source, radix: 16))-\(first)-\(last)\(suffix)"
    }

    var directory: String { URL(fileURLWithPath: path).deletingLastPathComponent().path }

    private var codec: SegmentCodec {
        SegmentCodec(
            label: Text(Self.label(lineage, first, last)), after: LogIndex(first.rawValue - 1))
    }

    /// Copies the entries from the log. The file is at `draft` until it is complete and durable.
    func write(from log: LogStore, header: SegmentCodec.Header, draft: String) throws {
        try FileManager.default.createDirectory(
            atPath: directory, withIntermediateDirectories: true)
        defer { unlink(draft) }
        let file = try SnapshotFile.make(draft)
        var (codec, offset) = (codec, UInt64(0))
        func append(_ block: [UInt8]) throws {
            try file.write(block, at: offset)
            offset += UInt64(block.count)
        }
        try append(codec.block(of: header))
        while codec.last < last {
            let next = codec.last.next
            let entries = try log.read(from: next, through: last, maxBytes: Self.blockBytes)
            guard entries.first?.index == next else {
                throw StorageError(.unavailable, file: log.path, "no longer has entry \(next)")
            }
            try append(codec.block(of: entries))
        }
        try file.sync()
        try renameFile(draft, path)
        try syncDirectory(of: path)
        try syncDirectory(of: directory)
    }

    /// Visits the entries, and returns the header.
    @discardableResult func read(_ visit: (Entry) throws -> Void) throws -> SegmentCodec.Header {
        let file = try SnapshotFile.open(path)
        var (codec, offset) = (codec, UInt64(0))
        func next<Value>(_ decode: ([UInt8]) throws -> Value) throws -> Value {
            do {
                let prefix = try file.read(at: offset, count: SegmentCodec.prefixBytes)
                let block = try file.read(at: offset, count: SegmentCodec.blockLength(prefix))
                let value = try decode(block)
                offset += UInt64(block.count)
                return value
            } catch is WireError {
                throw StorageError(.corrupt, file: path, "is damaged from byte \(offset) on")
            }
        }
        let header = try next { try codec.header(in: $0) }
        while codec.last < last { try next { try codec.entries(in: $0) }.forEach(visit) }
        return header
    }
}
