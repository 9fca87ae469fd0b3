import Testing
import Wire

@testable import Telegram

/// Oversized fields of an update are truncated; fields at Telegram's own limits are not.
@Suite struct UpdateLimitsTests {
    /// An update in which every `$` of the content stands for `value`.
    private func decode(_ content: String, _ value: String) throws -> Update {
        let filled = content.split(separator: "$").joined(separator: value)
        return try Update.decode(Array("{\"update_id\":1,\(filled)}".utf8))
    }

    private func message(_ fields: String) -> String {
        #""message":{"message_id":1,"chat":{"id":7},"from":{"id":7},\#(fields)}"#
    }

    /// The sizes of all texts in a value, however deeply nested.
    private func sizes(in value: Any) -> [Int] {
        if let text = value as? Text {
            #expect(Text(text.string) == text, "cut between code points")
            return [text.utf8.count]
        }
        return Mirror(reflecting: value).children.flatMap { sizes(in: $0.value) }
    }

    @Test(arguments: [
        (#""from":{"id":7,"first_name":"$","last_name":"$","username":"$"}"#, 256),
        (#""from":{"id":7,"language_code":"$"}"#, 256),
        (#""from":null,"chat":{"id":7,"first_name":"$","username":"$"}"#, 256),
        (#""text":"$""#, 32 << 10), (#""caption":"$","photo":[]"#, 32 << 10),
        (#""photo":[{"file_id":"$"}]"#, 1024),
        (#""video":{"file_id":"f","thumbnail":{"file_id":"$"}}"#, 1024),
        (#""document":{"file_name":"$","mime_type":"$"},"media_group_id":"$""#, 256),
        (#""contact":{"phone_number":"$","first_name":"$","last_name":"$"}"#, 256),
        (#""venue":{"location":{"latitude":1,"longitude":1},"title":"$","address":"$"}"#, 256),
        (#""text":"a","entities":[{"type":"$","offset":0,"length":1}]"#, 256),
        (#""$":{}"#, 256),
    ])
    func `A message's long field is truncated`(fields: String, limit: Int) throws {
        let update = try decode(message(fields), String(repeating: "钱", count: 40_000))
        #expect(sizes(in: update).max() == limit / 3 * 3)
        #expect(update.isTruncated)
    }

    @Test(arguments: [
        #""callback_query":{"id":"$","from":{"id":7},"data":"$"}"#, #""$":{}"#,
        #""my_chat_member":{"chat":{"id":7,"first_name":"$"},"new_chat_member":{"status":"$"}}"#,
    ])
    func `Long fields of other updates are truncated`(content: String) throws {
        let update = try decode(content, String(repeating: "x", count: 40_000))
        #expect(sizes(in: update).max() == UpdateLimits.field)
        #expect(update.isTruncated)
    }

    @Test func `Telegram's longest name and text are kept whole`() throws {
        let text = String(repeating: "😀", count: 4096)
        let fields = #""from":{"id":7,"first_name":"$"},"text":"\#(text)""#
        let update = try decode(message(fields), String(repeating: "😀", count: 64))
        #expect(sizes(in: update).sorted().suffix(2) == [256, 16 << 10])
        #expect(!update.isTruncated)
    }

    @Test func `Fields beyond the limit for their number are skipped, but not the update ID`()
        throws
    {
        let filler = String(repeating: #""date":0.5,"#, count: UpdateLimits.items)
        let content = message(#""text":"kept",\#(filler)"text":"skipped""#)
        let update = try Update.decode(Array("{\(content),\"update_id\":9}".utf8))
        guard case .message(let found) = update.content else {
            Issue.record("no message")
            return
        }
        #expect(update.id == 9 && found.text == "kept" && update.isTruncated)
    }

    @Test(arguments: [
        "0", "-0", " 12", "-7", "9223372036854775807", "9223372036854775808", "1.5", "1e3", "1E3",
        "-9223372036854775808", "-9223372036854775809", "99999999999999999999", "01", "-", "x", "",
    ])
    func `The lenient and the strict reader of integers agree`(number: String) {
        var strict = JSONScanner(Array(number.utf8))
        var lenient = strict
        #expect(lenient.int64OrStay() == (try? strict.int64()))
    }

    @Test func `Entities beyond the limit for their URLs are dropped whole`() throws {
        let link = #"{"type":"text_link","offset":0,"length":1,"url":"$"}"#
        let list = Array(repeating: link, count: 100).joined(separator: ",")
        let update = try decode(
            message(#""text":"a","entities":[\#(list)]"#), String(repeating: "u", count: 2000))
        #expect(sizes(in: update).filter { $0 > 100 } == Array(repeating: 2000, count: 16))
        #expect(update.isTruncated)
    }
}
