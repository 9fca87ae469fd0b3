import Bots
import HTTP
import Routing
import Testing
import Wire

@testable import Server

/// Reading a bot program's call, and what the history keeps of it.
@Suite struct ProgramCallTests {
    private func arguments(json: String, query: String = "") -> BotArguments {
        BotArguments(
            query: Array(query.utf8), contentType: "Application/JSON", body: Array(json.utf8))
    }

    private func messages(_ method: Text, _ json: String, result: String) -> [BotMessage] {
        BotMessage.all(
            by: ProgramMethod(method)!, arguments(json: json), .botResult(json: Array(result.utf8))
        ).map(\.message)
    }

    private func result(_ fields: String, id: Int = 9, chat: Int = 7) -> String {
        let type = chat > 0 ? "private" : "group"
        return #"{"message_id":\#(id),"from":{"id":1,"is_bot":true},"date":1700000000,"#
            + #""chat":{"id":\#(chat),"type":"\#(type)"},\#(fields)}"#
    }

    @Test func `values are texts, and the first of a name counts`() {
        let read = arguments(
            json: #"{"a":2,"b":" 7 ","c":[1, 2],"d":null,"e":true,"b":8}"#, query: "a=1&f=YES")
        #expect(read["a"] == "1" && read.int("b") == 7 && read.json("c") == [1, 2])
        #expect(read["d"] == nil && read.bool("e") && read.bool("f") && !read.isMalformed)
        let broken = arguments(json: #"{"chat_id":7,"text":"#)
        #expect(broken.isMalformed && broken.int("chat_id") == 7)
        #expect(!arguments(json: "[]").isMalformed)
    }

    @Test func `a multipart body has fields after its files`() {
        let part = "--b\r\nContent-Disposition: form-data; name="
        let body =
            part + "photo; filename=a\r\n\r\n--c\r\n" + part + "\"chat_id\"\r\n\r\n7\r\n--b--"
        let read = BotArguments(
            contentType: "multipart/form-data; boundary=\"b\"", body: Array(body.utf8))
        #expect(read.int("chat_id") == 7 && read["photo"] == nil && read.fileNames == ["photo"])
    }

    @Test func `a file's path is decoded once and encoded again`() {
        let request = HTTPRequest(method: .get, target: "/api/telegram/file/bot1%3Aa/x%2Fy%20z%3F")
        #expect(ProgramPath(request)?.token == "1:a")
        #expect(ProgramPath(request)?.target == .file(Array("/x/y%20z%3F".utf8)))
    }

    @Test func `an album, an invoice and a forward are kept like a customer's`() {
        let photo = #""media_group_id":"g","photo":[{"file_id":"f","width":9,"height":9}]"#
        let album = messages(
            "sendMediaGroup", "{}", result: "[\(result(photo)),\(result(photo, id: 10))]")
        #expect(album.map(\.messageID) == [9, 10])
        #expect(album.allSatisfy { $0.kind == "photo" && $0.fileID == "f" })
        #expect(album.allSatisfy { $0.extras.album == "g" && $0.extras.context == nil })
        let invoice = result(#""invoice":{"title":"Tea","currency":"XTR","total_amount":5}"#)
        let summary = messages("sendInvoice", "{}", result: invoice).first?.text.string
        #expect(summary?.hasPrefix("Invoice: Tea") == true)
        let origin = #""text":"a","forward_origin":{"type":"hidden_user","sender_user_name":"N"}"#
        let forward = messages("forwardMessage", "{}", result: result(origin))
        #expect(forward.first?.extras.context?.forwardedFrom?.name == "N")
    }

    @Test func `nothing is kept of groups, business chats, inline messages and drafts`() {
        let text = #""text":"a""#
        #expect(messages("sendMessage", "{}", result: result(text, chat: -7)).isEmpty)
        let business = #"{"chat_id":7,"business_connection_id":"b"}"#
        #expect(messages("sendMessage", business, result: result(text)).isEmpty)
        #expect(messages("editMessageText", #"{"inline_message_id":"i"}"#, result: "true").isEmpty)
        #expect(messages("sendMessageDraft", #"{"chat_id":7}"#, result: "true").isEmpty)
        #expect(messages("deleteMessage", #"{"chat_id":-7,"message_id":1}"#, result: "true") == [])
    }

    @Test func `a keyboard beyond the limit is cut`() {
        let rows = Array(repeating: #"["a","b"]"#, count: 200).joined(separator: ",")
        let kept = messages(
            "sendMessage", #"{"reply_markup":{"keyboard":[\#(rows)]}}"#,
            result: result(#""text":"a""#))
        #expect(kept.first?.buttons.joined().count == 300)
    }

    @Test func `wrong tokens are limited per network, and the allowance returns`() {
        var gate = ProgramGate()
        let allowed = (0..<25).count { _ in gate.allowsFailure(from: "192.0.2.1", now: 0) }
        let other = gate.allowsFailure(from: "192.0.2.2", now: 0)
        let later = gate.allowsFailure(from: "192.0.2.1", now: 3_000_000_000)
        #expect(allowed == 20 && other && later)
    }
}
