import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// An erased customer leaves other people's updates in a bot program's backlog.
@Suite struct UpdateRedactionTests {
    private static let user: Int64 = 700_123
    private static let person =
        #"{"id":700123,"is_bot":false,"first_name":"Ada","last_name":"L","username":"customer"}"#
    private static let nobody = #"{"id":0,"is_bot":false,"first_name":"Deleted Account"}"#

    /// What a group message's members become when the customer is erased.
    private func erasing(_ members: String, level: FeatureLevel = .newest) throws -> String {
        var world = World()
        world.done(.raiseLevel(to: level))
        let admin = world.agent("admin", isAdmin: true)
        let project = world.project([admin])
        world.write(project, user: Self.user)
        world.change(project) { $0.botProgram.enabled = true }
        let head = #""message":{"message_id":1,"#
        let update = ProgramUpdate(
            kind: "message", role: .other, lane: -5, user: TelegramID(8),
            fields: Array((head + members + "}").utf8))
        let inbound = InboundUpdate(
            project: project, updateID: 900, content: .unsupported(kind: "message"))
        world.done(.program(.update(inbound, asks: nil, update)))
        world.done(.erasure(.eraseCustomer(TelegramID(Self.user), of: project, by: admin)))
        world.state.checkInvariants()
        let backlog = world.state.program(of: project).backlog
        #expect(try world.rebuilt().program(of: project).backlog == backlog)
        let fields = try #require(backlog.first).update.fields
        return Text(Array(fields.dropFirst(head.utf8.count).dropLast())).string
    }

    private static let cases: [(String, String)] = [
        (
            #""new_chat_members":[{"id":8},\#(person)]"#,
            #""new_chat_members":[{"id":8},\#(nobody)]"#
        ),
        (
            #""forward_origin":{"sender_user":\#(person)},"photo":[],"caption":"secret""#,
            #""forward_origin":{"sender_user":\#(nobody)},"text":"[erased]""#
        ),
        (
            #""forward_origin":{"sender_user_name":"Customer"},"text":"secret""#,
            #""forward_origin":{"sender_user_name":"Deleted Account"},"text":"[erased]""#
        ),
        (
            #""external_reply":{"origin":{"sender_user_name":"Customer"}},"quote":{"text":"s"}"#,
            #""external_reply":{"origin":{"sender_user_name":"Deleted Account"}}"#
        ),
        (
            #""text":"@ada_old","new_chat_members":[{"id":700123,"username":"Ada_Old"}]"#,
            #""text":"@*******","new_chat_members":[{"id":0}]"#
        ),
        (
            #""reply_to_message":{"message_id":2,"from":\#(person),"text":"secret"},"#
                + #""quote":{"text":"sec"},"text":"Mine""#,
            #""reply_to_message":{"message_id":2,"from":\#(nobody),"text":"[erased]"},"#
                + #""text":"Mine""#
        ),
        (
            #""external_reply":{"origin":{"sender_user":\#(person)},"photo":[]},"quote":{}"#,
            #""external_reply":{"origin":{"sender_user":\#(nobody)}}"#
        ),
        (
            #""contact":{"phone_number":"+49","first_name":"Ada","vcard":"v","user_id":700123}"#,
            #""contact":{"phone_number":"","first_name":"Deleted Account","user_id":0}"#
        ),
        (
            #""users_shared":{"users":[{"user_id":700123,"username":"a"}],"user_ids":[700123,8]}"#,
            #""users_shared":{"users":[{"user_id":0}],"user_ids":[0,8]}"#
        ),
        (
            #""caption":"😀 Ada","caption_entities":[{"offset":3,"length":3,"user":\#(person)}]"#,
            #""caption":"😀 ***","caption_entities":[{"offset":3,"length":3,"user":\#(nobody)}]"#
        ),
        (
            #""text":"Ada","entities":[{"offset":0,"length":99,"url":"tg://user?id=700123"}]"#,
            #""text":"***","entities":[{"offset":0,"length":99,"url":"tg://user?id=000000"}]"#
        ),
        (
            #""text":"@Customer t.me/customer ban:700123""#,
            #""text":"@******** t.me/******** ban:000000""#
        ),
    ]

    @Test(arguments: UpdateRedactionTests.cases)
    func `The customer is removed wherever an update names them`(before: String, after: String)
        throws
    {
        #expect(try erasing(before) == after)
    }

    @Test func `What only resembles the customer stays byte for byte`() throws {
        let members =
            #""text": "customer @customers a@customer.de 7001234","file_id":"x-700123","#
            + #""total_amount":700123,"forward_origin":{"sender_user_name":"Other"}"#
        #expect(try erasing(members) == members)
    }

    @Test func `A group member's names are taken from any update`() {
        let own = ProgramUpdate(
            kind: "message_reaction", role: .other, lane: -5, user: TelegramID(Self.user),
            fields: Array(#""message_reaction":{"user":\#(Self.person)}"#.utf8))
        let queued = QueuedUpdate(
            id: 1, at: LogTime(milliseconds: 0), awaitsAnswer: false, update: own)
        let redaction = UpdateRedaction(
            of: TelegramID(Self.user), nil, seenIn: [queued.update.fields])
        let forward = #""message":{"message_id":1,"forward_origin":{"sender_user_name":"Ada L"}}"#
        #expect(Text(redaction.redacted(Array(forward.utf8)) ?? []).string.contains("[erased]"))
        let fields = redaction.redacted(Array(#""message":{"text":"@customer"}"#.utf8))
        #expect(Text(fields ?? []).string == #""message":{"text":"@********"}"#)
    }

    @Test func `Level 4 leaves the updates of others alone`() throws {
        let members = #""left_chat_member":\#(Self.person)"#
        #expect(try erasing(members, level: .fourth) == members)
    }
}
