import Testing

@testable import Crypto

@Suite struct TOTPTests {
    private static let secret = Array("12345678901234567890".utf8)

    /// The last six digits of the SHA-1 values in appendix B of RFC 6238.
    static let vectors: [(Int64, String)] = [
        (59, "287082"), (1_111_111_109, "081804"), (1_111_111_111, "050471"),
        (1_234_567_890, "005924"), (2_000_000_000, "279037"), (20_000_000_000, "353130"),
    ]

    @Test(arguments: vectors)
    func `A code of the RFC is valid for one step before and after`(seconds: Int64, code: String) {
        let totp = TOTP(secret: Self.secret)
        for offset: Int64 in [-60, -30, 0, 30, 60] where seconds + offset >= 0 {
            let step = totp.step(of: Array(code.utf8), atMilliseconds: (seconds + offset) * 1000)
            #expect(step == (abs(offset) <= 30 ? seconds / 30 : nil))
        }
        #expect(totp.step(of: Array(code.utf8.dropFirst()), atMilliseconds: seconds * 1000) == nil)
    }

    @Test func `Base32 agrees with RFC 4648 and refuses other text`() {
        #expect(Base32.string(Array("fooba".utf8)) == "MZXW6YTB")
        #expect(Base32.decode("GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ") == Self.secret)
        for text in ["MZXW6YT", "MZXW6YT1", "mzxw6ytb", "MZXW6YQ="] {
            #expect(Base32.decode(text) == nil)
        }
    }
}
