import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// How a long answer is cut into messages.
@Suite struct MessagePartsTests {
    private static let limit = OutboxMessage.codePointLimit

    /// Words of so many code points together, without a line break.
    private static func words(_ points: Int) -> String {
        String(String(repeating: "fifteen letters ", count: points / 16 + 1).prefix(points))
    }

    @Test func `A text is cut at line breaks, else at spaces, else between code points`() {
        let line = String(repeating: "a", count: 4000) + "\n"
        #expect(Text(line + line).messageParts.map(\.string) == [line, line])
        let parts = Text(Self.words(5000)).messageParts.map(\.string)
        #expect(parts.joined() == Self.words(5000) && parts[0].hasSuffix(" "))
        let solid = String(repeating: "é", count: Self.limit + 1)
        #expect(Text(solid).messageParts.map(\.string.unicodeScalars.count) == [Self.limit, 1])
        #expect(Text(String(repeating: "é", count: Self.limit)).messageParts.count == 1)
        #expect(Text(String(repeating: " ", count: 5000)).messageParts.isEmpty)
    }

    @Test func `A greeting before a long paragraph is no message of its own`() {
        let text = "Hello Kim,\n" + Self.words(4100)
        let parts = Text(text).messageParts.map(\.string)
        #expect(parts.count == 2 && parts[0].hasPrefix("Hello Kim,\nfifteen"))
        #expect(parts.joined() == text)
        // At the first level it is one, to the byte as ever.
        let first = Text(text).messageParts([], at: .first).map(\.text.string)
        #expect(first[0] == "Hello Kim,\n" && first.joined() == text)
    }

    /// Each text's end stands where a message is full.
    @Test(
        arguments: [
            ("abcdefghij\u{301}k", "abcdefghi"), ("12345678👩\u{200d}💻x", "12345678"),
            ("123456789🇩🇪x", "123456789"), ("12345678👍🏽👍", "12345678👍🏽"),
            ("123456789👍👍", "123456789👍"),
        ] as [(String, String)])
    func `What is shown as one character is not torn apart`(text: String, end: String) {
        let start = String(repeating: "x", count: Self.limit - 10)
        let parts = Text(start + text).messageParts
        #expect(parts.count == 2)
        #expect(parts[0] == Text(start + end))
        #expect(parts.flatMap(\.utf8) == Array((start + text).utf8))
    }

    @Test func `A run that can't be cut well is cut anyway`() {
        let marks = String(repeating: "\u{301}", count: 2 * Self.limit + 5)
        let parts = Text(marks).messageParts
        #expect(parts.map(\.string.unicodeScalars.count) == [Self.limit, Self.limit, 5])
        // Malformed bytes, too.
        let bytes = Text([UInt8](repeating: 0xff, count: Self.limit + 5))
        #expect(bytes.messageParts.map(\.utf8.count) == [Self.limit, 5])
    }

    @Test func `A reply of the longest length that the API takes is never too many messages`() {
        let most = Int(OutboxMessage.partsPerReply)
        let paragraphs = String(repeating: Self.words(2100) + "\n", count: 17)
        #expect(Text(paragraphs).messageParts.count <= most)
        let bytes = 65_536
        for text in [
            Self.words(bytes), String(repeating: "x", count: bytes),
            String(repeating: "e\u{301}", count: bytes / 3),
            String(repeating: "👍🏽", count: bytes / 8),
            String(String(repeating: Self.words(2100) + "\n", count: 40).prefix(bytes)),
        ] {
            let parts = Text(text).messageParts
            #expect(parts.count <= most)
            #expect(parts.flatMap(\.utf8) == Array(text.utf8))
            #expect(parts.allSatisfy { $0.string.unicodeScalars.count <= Self.limit })
        }
    }
}
