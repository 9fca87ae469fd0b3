import Testing

@testable import Transport

@Suite struct HostPortTests {
    @Test(
        arguments: [
            ("Node-1.Example.:7081", "node-1.example.:7081"), ("db_1:1", "db_1:1"),
            ("10.0.0.1:80", "10.0.0.1:80"), ("[0:0::1]:80", "[::1]:80"),
        ])
    func `names and addresses are normalised`(text: String, normal: String) {
        #expect(HostPort(text)?.description == normal)
    }

    @Test(
        arguments: [
            "", ":1", ".:1", "node", "node:", "node:65536", "a..b:1", "a b:1", "10.0.1:1",
            "10.0.0.256:1", "::1:80", "[node]:1", "http://node:1", "nöde:1",
            String(repeating: "a", count: 64) + ":1", String(repeating: "a.", count: 125) + ":1",
        ])
    func `anything else is refused`(text: String) {
        #expect(HostPort(text) == nil)
    }
}
