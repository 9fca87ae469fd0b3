import Foundation
import Testing

@testable import Crypto

/// The values are those of RFC 8291, section 5.
@Suite struct PushEncryptionTests {
    private static func bytes(_ base64URL: String) -> [UInt8] {
        let text = base64URL.replacing("-", with: "+").replacing("_", with: "/")
        return Array(Data(base64Encoded: text + String(repeating: "=", count: -text.count & 3))!)
    }

    private let receiver = bytes(
        "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4")
    private let auth = bytes("BTBZMqHH6r4Tts7J_aSIgg")

    @Test func `The example of the RFC is encrypted to the same bytes`() throws {
        // An ECPrivateKey of RFC 5915: the version, the key and the curve's identifier.
        let der: [[UInt8]] = [
            [0x30, 0x31, 0x02, 0x01, 0x01, 0x04, 0x20],
            Self.bytes("yfWPiYE-n46HLnH0KqZOF1fJJU3MYrct3AELtAQ-oRw"),
            [0xa0, 0x0a, 0x06, 0x08, 0x2a, 0x86, 0x48, 0xce, 0x3d, 0x03, 0x01, 0x07],
        ]
        let sender = try #require(P256Key(der: Array(der.joined())))
        let body = PushEncryption.encrypt(
            Array("When I grow up, I want to be a watermelon".utf8), to: receiver, auth: auth,
            sender: sender, salt: Self.bytes("DGv6ra1nlYgDCS1FRnbzlw"))
        let expected =
            "DGv6ra1nlYgDCS1FRnbzlwAAEABBBP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLoc"
            + "InmYWAmS6TlzAC8wEqKK6PBru3jl7A_yl95bQpu6cVPTpK4Mqgkf1CXztLVBSt2Ks3oZwbuwXPXLWyouBWLV"
            + "WGNWQexSgSxsj_Qulcy4a-fN"
        #expect(body == Self.bytes(expected))
    }

    @Test func `The longest message fills 4096 bytes, with a new salt and key each time`() throws {
        let message = [UInt8](repeating: 1, count: PushEncryption.maxMessageBytes)
        let first = try #require(PushEncryption.encrypt(message, to: receiver, auth: auth))
        let second = try #require(PushEncryption.encrypt(message, to: receiver, auth: auth))
        #expect(first.count == 4096)
        #expect(first[..<16] != second[..<16] && first[21..<86] != second[21..<86])
        #expect(PushEncryption.encrypt(message + [1], to: receiver, auth: auth) == nil)
    }

    @Test func `Invalid keys of a browser are refused`() {
        let offCurve = Array(receiver.dropLast()) + [receiver[64] ^ 1]
        let compressed = [2] + Array(receiver[1...32])
        let zero = [4] + [UInt8](repeating: 0, count: 64)
        for key in [[], [0], offCurve, compressed, zero] {
            #expect(PushEncryption.encrypt([1], to: key, auth: auth) == nil)
        }
        #expect(PushEncryption.encrypt([1], to: receiver, auth: auth + [0]) == nil)
    }

    @Test func `A key comes back from its bytes, and from no part of them`() {
        let key = P256Key()
        #expect(P256Key(der: key.der)?.publicKey == key.publicKey)
        for count in 0..<key.der.count { #expect(P256Key(der: Array(key.der[..<count])) == nil) }
    }
}
