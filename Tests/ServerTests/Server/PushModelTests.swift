import APIModels
import Base
import Crypto
import Foundation
import Testing
import Wire

@Suite struct PushModelTests {
    private func subscription(at endpoint: String) throws -> PushSubscription {
        let key = Base64URL.string(P256Key().publicKey)
        let auth = Base64URL.string([UInt8](repeating: 1, count: PushEncryption.authBytes))
        let json =
            #"{"endpoint": "\#(endpoint)", "keys": {"p256dh": "\#(key)", "auth": "\#(auth)"}}"#
        return try JSONDecoder().decode(API.PushDeviceBody.self, from: Data(json.utf8))
            .subscription()
    }

    @Test func `A public endpoint needs HTTPS`() {
        #expect(throws: Problem.self) { try subscription(at: "http://push.example/a") }
    }

    @Test func `A stored endpoint keeps its target, and its origin has no default port`() throws {
        let given = try subscription(at: "https://Push.Example:443/w/a:b?token=A%2bB%3d")
        let stored = try #require(PushSubscription(stored: given.stored))
        #expect(stored.url.service.webOrigin == "https://push.example")
        #expect(stored.url.target == "/w/a:b?token=A%2bB%3d")
        #expect(stored.publicKey == given.publicKey && stored.auth == given.auth)
    }
}
