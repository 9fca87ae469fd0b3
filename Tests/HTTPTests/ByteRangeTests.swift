import HTTP
import Testing
import Wire

@Suite struct ByteRangeTests {
    private func selection(
        _ headers: HTTPHeaders, length: Int = 100, method: HTTPMethod = .get
    ) -> ByteRange.Selection {
        let request = HTTPRequest(method: method, target: [0x2f], headers: headers, body: [])
        return ByteRange.select(ByteRange.requested(by: request, entityTag: "\"a\""), of: length)
    }

    @Test(
        arguments: [
            ("bytes=0-0", .part(0..<1)), ("bytes=10-", .part(10..<100)),
            ("BYTES=99-500", .part(99..<100)), ("bytes=-30", .part(70..<100)),
            ("bytes=-500", .part(0..<100)), ("bytes=1-99999999999999999999", .part(1..<100)),
            ("bytes=200-300 , ,5-6", .part(5..<7)), ("bytes=100-", .unsatisfiable),
            ("bytes=-0", .unsatisfiable), ("bytes=99999999999999999999-", .unsatisfiable),
            ("bytes=0-1,5-6", .whole), ("bytes=6-5", .whole), ("bytes=-", .whole),
            ("bytes=", .whole), ("bytes=+1-2", .whole), ("bytes=--1", .whole),
            ("bytes=0-1,x", .whole), ("lines=0-1", .whole),
        ] as [(String, ByteRange.Selection)])
    func `a range header selects bytes`(header: String, expected: ByteRange.Selection) {
        #expect(selection(["Range": header]) == expected)
    }

    @Test func `an empty body has no part`() {
        #expect(selection(["Range": "bytes=0-"], length: 0) == .unsatisfiable)
        #expect(selection(["Range": "bytes=-5"], length: 0) == .whole)
    }

    @Test func `a range needs GET and a strongly matching If-Range`() {
        #expect(selection(["Range": "bytes=0-1"], method: .head) == .whole)
        #expect(selection(["Range": "bytes=0-1", "If-Range": "\"a\""]) == .part(0..<2))
        #expect(selection(["Range": "bytes=0-1", "If-Range": "W/\"a\""]) == .whole)
        #expect(selection(["Range": "bytes=0-1", "If-Range": "\"b\""]) == .whole)
    }
}
