import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// The webhook events of level 4: when they are queued, what they hold and how that is bounded.
@Suite struct ConversationEventTests {
    /// A project with one agent, who is offline, and a webhook.
    private struct Team {
        var world = World.newest
        let ana: AgentID
        let project: ProjectID
        let hook: HookID

        init(_ events: HookEvents = .all, includesContent: Bool = true, hasBot: Bool = false) {
            ana = world.agent("ana", isAdmin: true)
            project = world.project([ana]) {
                $0.mode = .onlineFirst
                $0.messagesPerMinute = 0
                $0.botProgram.enabled = hasBot
            }
            var book = DeskBook()
            book.tags = ["vip", "refund"]
            world.done(.setDeskBook(project, by: nil, book))
            world.done(.beginEpoch(1))
            let settings = HookSettings(
                url: "https://crm.example/h", events: events, includesContent: includesContent)
            hook = HookID(
                world.done(.hooks(.createHook(by: nil, project, settings, sealedSecret: [1]))))
        }

        var waiting: [HookDelivery] { world.state.deliveries(to: hook, after: 0, limit: .max) }
        var kinds: [HookDelivery.Kind] { waiting.map(\.what.kind) }
        var contents: [HookContent] { waiting.compactMap { world.state.content(of: $0, to: hook) } }
        var contentRows: Int { world.rows.keys.count { $0.table == RowTable.hookContent.rawValue } }
        var events: [ConversationEvent] {
            waiting.compactMap { if case .conversation(let event) = $0.what { event } else { nil } }
        }

        @discardableResult mutating func write(_ text: Text = "hello", user: Int64 = 7) -> SessionID
        {
            world.write(project, user: user, text)
        }

        @discardableResult mutating func writeToBot(_ text: Text = "hello") -> SessionID {
            world.updateID += 1
            let update = InboundUpdate(
                project: project, updateID: world.updateID,
                content: .message(world.message(7, text)))
            return SessionID(world.done(.bot(.receive(update, asks: nil))))
        }

        mutating func complete(_ id: SessionID) {
            world.done(.complete(id, by: ana, version: world.version(id)))
        }

        /// Sends the next queued message, with this result.
        @discardableResult mutating func send(_ result: DeliveryResult) -> OutboxID {
            let id = world.due()[0]
            world.done(.startSending([id], epoch: 1))
            world.done(.finishSending(id, epoch: 1, result))
            return id
        }

        func check() throws {
            world.state.checkInvariants()
            #expect(try world.rebuilt() == world.state)
        }
    }

