import Wire

// Records that end in their CRC32C, because SQLite does not notice a damaged value.

extension ByteWriter {
    /// The bytes written, followed by their checksum.
    consuming func sealed() -> [UInt8] {
        u32(CRC32C.checksum(bytes))
        return bytes
    }
}

extension ByteReader {
    /// A reader of a sealed record's content; nil if the checksum is wrong.
    static func unsealing(_ record: [UInt8]) -> ByteReader? {
        let end = max(0, record.count - 4)
        var checksum = ByteReader(record, range: end..<record.count)
        guard (try? checksum.u32()) == CRC32C.checksum(record[..<end]) else { return nil }
        return ByteReader(record, range: 0..<end)
    }
}
