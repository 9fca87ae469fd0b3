import Testing

@testable import Wire

@Suite struct SipHashTests {
    /// The reference vectors: the key is the bytes 0 to 15, and a message the bytes from 0 on.
    @Test(
        arguments: [
            (0, 0x726f_db47_dd0e_0e31), (1, 0x74f8_39c5_93dc_67fd), (8, 0x93f5_f579_9a93_2462),
            (15, 0xa129_ca61_49be_45e5),
        ] as [(UInt8, UInt64)])
    func `It matches the reference`(length: UInt8, expected: UInt64) {
        let key = SipHash(low: 0x0706_0504_0302_0100, high: 0x0f0e_0d0c_0b0a_0908)
        #expect(key.hash(Array(0..<length)) == expected)
    }
}
