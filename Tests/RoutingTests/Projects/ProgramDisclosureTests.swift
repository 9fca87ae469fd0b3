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
        copy.send(#""message":{"chat":{"id":\#(chat)},"from":{"id":1},\#(members)}"#, .other)
        #expect(copy.queued.count == queued.count + 1)
        return copy.queued.last?.contains("secret") == true
    }

    fileprivate func shows(message id: Int64, as name: String = "reply_to_message") -> Bool {
        shows(#""\#(name)":{"message_id":\#(id),"text":"secret"},"quote":{"text":"secret"}"#)
    }
}

/// A program sees no copy of a message that was kept from it, and every other copy.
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
        let shown = (Int64(1)...5).filter { shop.shows(message: $0, as: name) }
        #expect(shown == [1, 2, 5])
        try shop.check()
    }

    @Test func `A press keeps a menu from before the bot moved`() {
        var shop = Shop()
        shop.says(5)
        _ = shop.handOver()
        for id in [1, 6] {
            let press =
                #""callback_query":{"message":{"message_id":\#(id),"chat":{"id":1},"text":"Menu"}}"#
            shop.send(press, .press, kind: "callback_query")
            #expect(shop.queued.last == press)
        }
    }

    @Test(
        arguments: [false, true], [DeliveryResult.sent(messageID: 3), .uncertain(reason: "lost")])
    func `A reply that arrives after Complete is hidden`(isSlow: Bool, result: DeliveryResult)
        throws
    {
        var shop = Shop()
        shop.world.done(.beginEpoch(1))
        shop.says(1)
        let session = shop.handOver()
        shop.world.done(.claim(session, by: shop.admin, version: shop.world.version(session)))
        let id = OutboxID(shop.world.done(.reply(session, by: shop.admin, text: "Hello")))
        shop.world.done(.startSending([id], epoch: 1))
        shop.world.done(.complete(session, by: shop.admin, version: shop.world.version(session)))
        // Only a known ID tells that the reply is newer than a message that arrives after it.
        let writesFirst = isSlow || !result.isSent
        if writesFirst { shop.says(2) }
        shop.world.done(.finishSending(id, epoch: 1, result))
        if !writesFirst { shop.says(2) }
        shop.says(4)
        let shown = (Int64(1)...5).filter { shop.shows(message: $0) }
        #expect(shown == [1, 2, 4, 5])
        try shop.check()
    }

    @Test func `During a handover, a notice is shown and a reply is not`() throws {
        var shop = Shop()
        shop.world.done(.beginEpoch(1))
        shop.says(1)
        let session = shop.handOver()
        shop.world.done(.claim(session, by: shop.admin, version: shop.world.version(session)))
        let notice = Command.notice("Shipped", to: shop.privateChat, by: shop.admin)
        let reply = Command.reply(session, by: shop.admin, text: "Hello")
        for (number, command) in zip(Int64(2)..., [reply, notice, reply]) {
            let id = OutboxID(shop.world.done(command))
            shop.world.done(.startSending([id], epoch: 1))
            shop.world.done(.finishSending(id, epoch: 1, .sent(messageID: number)))
        }
        let shown = (Int64(1)...5).filter { shop.shows(message: $0) }
        #expect(shown == [1, 3])
        try shop.check()
    }

    @Test(arguments: [false, true])
    func `A broadcast after a handover is shown`(isEvicted: Bool) throws {
        var m = Mailing()
        m.world.change(m.project) { ($0.sealedToken, $0.botProgram.enabled) = ([7], true) }
        let session = m.session(1).id
        if isEvicted { m.evict() }
        m.begin()
        m.apply(m.batch(1))
        m.deliver(1, .sent(messageID: 900))
        try m.checkRestart()
        if isEvicted {
            m.world.done(.eviction(.restore([m.world.evicted(session)], readAt: m.world.index)))
        }
        let hidden = (Int64(899)...901).filter {
            m.world.state.isUnshared($0, by: TelegramID(1), in: m.project)
        }
        #expect(hidden == [899, 901])
        try m.checkRestart()
    }

    @Test(arguments: ["limit", "block"])
    func `A discarded message stays hidden`(way: String) {
        var shop = Shop()
        let user = TelegramID(1)
        shop.world.change(shop.project) { $0.messagesPerMinute = way == "limit" ? 1 : 0 }
        shop.says(1)
        if way == "block" { shop.world.done(.bar(user, of: shop.project, by: shop.admin, true)) }
        shop.says(2)
        shop.says(4)
        shop.world.done(.botCall(.record(shop.privateChat, BotMessage(.sent, messageID: 3))))
        if way == "block" { shop.world.done(.bar(user, of: shop.project, by: shop.admin, false)) }
        shop.world.change(shop.project) { $0.messagesPerMinute = 0 }
        shop.says(5)
        let shown = (Int64(1)...6).filter { shop.shows(message: $0) }
        #expect(shown == [1, 3, 5, 6])
    }

    @Test func `Without a handover, old and unrecorded messages pass`() throws {
        var shop = Shop(level: .fifth)
        shop.says(10)
        shop.world.done(.raiseLevel(to: .sixth))
        shop.world.change(shop.project) { $0.messagesPerMinute = 0 }
        for id in Int64(1)...250 { shop.says(id * 100) }
        for id: Int64 in [1, 10, 100, 25_001] {
            #expect(shop.shows(message: id))
            let isPassed = shop.says(id, isEdit: true)
            #expect(isPassed)
        }
        #expect(shop.shows(#""quote":{"text":"secret"},"external_reply":{"origin":{}}"#))
        #expect(shop.shows(#""pinned_message":{"message_id":1,"quote":{"text":"secret"}}"#))
        try shop.check()
    }

    @Test func `A bot that has just moved gets quotes and edits`() {
        var shop = Shop()
        #expect(shop.shows(message: 1))
        let isPassed = shop.says(1, isEdit: true)
        #expect(isPassed && !shop.world.state.isWithPerson(shop.privateChat))
    }

    @Test func `A handover from before level 6 stays hidden`() {
        var shop = Shop(level: .fifth)
        shop.says(1)
        let session = shop.handOver()
        shop.says(2)
        shop.world.done(.complete(session, by: shop.admin, version: shop.world.version(session)))
        shop.world.done(.raiseLevel(to: .sixth))
        shop.says(4)
        let shown = (Int64(2)...4).filter { shop.shows(message: $0) }
        #expect(shown == [4])
    }

    @Test func `A pin restores the customer's evicted session`() {
        var shop = Shop()
        shop.says(1)
        let session = shop.handOver()
        shop.world.done(.complete(session, by: shop.admin, version: shop.world.version(session)))
        shop.world.pass(milliseconds: 30 * 86_400_000)
        shop.world.done(.eviction(.evict(shop.world.evictable)))
        let inbound = InboundUpdate(
            project: shop.project, updateID: 99, content: .unsupported(kind: "message"))
        let pin = ProgramUpdate(
            kind: "message", role: .other, lane: 1, user: TelegramID(1),
            fields: Array(#""message":{"pinned_message":{}}"#.utf8))
        let command = Command.program(.update(inbound, asks: nil, pin))
        #expect(shop.world.state.evictedSessions(neededBy: command) == [session])
    }

    @Test func `An excerpt whose source is not identified is hidden`() {
        var shop = Shop()
        shop.says(1)
        _ = shop.handOver()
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

    @Test func `The oldest ranges are joined first`() {
        var shop = Shop()
        shop.says(1)
        _ = shop.handOver()
        for id in 1...Int64(UnsharedMessages.maxRanges) {
            let message = BotMessage(.sent, messageID: id * 10)
            shop.world.done(.botCall(.record(shop.privateChat, message)))
        }
        let shown = [Int64(1), 2, 10, 11, 20].filter { shop.shows(message: $0) }
        #expect(shown == [1, 20])
    }
}
