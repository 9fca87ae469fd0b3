/// The running checksum of a write-ahead log: https://sqlite.org/fileformat.html#walformat.
public struct WALChecksum {
    /// The two sums, as a header stores them.
    public private(set) var value: (UInt32, UInt32) = (0, 0)
    private let isBigEndian: Bool

    /// The log's magic number gives the byte order.
    public init(isBigEndian: Bool) { self.isBigEndian = isBigEndian }

    /// Adds bytes, whose count must be a multiple of eight.
    public mutating func add(_ bytes: ArraySlice<UInt8>) {
        let isBig = isBigEndian
        var (first, second) = value
        bytes.withUnsafeBytes { raw in
            for offset in stride(from: 0, to: raw.count, by: 8) {
                let a = raw.loadUnaligned(fromByteOffset: offset, as: UInt32.self)
                let b = raw.loadUnaligned(fromByteOffset: offset + 4, as: UInt32.self)
                first &+= (isBig ? UInt32(bigEndian: a) : UInt32(littleEndian: a)) &+ second
                second &+= (isBig ? UInt32(bigEndian: b) : UInt32(littleEndian: b)) &+ first
            }
        }
        value = (first, second)
    }
}
