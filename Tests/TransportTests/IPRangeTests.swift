import Testing

@testable import Transport

@Suite struct IPRangeTests {
    @Test(
        arguments: [
            ("10.0.0.1", "10.0.0.1", "10.0.0.2"), ("172.16.0.0/12", "172.31.255.255", "172.32.0.0"),
            ("10.1.2.3/8", "::ffff:10.9.9.9", "11.0.0.0"), ("0.0.0.0/0", "255.0.0.1", "::1"),
            ("::ffff:10.0.0.0/104", "10.9.9.9", "11.0.0.0"), ("fc00::/7", "fdff::1", "fe00::"),
            ("2001:db8::/127", "2001:db8::1", "2001:db8::2"), ("::/0", "ffff::1", "10.0.0.1"),
        ])
    func `a range ends at its prefix`(text: String, inside: String, outside: String) throws {
        let range = try #require(IPRange(text))
        #expect(range.contains(try #require(SocketAddress(ip: inside, port: 1))))
        #expect(!range.contains(try #require(SocketAddress(ip: outside, port: 1))))
    }

    @Test(
        arguments: [
            "", "/", "/8", "proxy", "10.0.0.0/", "10.0.0.0/33", "10.0.0.0/-1", "10.0.0.0/8/8",
            "::/129", "::ffff:10.0.0.0/95",
        ])
    func `a malformed range is refused`(text: String) {
        #expect(IPRange(text) == nil)
    }
}
