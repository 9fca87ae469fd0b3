import Raft
import Wire

/// The format of a segment of the log archive: a header block, then blocks of consecutive entries.
///
/// A block is its body's length, a CRC32C that continues the previous block's, and the body. One
/// value writes or reads one segment.
package struct SegmentCodec {
    /// What held after a segment's last entry.
    package struct Header: Sendable {
        /// The digest of the state.
        package let digest: UInt64
        /// The fingerprint of the node's cluster key; nil if the state's last rotation names it.
        package let key: [UInt8]?

        /// A header of these parts.
        package init(digest: UInt64, key: [UInt8]?) { (self.digest, self.key) = (digest, key) }
    }

    /// The bytes of a block before its body.
    package static let prefixBytes = 8
    /// No block is longer, so a damaged length cannot exhaust memory.
    private static let maxBodyBytes = 256 << 20
    private static let version: UInt8 = 1

    /// The index of the last entry so far.
    package private(set) var last: LogIndex
    private var checksum: UInt32

    /// `label` seeds the checksum, so that a segment cannot be read under another one's name.
    package init(label: Text, after index: LogIndex) {
        (last, checksum) = (index, CRC32C.checksum(label.utf8))
    }

    /// The first block.
    package mutating func block(of header: Header) -> [UInt8] {
        var body = ByteWriter()
        body.u8(Self.version)
        body.u64(header.digest)
        if let key = header.key { body.blob(key) }
        return seal(body.bytes)
    }

    /// A block with the entries that follow `last`.
    package mutating func block(of entries: [Entry]) -> [UInt8] {
        var body = ByteWriter(capacity: entries.reduce(0) { $0 + $1.payload.count + 8 })
        for entry in entries {
            precondition(entry.index == last.next, "a segment has no gaps")
            body.u8(entry.kind.rawValue)
            body.varint(entry.term.rawValue)
            body.blob(entry.payload)
            last = entry.index
        }
        return seal(body.bytes)
    }

    /// The length of the block that begins with these bytes.
    package static func blockLength(_ prefix: [UInt8]) throws(WireError) -> Int {
        var reader = ByteReader(prefix)
        let count = Int(try reader.u32())
        guard count <= maxBodyBytes else { throw WireError(.badValue("length"), offset: 0) }
        return prefixBytes + count
    }

    /// Reads the first block.
    package mutating func header(in block: [UInt8]) throws(WireError) -> Header {
        var reader = try open(block)
        let version = try reader.u8()
        guard version == Self.version else {
            throw WireError(.unknownTag(UInt64(version)), offset: 0)
        }
        let digest = try reader.u64()
        return Header(digest: digest, key: reader.isAtEnd ? nil : try reader.blob())
    }

    /// Reads the next block.
    package mutating func entries(in block: [UInt8]) throws(WireError) -> [Entry] {
        var reader = try open(block)
        var entries: [Entry] = []
        while !reader.isAtEnd {
            guard let kind = Entry.Kind(rawValue: try reader.u8()) else {
                throw WireError(.badValue("kind of entry"), offset: reader.offset)
            }
            last = last.next
            let term = Term(try reader.varint())
            entries.append(Entry(index: last, term: term, kind: kind, payload: try reader.blob()))
        }
        return entries
    }

    private mutating func seal(_ body: [UInt8]) -> [UInt8] {
        checksum = CRC32C.checksum(body, seed: checksum)
        var writer = ByteWriter(capacity: Self.prefixBytes + body.count)
        writer.u32(UInt32(body.count))
        writer.u32(checksum)
        writer.raw(body)
        return writer.bytes
    }

    private mutating func open(_ block: [UInt8]) throws(WireError) -> ByteReader {
        var reader = ByteReader(block)
        let (count, stored) = (Int(try reader.u32()), try reader.u32())
        guard count == reader.remaining else { throw WireError(.truncated, offset: block.count) }
        checksum = CRC32C.checksum(block[Self.prefixBytes...], seed: checksum)
        guard checksum == stored else { throw WireError(.badValue("checksum"), offset: 0) }
        return reader
    }
}
