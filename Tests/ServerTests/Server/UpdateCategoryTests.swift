import Routing
import Telegram
import Testing
import Wire

@testable import Server

/// The pure parts of the `UpdatePipeline`.
@Suite struct UpdateCategoryTests {
    private static let person = #""from":{"id":7,"is_bot":false,"first_name":"Ada"}"#
    private static let linkCode = AccountLinkCode(newFor: AgentID(3)).payload

    private static func message(_ content: String, in chat: String = #""id":7,"type":"private""#)
        -> String
    {
        #"{"message_id":1,"date":1,"chat":{\#(chat)},\#(person),\#(content)}"#
    }

    private static let linkStart = message(#""text":"/start \#(linkCode)""#)
    private static let testCode = BotTestCode().text
    private static let testStart = message(#""text":"/start \#(testCode)""#)
    private static let inGroup = message(#""text":"hi""#, in: #""id":-9,"type":"group""#)
    private static let press = #"{"id":"5",\#(person),"data":"d"}"#

    private func classify(
        _ field: String, _ json: String, usesChats: Bool = true
    ) throws -> UpdateCategory {
        let body = Array(#"{"update_id":1,"\#(field)":\#(json)}"#.utf8)
        return UpdateCategory(
            try Update.decode(body), body: body, usesConnectedChats: usesChats)
    }

    private func name(_ category: UpdateCategory) -> String {
        String("\(category)".prefix { $0 != "(" })
    }

    @Test(arguments: [
        ("message", message(#""text":"hi""#), "message"),
        ("message", message(#""text":"/start ad""#), "message"),
        ("message", message(#""hologram":{}"#), "unsupported"),
        ("message", linkStart, "accountLink"),
        ("message", inGroup, "connectedChat"),
        ("edited_message", message(#""text":"hi""#), "change"),
        ("edited_message", linkStart, "accountLink"),
        ("callback_query", press, "press"),
        ("message", testStart, "botTest"),
        ("edited_message", testStart, "botTest"),
        ("message", message(#""text":"/start rh-test-summer""#), "message"),
        ("callback_query", #"{"id":"5",\#(person),"data":"\#(testCode)"}"#, "botTest"),
        ("poll", #"{"id":"1"}"#, "unsupported"),
    ])
    func `Each kind of update has its category`(field: String, json: String, expected: String)
        throws
    {
        #expect(name(try classify(field, json)) == expected)
    }

    @Test func `Groups need a project that uses them`() throws {
        #expect(name(try classify("message", Self.inGroup, usesChats: false)) == "unsupported")
    }

    @Test func `Only a press and an unsupported update have a follow-up`() throws {
        #expect(try classify("poll", "{}").followUp == .countUnsupported(kind: "poll"))
        #expect(try classify("callback_query", Self.press).followUp != nil)
        #expect(try classify("message", Self.message(#""text":"hi""#)).followUp == nil)
    }

    @Test func `Telegram is asked to retry soon only if that can help`() {
        let table: [(UpdateOutcome, Int)] = [
            (.accepted(result: 0), 200), (.duplicate, 200), (.parked, 200), (.ignored, 200),
            (.rejected("why"), 200), (.tooLarge, 200), (.malformed("why"), 400),
            (.wrongSecret, 401),
            (.unknownProject, 404), (.wrongMethod, 405), (.archived, 409), (.archiving, 503),
            (.refused("why"), 503), (.postponed("why"), 503),
        ]
        for (outcome, status) in table {
            #expect(outcome.response.status == status)
            #expect((outcome.response.headers.first("Retry-After") != nil) == (status == 503))
        }
    }
}
