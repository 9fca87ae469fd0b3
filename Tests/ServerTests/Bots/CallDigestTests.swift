import Testing
import Wire

@testable import Bots

/// Which calls of a bot program are identical.
@Suite struct CallDigestTests {
    private func json(_ body: String) -> [UInt8] {
        BotArguments(contentType: "application/json", body: Array(body.utf8)).digest
    }

    private func upload(_ content: String, as name: String, referredBy value: String) -> [UInt8] {
        let boundary = "boundary-\(name)"
        let head = "--\(boundary)\r\nContent-Disposition: form-data; name="
        let field = "\(head)\"media\"\r\n\r\n\(value)\r\n"
        let file = "\(head)\"\(name)\"; filename=\"a.png\"\r\n\r\n\(content)\r\n"
        return BotArguments(
            contentType: Text("multipart/form-data; boundary=\(boundary)"),
            body: Array("\(field)\(file)--\(boundary)--\r\n".utf8)
        ).digest
    }

    @Test func `The arguments count, but not their order or encoding`() {
        let call = json(#"{"chat_id":7,"text":"Hi"}"#)
        #expect(call == BotArguments(query: Array("text=Hi&chat_id=7".utf8)).digest)
        #expect(call != json(#"{"chat_id":8,"text":"Hi"}"#))
        #expect(call != json(#"{"chat_id":7,"tex":"tHi"}"#))
    }

    @Test(arguments: [("attach://", ""), (#"[{"media":"attach:\/\/"#, #""}]"#)])
    func `A file's content counts, but not its random name`(before: String, after: String) {
        let call = upload("one", as: "x1", referredBy: "\(before)x1\(after)")
        #expect(call == upload("one", as: "y22", referredBy: "\(before)y22\(after)"))
        #expect(call != upload("two", as: "x1", referredBy: "\(before)x1\(after)"))
    }
}
