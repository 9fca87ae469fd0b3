import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// A chat has one speaker at a time: the project's bot or a person.
@Suite struct HandoverTests {
    /// Two online agents and a manager, in a project with a bot. Customer 7 writes.
    private struct Shop {
        var world: World
        let (ana, ben, boss): (AgentID, AgentID, AgentID)
        let project: ProjectID
        var messageID: Int64 = 0

        init(in start: World = .newest, _ change: (inout ProjectSettings) -> Void = { _ in }) {
            world = start
            (ana, ben) = (world.agent("ana"), world.agent("ben"))
            boss = world.agent("boss", isAdmin: true)
            project = world.project([ana, ben]) {
                $0.botUsername = "Shop_bot"
                $0.botProgram.enabled = true
                $0.botProgram.handoverCommands = ["/agent"]
                $0.botProgram.idleSeconds = 10
                change(&$0)
            }
            world.show(ana, ben)
        }

        var chat: Chat { Chat(project: project, user: TelegramID(7)) }
        var id: SessionID { world.state.latestSession(project: project, user: chat.user)! }
        var session: Session { world.state.session(id)! }
        var items: [HistoryItem.What] { world.history(id).map(\.what) }

        /// Applies an update, and returns whether the bot may see it.
        @discardableResult mutating func send(_ content: InboundUpdate.Content) -> Bool {
            world.updateID += 1
            let update = InboundUpdate(project: project, updateID: world.updateID, content: content)
            let asks = world.state.handoverCause(of: update)
            var copy = world.state
            copy.now = Moment(index: world.index + 1, time: world.time)
            let isForBot = copy.receiveForBot(update, asks: asks).isForBot
            world.done(.bot(.receive(update, asks: asks)))
            return isForBot
        }

        @discardableResult
        mutating func write(_ text: Text = "hi", kind: Text = "text", user: Int64 = 7) -> Bool {
            var message = world.message(user, text)
            messageID += 1
            (message.messageID, message.kind) = (messageID, kind)
            return send(.message(message))
        }

        /// Whether the bot would get an edit of a message. Nothing changes.
        func passesEdit(_ number: Int64) -> Bool {
            var copy = self
            return copy.edit(number)
        }

        mutating func edit(_ number: Int64) -> Bool {
            var message = world.message(7, "changed")
            message.messageID = number
            return send(.edit(message))
        }

        @discardableResult mutating func press(_ data: Text) -> Bool {
            send(.callback(user: chat.user, data: data))
        }

        @discardableResult mutating func returnToBot(by agent: AgentID) -> Outcome {
            world.apply(.bot(.returnToBot(id, by: agent, version: session.version)))
        }

        mutating func greet() {
            var book = DeskBook()
            (book.welcome, book.nobodyAvailable, book.tags) = ("Welcome", "Please wait", ["vip"])
            world.done(.setDeskBook(project, by: nil, book))
        }

        var outbox: [Text] { world.state.outbox(of: chat).map(\.text) }
    }

