/// Time-based one-time passwords (RFC 6238) with HMAC-SHA-1, six digits and steps of 30 seconds.
/// These are the only parameters that all authenticator apps support.
public struct TOTP {
    /// Bytes of a secret, as RFC 4226 recommends.
    public static let secretBytes = 20
    /// Digits of a code.
    public static let digits = 6
    private static let stepMilliseconds: Int64 = 30_000

    private let key: HMACKey

    /// A generator with a shared secret.
    public init(secret: [UInt8]) { key = HMACKey(secret, digest: "SHA1") }

    /// The code of a time step, as ASCII digits.
    func code(step: Int64) -> [UInt8] {
        let mac = key.mac(withUnsafeBytes(of: step.bigEndian) { Array($0) })
        let offset = Int(mac[mac.count - 1] & 0x0f)
        let number = mac[offset..<offset + 4].reduce(0) { $0 << 8 | Int($1) } & 0x7fff_ffff
        return Array(("000000" + String(number)).utf8.suffix(Self.digits))
    }

    /// The time step whose code this is: that of the Unix time, or the one before or after it.
    public func step(of code: [UInt8], atMilliseconds time: Int64) -> Int64? {
        let current = time / Self.stepMilliseconds
        return (current - 1...current + 1).filter { constantTimeEqual(self.code(step: $0), code) }
            .last
    }
}
