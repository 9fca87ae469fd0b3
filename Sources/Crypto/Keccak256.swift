/// Keccak-256, the variant of SHA3-256 that Ethereum uses. OpenSSL has it only from version 3.2.
public enum Keccak256 {
    private static let blockBytes = 136

    /// The 32-byte digest of `message`.
    public static func hash(_ message: [UInt8]) -> [UInt8] {
        var padded = message + [1]
        padded += repeatElement(0, count: (blockBytes - padded.count % blockBytes) % blockBytes)
        padded[padded.count - 1] |= 0x80
        var lanes = [UInt64](repeating: 0, count: 25)
        for start in stride(from: 0, to: padded.count, by: blockBytes) {
            for offset in 0..<blockBytes {
                lanes[offset / 8] ^= UInt64(padded[start + offset]) << (offset % 8 * 8)
            }
            permute(&lanes)
        }
        return (0..<32).map { UInt8(truncatingIfNeeded: lanes[$0 / 8] >> ($0 % 8 * 8)) }
    }

    /// The 24 rounds of FIPS 202, section 3. The lane (x, y) is at `x + 5 * y`.
    private static func permute(_ lanes: inout [UInt64]) {
        var register: UInt8 = 1
        for _ in 0..<24 {
            // Theta
            let parity = (0..<5).map { x in (0..<5).reduce(0) { $0 ^ lanes[x + 5 * $1] } }
            for index in 0..<25 {
                lanes[index] ^= parity[(index + 4) % 5] ^ rotated(parity[(index + 1) % 5], by: 1)
            }
            // Rho and pi
            var (moved, x, y) = (lanes, 1, 0)
            for step in 1...24 {
                let lane = rotated(lanes[x + 5 * y], by: step * (step + 1) / 2 % 64)
                (x, y) = (y, (2 * x + 3 * y) % 5)
                moved[x + 5 * y] = lane
            }
            // Chi
            for index in 0..<25 {
                let row = index - index % 5
                let (next, afterNext) = (moved[row + (index + 1) % 5], moved[row + (index + 2) % 5])
                lanes[index] = moved[index] ^ (~next & afterNext)
            }
            // Iota
            for bit in 0..<7 {
                if register & 1 == 1 { lanes[0] ^= 1 << ((1 << bit) - 1) }
                register = (register << 1) ^ (register & 0x80 == 0 ? 0 : 0x71)
            }
        }
    }

    private static func rotated(_ lane: UInt64, by bits: Int) -> UInt64 {
        lane << bits | lane >> (64 - bits)
    }
}