    @Test func `a session's events are in order, each with the version that it made`() throws {
        var team = Team()
        let id = team.write()
        team.world.show(team.ana)
        team.world.done(.giveBack(id, by: team.ana, version: team.world.version(id)))
        team.complete(id)
        team.world.done(.reopen(id, by: team.ana, version: team.world.version(id)))
        team.complete(id)
        team.write()
        #expect(
            team.kinds == [
                .opened, .unassigned, .messageReceived, .assigned, .unassigned, .completed,
                .reopened, .assigned, .completed, .reopened, .assigned, .messageReceived,
            ])
        #expect(team.events.map(\.version) == [1, 1, 1, 3, 5, 7, 7])
        #expect(team.world.version(id) == 7)
        #expect(team.events.map(\.agent) == [nil, nil, nil, team.ana, team.ana, nil, nil])
        #expect(team.events.compactMap(\.queueCause) == [.new, .giveBack])
        for message in team.events.compactMap(\.message) {
            let item = team.world.history(id)[Int(message.ordinal)]
            if case .inbound = item.what {} else { Issue.record("\(item) is not a message") }
        }
        try team.check()
    }

    @Test func `a webhook with the original events gets no other`() {
        var team = Team([.assigned, .completed, .clicked], includesContent: false)
        team.world.show(team.ana)
        let id = team.write()
        team.world.done(.reply(id, by: team.ana, text: "hi"))
        team.send(.sent(messageID: 9))
        team.world.done(.setTags(id, by: team.ana, add: ["vip"], remove: []))
        team.complete(id)
        #expect(team.kinds == [.assigned, .completed] && team.contentRows == 0)
    }

    @Test func `a reply is reported when its delivery ends, not when it is retried`() throws {
        var team = Team([HookEvents(of: .messageSent), HookEvents(of: .messageFailed)])
        team.world.show(team.ana)
        let id = team.write()
        team.world.done(.reply(id, by: team.ana, text: "one"))
        team.send(.retry(notBefore: team.world.time, reason: "429"))
        #expect(team.waiting.isEmpty)
        let outbox = team.send(.uncertain(reason: "timeout"))
        team.world.done(.finishSending(outbox, epoch: 1, .sent(messageID: 9)))
        team.world.done(.reply(id, by: team.ana, text: "two"))
        team.send(.failed(reason: "refused", unreachable: nil))
        #expect(team.kinds == [.messageFailed, .messageSent, .messageFailed])
        #expect(team.events.map(\.isUncertain) == [true, false, false])
        #expect(team.events.allSatisfy { $0.agent == team.ana && $0.message?.from == .agent })
        #expect(team.contents.map(\.text) == ["one", "one", "two"])
        #expect(team.contents.map(\.failure) == ["timeout", "", "refused"])
        try team.check()
    }

    @Test func `without the opt-in no text is stored, but tags are`() {
        var team = Team(includesContent: false)
        let id = team.write()
        #expect(team.kinds.contains(.messageReceived) && team.contentRows == 0)
        team.world.done(.setTags(id, by: team.ana, add: ["vip"], remove: []))
        team.world.done(.setTags(id, by: team.ana, add: ["vip"], remove: []))
        team.world.done(.setTags(id, by: team.ana, add: ["refund"], remove: ["vip"]))
        #expect(team.contents.map(\.tagsBefore) == [[], ["vip"]])
        #expect(team.contents.map(\.tags) == [["vip"], ["refund"]])
    }

    @Test func `notes, withheld text and blocked customers' messages are not sent`() {
        var team = Team()
        var update = InboundUpdate(
            project: team.project, updateID: 1, content: .message(team.world.message(7, "casino")))
        update.verdict = Verdict(.confirm, version: 1, rule: "casino")
        let id = SessionID(team.world.done(.update(update)))
        team.world.done(.addNote(id, by: team.ana, text: "private"))
        team.world.done(.addRemark(id, by: team.ana, text: "team"))
        team.world.done(
            .transfer(
                id, by: team.ana, to: team.ana, version: team.world.version(id), remark: "transfer",
                confirmed: true))
        team.world.done(.bar(TelegramID(7), of: team.project, by: team.ana, true))
        team.write("spam")
        #expect(team.events.compactMap(\.message?.kind) == ["withheld"] && team.contentRows == 0)
    }

    @Test func `erasure hides the text of every session at once, and then deletes it`() throws {
        var team = Team(HookEvents(of: .messageReceived))
        team.world.change(team.project) { $0.reopenMilliseconds = 0 }
        let first = team.write("first")
        team.complete(first)
        #expect(team.write("second") != first)
        team.write("other", user: 8)
        let erasure = team.world.done(
            .erasure(.eraseCustomer(TelegramID(7), of: team.project, by: team.ana)))
        #expect(team.waiting.count == 3 && team.contents.map(\.text) == ["other"])
        let items = team.world.history(first).map(\.withoutWords)
        team.world.done(.erasure(.eraseSession(ErasureID(erasure), first, from: 0, items)))
        #expect(team.contentRows == 1)
        try team.check()
    }

    @Test func `retention, delivery and the webhook's removal each delete text`() throws {
        var team = Team(HookEvents(of: .messageReceived))
        team.world.change(team.project) { $0.sessionRetentionMilliseconds = 1000 }
        let old = team.write("old")
        team.complete(old)
        team.write("delivered", user: 8)
        team.write("pending", user: 9)
        team.world.pass(milliseconds: 2000)
        team.world.done(.retention(.expireSessions([old], at: team.world.time)))
        #expect(team.waiting.count == 3 && team.contentRows == 2)
        let report = HookReport(
            hook: team.hook, sequence: team.waiting[1].sequence, failures: 0, result: .delivered)
        team.world.done(.hooks(.finishDeliveries([report])))
        #expect(team.contents.map(\.text) == ["pending"] && team.contentRows == 1)
        try team.check()
        team.world.done(.hooks(.removeHook(team.hook, by: nil)))
        #expect(team.contentRows == 0)
    }

    @Test(.tags(.slow), arguments: [1, 4096])
    func `a flood of messages displaces only messages`(bytes: Int) throws {
        var team = Team([.assigned, .completed, HookEvents(of: .messageReceived)])
        team.world.show(team.ana)
        let text = Text(String(repeating: "x", count: bytes))
        let kept = min(Hook.Limits.pending - 1, Hook.Limits.contentBytes / bytes)
        for _ in 0..<kept + 5 { team.write(text) }
        #expect(team.kinds.first == .assigned && team.waiting.count == kept + 1)
        #expect(team.events.first?.message?.ordinal == 5 && team.contentRows == kept)
        #expect(team.world.state.hook(team.hook)?.dropped == 5)
        try team.check()
    }

    @Test func `new events and the opt-in need level 4`() {
        let url: Text = "https://crm.example/h"
        func level(_ settings: HookSettings) -> FeatureLevel {
            Command.hooks(.updateHook(HookID(1), by: nil, settings, sealedSecret: [])).level
        }
        #expect(
            level(HookSettings(url: url, events: [.assigned, .completed, .clicked])) == .second)
        #expect(level(HookSettings(url: url, events: .assigned, includesContent: true)) == .fourth)
        for kind in HookDelivery.Kind.allCases where kind.rawValue > HookDelivery.Kind.ping.rawValue
        {
            let events = HookEvents(of: kind)
            let expected: FeatureLevel = HookEvents.ofCustomers.contains(events) ? .sixth : .fourth
            #expect(level(HookSettings(url: url, events: events)) == expected)
        }
        #expect(
            [.assigned, .completed, .clicked, .overdue, .ping].map(HookEvents.init(of:))
                == [.assigned, .completed, .clicked, .overdue, []])
    }

    // MARK: Conversations with the bot

    @Test func `a conversation that the bot handles alone has no routing events`() throws {
        var team = Team(hasBot: true)
        team.world.show(team.ana)
        team.writeToBot("menu")
        team.world.pass(milliseconds: 3_600_000)
        team.writeToBot("again")
        #expect(
            team.kinds == [.opened, .messageReceived, .botCompleted, .reopened, .messageReceived])
        #expect(team.events.allSatisfy { $0.isWithBot })
        try team.check()
    }

    @Test func `a handover reports its cause and tags but not its note`() throws {
        var team = Team(hasBot: true)
        let id = team.writeToBot()
        let chat = Chat(project: team.project, user: TelegramID(7))
        team.world.done(
            .bot(.handOver(chat, HandoverRequest(.program, tags: ["vip"], note: "secret"))))
        team.world.done(.bot(.returnToBot(id, by: team.ana, version: team.world.version(id))))
        team.world.done(.claim(id, by: team.ana, version: team.world.version(id)))
        #expect(
            team.kinds == [
                .opened, .messageReceived, .tagged, .handover, .unassigned, .returnedToBot,
                .handover, .assigned,
            ])
        #expect(team.events.map(\.isWithBot) == [true, true, true, false, false, true, false])
        #expect(team.events.compactMap(\.handoverCause) == [.program, .agent])
        #expect(team.events.suffix(2).map(\.agent) == [team.ana, team.ana])
        #expect(team.contents.map(\.text) == ["hello", ""] && team.contents[1].tags == ["vip"])
        try team.check()
    }
}