    @Test func `A conversation with the bot is no work for anybody, and ends when idle`() throws {
        var shop = Shop { $0.replyTargetMilliseconds = 1000 }
        shop.greet()
        #expect(shop.write() == true)
        shop.world.pass(milliseconds: 9000)
        #expect(shop.press("order:1") == true)
        shop.world.pass(milliseconds: 9000)
        #expect(shop.session.state == .bot && shop.session.isBotOnly && !shop.session.isOverdue)
        #expect(shop.world.state.canSee(shop.ana, shop.id))
        for isOver in [false, true] {
            let state = shop.world.state
            let counts = state.sessionCounts(seenBy: shop.boss, in: shop.project)
            #expect((counts.all, counts.completed, counts.bot) == (0, 0, isOver ? 0 : 1))
            let load = try #require(state.projectLoads(at: shop.world.time).first)
            #expect(
                (load.assignedSessions, load.waitingSessions, load.unanswered.count) == (0, 0, 0))
            #expect(shop.outbox.isEmpty && shop.world.decisions.isEmpty)
            try shop.world.checkRestart()
            shop.world.pass(milliseconds: 1000)
        }
        #expect(shop.session.state == .completed && shop.items.last == .botEnded(by: nil))
        let first = shop.id
        #expect(shop.write() == true)
        #expect(shop.id == first && shop.session.state == .bot)
    }

    @Test(arguments: [
        ("/agent", true), ("/Agent@shop_BOT my order", true), ("/agent\nplease", true),
        ("/agents", false), ("/agent@other_bot", false), ("/agent@", false), (" /agent", false),
        ("agent", false), ("/", false), ("", false),
    ])
    func `A handover command is matched as Telegram's clients write it`(text: String, asks: Bool) {
        var shop = Shop()
        #expect(shop.write(Text(text)) == !asks)
        #expect(shop.world.state.isWithPerson(shop.chat) == asks)
    }

    @Test(arguments: [false, true], [false, true])
    func `From level 5, a caption or an edit can have the command`(isEdit: Bool, isOld: Bool) throws
    {
        var shop = Shop(in: isOld ? .level4 : .newest) { $0.claimOnly = true }
        shop.write("/agnet refund")
        var message = shop.world.message(7, "/agent refund")
        message.messageID = isEdit ? 1 : 2
        if !isEdit { (message.kind, message.fileID, message.text) = ("photo", "file", "/agent") }
        let isForBot = shop.send(isEdit ? .edit(message) : .message(message))
        #expect(isForBot == isOld)
        #expect(shop.items.contains(.handover(Handover(.command))) == !isOld)
        #expect(shop.session.hasMessageUnseenByProgram == !isOld)
        try shop.world.checkRestart()
    }

    @Test func `A handover is routed like a new session, and the wait starts then`() throws {
        var shop = Shop { $0.claimOnly = true }
        shop.greet()
        shop.write()
        shop.world.pass(milliseconds: 5000)
        shop.write("/agent")
        #expect(shop.session.waitingSince == shop.world.time && !shop.session.isBotOnly)
        #expect(shop.session.unansweredSince == shop.world.time)
        #expect(shop.world.decision(shop.id).cause == .handover)
        #expect(shop.items.contains(.handover(Handover(.command))))
        #expect(shop.outbox == ["Welcome", "Please wait"])
        #expect(shop.write("my card is 1234") == false)
        try shop.world.checkRestart()
    }

    @Test(arguments: [false, true])
    func `The button works without an open session`(hasSession: Bool) throws {
        var shop = Shop()
        if hasSession { shop.write() }
        shop.world.pass(milliseconds: 11_000)
        #expect(shop.press("roundhouse:other") == false)
        #expect(!shop.world.state.isWithPerson(shop.chat))
        #expect(shop.press(BotButton.agent) == false)
        #expect(shop.session.owner == shop.ana && shop.items.last == .handover(Handover(.button)))
        shop.press(BotButton.agent)
        #expect(shop.world.decisions.count == 1)
        try shop.world.checkRestart()
    }

    @Test func `The program chooses a pool, tags and a language, and leaves a note`() {
        var shop = Shop()
        shop.greet()
        let pool = shop.world.pool(shop.project, "billing", MemberRule(agents: [shop.ben]))
        let foreign = shop.world.pool(
            shop.world.project([shop.ben]), "x", MemberRule(agents: [shop.ben]))
        let request = HandoverRequest(
            .program, pool: pool, tags: ["vip", "vip"], language: "fr", note: "Order 5")
        #expect(shop.world.apply(.bot(.handOver(shop.chat, request))) == .refused(.notFound))
        shop.write()
        let invalid: [(Text, HandoverRequest)] = [
            ("pool", .init(.program, pool: foreign)), ("tags", .init(.program, tags: ["new"])),
            ("language", .init(.program, language: "f r")),
            ("note", .init(.program, note: Text(String(repeating: "n", count: 4097)))),
        ]
        for (field, bad) in invalid {
            #expect(shop.world.apply(.bot(.handOver(shop.chat, bad))) == .refused(.invalid(field)))
        }
        #expect(shop.session.state == .bot)
        for _ in 0..<2 { shop.world.done(.bot(.handOver(shop.chat, request))) }
        #expect(shop.session.owner == shop.ben && shop.session.spokenLanguage == "fr")
        #expect(shop.world.state.tags(of: shop.id) == ["vip"])
        let handovers = shop.world.history(shop.id).filter { $0.decision != nil }
        #expect(
            handovers.map(\.what) == [.handover(.init(.program, tags: ["vip"], note: "Order 5"))])
        #expect(handovers.map(\.withoutWords.what) == [.handover(Handover(.program))])
    }

    @Test(arguments: ["claim", "reply", "transfer", "stepIn", "reopen"])
    func `Every way in which an agent takes a conversation is a handover`(way: String) throws {
        var shop = Shop()
        shop.greet()
        shop.write()
        if way == "reopen" {
            shop.world.done(
                .setMembers(
                    shop.project, by: nil, [Member(agent: shop.ana, permissions: [.reply, .view])]))
            shop.world.pass(milliseconds: 11_000)
        }
        let (id, version) = (shop.id, shop.session.version)
        let command: Command =
            switch way {
            case "claim": .claim(id, by: shop.ana, version: version)
            case "reply": .reply(id, by: shop.ana, text: "Hello")
            case "stepIn": .reply(id, by: shop.boss, text: "Hello")
            case "reopen": .reopen(id, by: shop.ana, version: version)
            default:
                .transfer(
                    id, by: shop.boss, to: shop.ana, version: version, remark: "", confirmed: false)
            }
        shop.world.done(command)
        #expect(shop.session.owner == shop.ana && !shop.session.isBotOnly)
        #expect(shop.items.contains(.handover(Handover(.agent, by: command.actor))))
        #expect(shop.outbox == (command.isReply ? ["Hello"] : []))
        #expect(shop.write() == false)
        try shop.world.checkRestart()
    }

    @Test func `Return to bot frees the agent, sends queued replies, and can be undone`() throws {
        var shop = Shop { $0.openLimit = 1 }
        shop.write("/agent")
        shop.world.done(.reply(shop.id, by: shop.ana, text: "Bye"))
        #expect(shop.returnToBot(by: shop.ben) == .refused(.ownedBy(shop.ana)))
        let seen = shop.session.version
        #expect(shop.returnToBot(by: shop.ana).isDone)
        #expect(shop.returnToBot(by: shop.boss) == .refused(.wrongState))
        #expect(shop.world.state.load(of: shop.ana) == 0 && shop.outbox == ["Bye"])
        #expect(shop.world.state.sessions(in: shop.project, limit: 9).isEmpty)
        // A second tab still shows the session as assigned.
        let conflict = Outcome.refused(.versionConflict(owner: nil, version: seen + 1))
        #expect(shop.world.apply(.complete(shop.id, by: shop.ana, version: seen)) == conflict)
        try shop.world.checkRestart()

        for user: Int64 in [8, 9] { shop.write("/agent", user: user) }
        let undo = { (agent: AgentID) in Command.claim(shop.id, by: agent, version: seen + 1) }
        let (byBen, byAna) = (undo(shop.ben), undo(shop.ana))
        #expect(shop.world.apply(byBen) == .refused(.refusedBy(.atCapacity)))
        shop.world.done(byAna)
        #expect(shop.session.owner == shop.ana && shop.session.unansweredSince == nil)
        try shop.world.checkRestart()
    }

    @Test func `A returned session loses its timers, and is listed as completed once idle`() throws
    {
        var shop = Shop {
            ($0.timers.firstReplyMilliseconds, $0.replyTargetMilliseconds) = (2000, 3000)
        }
        shop.write("/agent")
        shop.world.done(.reply(shop.id, by: shop.ana, text: "Hello"))
        shop.write("Thanks")
        let until = shop.world.time.adding(milliseconds: 5000)
        shop.world.done(
            .snoozing(.snooze(shop.id, by: shop.ana, version: shop.session.version, until: until)))
        shop.returnToBot(by: shop.ana)
        shop.world.pass(milliseconds: 11_000)
        #expect(shop.items.suffix(2) == [.returnedToBot(by: shop.ana), .botEnded(by: nil)])
        #expect(shop.world.state.completed(in: shop.project, limit: 9) == [shop.id])
        try shop.world.checkRestart()
    }

    @Test func `After completion the bot has the chat, and the next handover prefers the agent`() {
        var shop = Shop()
        shop.write("/agent")
        let first = shop.id
        shop.world.done(.complete(first, by: shop.ana, version: shop.session.version))
        #expect(shop.write() == true)
        #expect(shop.session.previous == first && shop.session.isBotOnly)
        let undo = Command.reopen(first, by: shop.ana, version: shop.world.version(first))
        #expect(shop.world.apply(undo) == .refused(.wrongState))
        shop.write("/agent")
        #expect(shop.session.owner == shop.ana && shop.world.decision(shop.id).way == .lastOwner)
    }

    @Test(arguments: [false, true])
    func `The bot gets no edit of a message that was meant for a person`(isCompleted: Bool) {
        var shop = Shop()
        shop.write()
        #expect(shop.passesEdit(1) == true)
        shop.write("/agent")
        shop.write("my card is 1234")
        shop.world.done(.reply(shop.id, by: shop.ana, text: "Thanks"))
        if isCompleted {
            shop.world.done(.complete(shop.id, by: shop.ana, version: shop.session.version))
        } else {
            shop.returnToBot(by: shop.ana)
        }
        #expect(shop.passesEdit(3) == false)
        shop.write()
        #expect(
            [shop.passesEdit(2), shop.passesEdit(3), shop.passesEdit(4)] == [false, false, true])
    }

    @Test(arguments: [false, true])
    func `The bot gets no edit of a message from before it was switched on`(isCompleted: Bool) {
        var shop = Shop { $0.botProgram.enabled = false }
        for _ in 1...2 { shop.write("my card is 1234") }
        shop.world.done(.reply(shop.id, by: shop.ana, text: "Thanks"))
        shop.world.change(shop.project) { $0.botProgram.enabled = true }
        if isCompleted {
            shop.world.done(.complete(shop.id, by: shop.ana, version: shop.session.version))
        } else {
            shop.returnToBot(by: shop.ana)
        }
        #expect(shop.passesEdit(2) == false)
        shop.write()
        #expect([shop.passesEdit(2), shop.passesEdit(3)] == [false, true])
    }

    @Test(arguments: [false, true])
    func `From level 5, editing a message from before the bot exposes no later one`(isOld: Bool) {
        var shop = Shop(in: isOld ? .level4 : .newest) { $0.botProgram.enabled = false }
        for _ in 1...2 { shop.write("my card is 1234") }
        shop.world.done(.reply(shop.id, by: shop.ana, text: "Thanks"))
        shop.world.change(shop.project) { $0.botProgram.enabled = true }
        shop.returnToBot(by: shop.ana)
        #expect(shop.edit(1) == false)
        shop.press(BotButton.agent)
        #expect(shop.returnToBot(by: shop.boss).isDone)
        #expect(shop.passesEdit(2) == isOld)
        shop.write()
        #expect([shop.passesEdit(2), shop.passesEdit(3)] == [isOld, true])
    }

    @Test func `A session that only holds a sale exposes no message from before the bot`() throws {
        var shop = Shop {
            $0.botProgram.enabled = false
            $0.sessionRetentionMilliseconds = 30 * 86_400_000
        }
        shop.world.done(.outcomes(.setTypes(shop.project, by: shop.boss, .sample)))
        shop.write("my card is 1234")
        shop.world.done(.complete(shop.id, by: shop.ana, version: shop.session.version))
        shop.world.pass(milliseconds: 20 * 86_400_000)
        let sale = OutcomeEntry("sale", amount: .usd(100), transactionID: "")
        shop.world.done(.outcomes(.recordForCustomer(shop.chat, by: shop.boss, sale)))
        #expect(shop.session.isHolder)
        try shop.world.checkRestart()
        shop.world.change(shop.project) { $0.botProgram.enabled = true }
        #expect(shop.passesEdit(1) == false)
        shop.write()
        #expect([shop.passesEdit(1), shop.passesEdit(2)] == [false, true])
    }

    @Test(arguments: [false, true])
    func `A withheld edit goes to a person, also if its agent has left`(hasLeft: Bool) {
        var shop = Shop()
        shop.write("/agent")
        shop.world.done(.complete(shop.id, by: shop.ana, version: shop.session.version))
        let staying = Member(agent: hasLeft ? shop.ben : shop.ana, permissions: .reply)
        shop.world.done(.setMembers(shop.project, by: nil, [staying]))
        #expect(shop.edit(1) == false)
        #expect(shop.world.state.isWithPerson(shop.chat))
    }

    @Test func `An edit that stands for a reaction causes no handover`() throws {
        var shop = Shop()
        shop.write()
        var (message, context) = (shop.world.message(7, "/agent"), MessageContext())
        context.addressing = .aside
        message.extras.context = context
        shop.send(.edit(message))
        #expect(shop.session.state == .bot)
        try shop.world.checkRestart()
    }

    @Test(arguments: ["no session", "completed", "limited"])
    func `The agent's session has the edit that asked for them`(before: String) throws {
        var shop = Shop { $0.messagesPerMinute = 1 }
        if before == "completed" {
            shop.write("/agent")
            shop.world.done(.complete(shop.id, by: shop.ana, version: shop.session.version))
        } else if before == "limited" {
            shop.write()
            _ = shop.edit(1)
        }
        var message = shop.world.message(7, "/agent refund")
        message.messageID = 1
        let isForBot = shop.send(.edit(message))
        #expect(!isForBot && shop.session.state == .assigned)
        #expect(shop.session.last?.text == "/agent refund")
        try shop.world.checkRestart()
    }

    @Test(arguments: [FeatureLevel.fifth, .sixth])
    func `From level 6, an edit whose agent has left reaches a colleague without a bot`(
        level: FeatureLevel
    ) throws {
        var world = World()
        world.done(.raiseLevel(to: level))
        var shop = Shop(in: world) { $0.botProgram.enabled = false }
        shop.write()
        shop.world.done(.complete(shop.id, by: shop.ana, version: shop.session.version))
        let staying = Member(agent: shop.ben, permissions: .reply)
        shop.world.done(.setMembers(shop.project, by: nil, [staying]))
        _ = shop.edit(1)
        #expect(shop.world.state.isWithPerson(shop.chat) == (level == .sixth))
        try shop.world.checkRestart()
    }

    @Test func `A late message during a handover exposes no later one`() {
        var shop = Shop()
        shop.write("/agent")
        for earlier: Int64 in [2, 1] {
            shop.messageID = earlier
            shop.write("my card is 1234")
        }
        #expect(shop.returnToBot(by: shop.ana).isDone)
        #expect(shop.passesEdit(3) == false)
    }

    @Test func `The bot gets no edit of a message from while it was switched off`() {
        var shop = Shop()
        shop.write("/agent")
        shop.world.change(shop.project) { $0.botProgram.enabled = false }
        shop.write("my card is 1234")
        shop.world.change(shop.project) { $0.botProgram.enabled = true }
        shop.returnToBot(by: shop.ana)
        shop.write()
        #expect([shop.passesEdit(2), shop.passesEdit(3)] == [false, true])
    }

    @Test(arguments: ["returned", "completed", "idle"], [false, true])
    func `From level 5, a withheld edit reaches a person`(way: String, isOld: Bool) throws {
        var shop = Shop(in: isOld ? .level4 : .newest)
        shop.write("/agent")
        shop.write("Ship it to Graz")
        shop.world.done(.reply(shop.id, by: shop.ana, text: "Done"))
        if way == "returned" {
            shop.returnToBot(by: shop.ana)
        } else {
            shop.world.done(.complete(shop.id, by: shop.ana, version: shop.session.version))
        }
        shop.write("Thanks")
        if way == "idle" { shop.world.pass(milliseconds: 11_000) }
        let id = shop.id
        #expect(shop.edit(2) == false)
        #expect(shop.id == id && shop.world.state.isWithPerson(shop.chat) == !isOld)
        #expect(shop.items.contains(.handover(Handover(.freeText))) == !isOld)
        try shop.world.checkRestart()
    }

    @Test func `The customer of an unreachable program is greeted like any other`() throws {
        var shop = Shop { $0.claimOnly = true }
        shop.greet()
        shop.write()
        shop.world.done(.bot(.handOver(shop.chat, HandoverRequest(.unreachable))))
        shop.world.pass(milliseconds: 1000)
        #expect(shop.outbox == ["Welcome", "Please wait"])
        try shop.world.checkRestart()
    }

    @Test func `An archived project with a bot refuses a plain update for good`() {
        var shop = Shop()
        shop.world.done(
            .lifecycle(.setLifecycle(.project(shop.project), by: nil, .archived, handOver: nil)))
        let outcome = shop.world.update(shop.project, .unsupported(kind: "message/group"))
        #expect(outcome == Lifecycle.archived.refusal.map(Outcome.refused))
    }

    @Test func `The flood limit and blocks hold for the bot too, and a payment is still recorded`()
    {
        var shop = Shop { $0.messagesPerMinute = 1 }
        #expect([shop.write(), shop.write()] == [true, false])
        #expect(shop.write("5 EUR", kind: "successful_payment") == true)
        #expect(shop.session.state == .bot && shop.session.last?.text == "5 EUR")
        shop.world.done(.bar(shop.chat.user, of: shop.project, by: shop.boss, true, version: nil))
        shop.world.pass(milliseconds: 61_000)
        #expect([shop.write(), shop.press(BotButton.agent)] == [false, false])
        #expect(shop.session.state == .completed && shop.session.isBotOnly)
    }

    @Test func `The flood limit spares the command that hands over, but no repetition`() throws {
        var shop = Shop { $0.messagesPerMinute = 1 }
        for text in ["hi", "hello?", "/agent first", "/agent second"] as [Text] { shop.write(text) }
        #expect(shop.session.state == .assigned && shop.session.last?.text == "/agent first")
        try shop.world.checkRestart()
    }

    @Test func `The flood limit discards a handover command at level 4, or if it is blocked`() {
        var old = Shop(in: .level4) { $0.messagesPerMinute = 1 }
        var blocked = Shop { $0.messagesPerMinute = 1 }
        old.write()
        blocked.write()
        let block = Command.bar(
            blocked.chat.user, of: blocked.project, by: blocked.boss, true, version: nil)
        blocked.world.done(block)
        old.write("/agent")
        blocked.write("/agent")
        #expect(old.session.state == .bot && blocked.session.last?.text == "hi")
    }

    @Test func `Nobody is handed a customer who blocked the bot`() {
        var shop = Shop()
        shop.write()
        #expect(shop.send(.blocked(shop.chat.user, true)) == true)
        #expect(shop.session.state == .completed)
        for cause in [HandoverCause.program, .unreachable] {
            let command = Command.bot(.handOver(shop.chat, HandoverRequest(cause)))
            #expect(shop.world.apply(command) == .refused(.wrongState))
        }
    }

    @Test func `Switching the bot off hands its conversations over in bounded steps`() throws {
        var shop = Shop { $0.claimOnly = true }
        shop.greet()
        for user in Int64(1)...100 { shop.write(user: user) }
        shop.world.change(shop.project) { $0.botProgram.enabled = false }
        shop.world.apply(.advance)
        #expect(shop.world.state.waitingCount(in: shop.project) == 64)
        try shop.world.checkRestart()
        shop.world.pass(milliseconds: 0)
        #expect(shop.world.state.waitingCount(in: shop.project) == 100)
        #expect(
            shop.items.contains(.handover(Handover(.disabled))) && shop.outbox == ["Please wait"])
        #expect(shop.returnToBot(by: shop.boss) == .refused(.wrongState))
    }

    @Test func `Retention deletes conversations that the bot handled alone`() throws {
        var shop = Shop { $0.sessionRetentionMilliseconds = 1000 }
        for user: Int64 in [7, 8] { shop.write(user: user) }
        shop.world.pass(milliseconds: 12_000)
        let all = shop.world.sessionsOfBot(in: shop.project).sorted()
        shop.world.done(.eviction(.evict([all[1]])))
        #expect(shop.world.state.expiryCandidates(in: shop.project, after: nil) == all)
        #expect(shop.world.done(.retention(.expireSessions([all[0]], at: shop.world.time))) == 1)
        try shop.world.checkRestart()
    }
}
