import Testing
import Wire

@testable import Routing
@testable import RoutingModel

private typealias Shop = ProgramBacklogTests.Shop

extension ProgramBacklogTests.Shop {
    fileprivate var privateChat: Chat { Chat(project: project, user: TelegramID(1)) }

    /// Returns whether the program gets the customer's message or edit.
    @discardableResult fileprivate mutating func says(_ id: Int64, isEdit: Bool = false) -> Bool {
        var message = world.message(1)
        message.messageID = id
        world.updateID += 1
        let inbound = InboundUpdate(
            project: project, updateID: world.updateID,
            content: isEdit ? .edit(message) : .message(message))
        let text = "\(world.updateID)"
        let update = ProgramUpdate(
            kind: isEdit ? "edited_message" : "message", role: isEdit ? .change : .message, lane: 1,
            user: TelegramID(1), fields: Array(text.utf8))
        let asks = world.state.handoverCause(of: inbound)
        world.done(.program(.update(inbound, asks: asks, update)))
        return queued.last == text
    }

    /// Whether the program sees the word "secret" in these members of a message.
    fileprivate func shows(_ members: String, chat: Int = 1) -> Bool {
        var copy = self
        copy.send(#""message":{"chat":{"id":\#(chat)},\#(members)}"#, .other)
        #expect(copy.queued.count == queued.count + 1)
        return copy.queued.last?.contains("secret") == true
    }

    fileprivate func shows(message id: Int64, as name: String = "reply_to_message") -> Bool {
        shows(#""\#(name)":{"message_id":\#(id),"text":"secret"},"quote":{"text":"secret"}"#)
    }
}

/// A program sees a private chat's message again only if it has got or sent that message.
@Suite struct ProgramDisclosureTests {
    @Test(arguments: ["reply_to_message", "pinned_message", "checklist_message"])
    func `Only the program's own conversation is copied`(name: String) throws {
        var shop = Shop()
        shop.says(1)
        shop.world.done(.botCall(.record(shop.privateChat, BotMessage(.sent, messageID: 2))))
        let session = shop.handOver()
        // The agent's reply has the ID 4.
        shop.says(3)
        shop.world.done(.complete(session, by: shop.admin, version: shop.world.version(session)))
        shop.says(5)
        let shown = (Int64(1)...6).filter { shop.shows(message: $0, as: name) }
        #expect(shown == [1, 2, 5])
        try shop.check()
    }

    @Test(arguments: ["limit", "block", "erasure"])
    func `A discarded or erased message stays hidden, and its edit reaches a person`(way: String) {
        var shop = Shop()
        let user = TelegramID(1)
        shop.world.change(shop.project) { $0.messagesPerMinute = way == "limit" ? 1 : 0 }
        shop.says(1)
        if way == "block" { shop.world.done(.bar(user, of: shop.project, by: shop.admin, true)) }
        if way == "erasure" { _ = shop.handOver() }
        shop.says(2)
        if way == "block" { shop.world.done(.bar(user, of: shop.project, by: shop.admin, false)) }
        if way == "erasure" {
            shop.world.done(.erasure(.eraseCustomer(user, of: shop.project, by: shop.admin)))
        }
        shop.world.change(shop.project) { $0.messagesPerMinute = 0 }
        shop.says(3)
        #expect(!shop.shows(message: 2) && shop.shows(message: 3))
        let passed = [shop.says(3, isEdit: true), shop.says(2, isEdit: true)]
        #expect(passed == [true, false] && shop.world.state.isWithPerson(shop.privateChat))
    }

    @Test func `An excerpt whose source is not identified is hidden`() {
        var shop = Shop()
        shop.says(1)
        let nested = #""pinned_message":{"message_id":1,"quote":{"text":"secret"}}"#
        #expect(!shop.shows(nested) && shop.shows(nested, chat: -5))
        let external = #""quote":{"text":"secret"},"external_reply":{"origin":{}"#
        for chat in [1, -5] {
            #expect(!shop.shows(external + "}", chat: chat))
            #expect(shop.shows(external + #","chat":{"id":-6},"message_id":9}"#, chat: chat))
        }
    }

    @Test func `Groups and Business chats hide only the messages of blocked people`() {
        var shop = Shop()
        let reply = #""reply_to_message":{"message_id":9,"from":{"id":2},"text":"secret"}"#
        #expect(shop.shows(reply, chat: -5))
        #expect(shop.shows(reply + #","business_connection_id":"b""#))
        shop.world.done(.bar(TelegramID(2), of: shop.project, by: shop.admin, true))
        #expect(!shop.shows(reply, chat: -5))
    }

    @Test func `The oldest message is forgotten first`() {
        var shop = Shop()
        for id in 1...Int64(Session.maxKnownMessages + 1) { shop.says(id * 1000) }
        #expect(!shop.shows(message: 1000) && shop.shows(message: 2000))
    }
}
