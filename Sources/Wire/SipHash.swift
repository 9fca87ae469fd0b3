/// SipHash-2-4: a keyed hash that is the same on every machine, for the modules without OpenSSL.
public struct SipHash: Hashable, Sendable {
    /// The first and the last 8 bytes of the key, little-endian.
    public let low, high: UInt64

    /// The hash function with this key.
    public init(low: UInt64, high: UInt64) { (self.low, self.high) = (low, high) }

    /// The hash of a message.
    public func hash(_ bytes: [UInt8]) -> UInt64 {
        var v0: UInt64 = low ^ 0x736f_6d65_7073_6575
        var v1: UInt64 = high ^ 0x646f_7261_6e64_6f6d
        var v2: UInt64 = low ^ 0x6c79_6765_6e65_7261
        var v3: UInt64 = high ^ 0x7465_6462_7974_6573
        func rotated(_ word: UInt64, _ bits: UInt64) -> UInt64 {
            (word << bits) | (word >> (64 - bits))
        }
        func mix(rounds: Int) {
            for _ in 0..<rounds {
                v0 &+= v1
                v1 = rotated(v1, 13) ^ v0
                v0 = rotated(v0, 32)
                v2 &+= v3
                v3 = rotated(v3, 16) ^ v2
                v0 &+= v3
                v3 = rotated(v3, 21) ^ v0
                v2 &+= v1
                v1 = rotated(v1, 17) ^ v2
                v2 = rotated(v2, 32)
            }
        }
        for start in stride(from: 0, through: bytes.count, by: 8) {
            let block = bytes[start..<min(start + 8, bytes.count)]
            var word: UInt64 = block.count < 8 ? UInt64(bytes.count) << 56 : 0
            for (place, byte) in block.enumerated() { word |= UInt64(byte) << (8 * place) }
            v3 ^= word
            mix(rounds: 2)
            v0 ^= word
        }
        v2 ^= 0xff
        mix(rounds: 4)
        return v0 ^ v1 ^ v2 ^ v3
    }
}
