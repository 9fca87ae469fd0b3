import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// The backlog of a bot program, and the judgement that the program is unreachable.
@Suite struct ProgramBacklogTests {
    struct Shop {
        var world = World()
        let admin: AgentID
        let project: ProjectID
        let webhook = ProgramWebhook(sealed: [1], origin: "https://a.example", maxConnections: 40)

        init(level: FeatureLevel = .newest) {
            world.done(.raiseLevel(to: level))
            admin = world.agent("admin", isAdmin: true)
            project = world.project([admin]) {
                $0.sealedToken = [7]
                $0.botProgram.enabled = true
                $0.botProgram.unreachableSeconds = 20
            }
        }

        var program: Program { world.state.program(of: project) }
        var queued: [String] { program.backlog.page().map { Text($0.update.fields).string } }
        var status: ProgramStatus { world.state.programStatus(of: project, at: world.time)! }
        var stranded: [Int64] {
            world.state.strandedChats(of: project, at: world.time, limit: 9).map(\.user.rawValue)
        }

        @discardableResult
        mutating func send(
            _ text: String, _ role: ProgramUpdate.Role = .message, user: Int64 = 1,
            kind: Text = "message", id: Int64? = nil
        ) -> Outcome {
            world.updateID += 1
            let content: InboundUpdate.Content =
                switch role {
                case .message, .payment: .message(world.message(user))
                case .change: .edit(world.message(user))
                case .press: .callback(user: TelegramID(user), data: "buy")
                case .other: .unsupported(kind: kind)
                }
            let update = ProgramUpdate(
                kind: kind, role: role, lane: role == .other ? -5 : user, user: TelegramID(user),
                fields: Array(text.utf8))
            let inbound = InboundUpdate(
                project: project, updateID: id ?? world.updateID, content: content)
            return world.apply(.program(.update(inbound, asks: nil, update)))
        }

        @discardableResult
        mutating func poll(_ change: (inout PollReport) -> Void = { _ in }) -> Outcome {
            var report = PollReport()
            change(&report)
            return world.apply(.program(.polled(project, report)))
        }

        mutating func setWebhook() {
            world.done(.program(.setWebhook(project, webhook, allowed: nil, dropsPending: false)))
        }

        mutating func finish(_ delivered: [Int64] = [], failure: Text? = nil) {
            world.done(.program(.finishDeliveries(project, delivered: delivered, failure: failure)))
        }

        mutating func handOver(_ user: Int64 = 1) -> SessionID {
            let chat = Chat(project: project, user: TelegramID(user))
            return SessionID(world.done(.bot(.handOver(chat, HandoverRequest(.program)))))
        }

        func check() throws {
            world.state.checkInvariants()
            #expect(try world.rebuilt() == world.state)
        }
    }

    @Test func `IDs ascend whatever Telegram's order, and a duplicate is queued once`() throws {
        var shop = Shop()
        for id: Int64 in [11, 10, 50, 3, .max] { shop.send("\(id)", id: id) }
        #expect(shop.send("again", id: 10) == .duplicate)
        #expect(shop.program.backlog.page().map(\.id) == [11, 12, 50, 51, 52])
        #expect(Text(shop.program.backlog[12]!.json) == #"{"update_id":12,10}"#)
        shop.poll { $0.confirmed = 50 }
        #expect(shop.queued == ["3", "\(Int64.max)"])
        try shop.check()
    }

    @Test func `A plain update is refused and stays unseen, so that it can be repeated`() {
        var shop = Shop()
        let content = InboundUpdate.Content.message(shop.world.message(1))
        #expect(shop.world.update(shop.project, content) == .refused(.wrongState))
        #expect(shop.send("hello", id: shop.world.updateID).isDone)
        #expect(shop.queued == ["hello"])
    }

    @Test func `A handover withholds messages and edits, but no payment or press`() throws {
        var shop = Shop()
        let roles: [ProgramUpdate.Role] = [.message, .change, .press, .payment, .other]
        for role in roles { shop.send("\(role) before", role) }
        shop.send("neighbour", user: 2)
        let session = shop.handOver()
        for role in roles { shop.send("\(role) during", role) }
        let version = shop.world.version(session)
        shop.world.done(.bot(.returnToBot(session, by: shop.admin, version: version)))
        // Only a payment since the handover still counts as a waiting customer.
        shop.world.pass(milliseconds: 30_000)
        let awaited = shop.program.backlog.page().filter(\.awaitsAnswer)
        #expect(awaited.map { Text($0.update.fields).string } == ["neighbour", "payment during"])
        #expect(shop.stranded == [2, 1])
        shop.send("after")
        #expect(
            shop.queued == [
                "press before", "payment before", "other before", "neighbour", "press during",
                "payment during", "other during", "after",
            ])
        try shop.check()
    }

    @Test(arguments: [FeatureLevel.fourth, .fifth])
    func `From level 5, a reply does not quote a withheld message`(level: FeatureLevel) throws {
        var shop = Shop(level: level)
        /// Returns the newest update in the backlog.
        func write(_ id: Int64, quoting target: Int64, by author: Int = 1, isEdit: Bool = false)
            -> String
        {
            var message = shop.world.message(1)
            message.messageID = id
            // The ingress clears `replyTo` after an overtaken comment prompt.
            message.extras.replyTo = isEdit ? target : 0
            let kind = isEdit ? "edited_message" : "message"
            let quoted = #"{"message_id":\#(target),"from":{"id":\#(author)},"text":"secret"}"#
            let rest = #""text":"this","quote":{"text":"secret"}"#
            let fields = #""\#(kind)":{\#(rest),"reply_to_message":\#(quoted)}"#
            let update = ProgramUpdate(
                kind: Text(kind), role: isEdit ? .change : .message, lane: 1, user: TelegramID(1),
                fields: Array(fields.utf8))
            shop.world.updateID += 1
            let inbound = InboundUpdate(
                project: shop.project, updateID: shop.world.updateID,
                content: isEdit ? .edit(message) : .message(message))
            shop.world.done(.program(.update(inbound, asks: nil, update)))
            return shop.queued.last ?? ""
        }
        _ = write(10, quoting: 0)
        let session = shop.handOver()
        _ = write(12, quoting: 0)
        let version = shop.world.version(session)
        shop.world.done(.bot(.returnToBot(session, by: shop.admin, version: version)))
        let replies = [
            write(13, quoting: 12), write(13, quoting: 12, isEdit: true),
            write(14, quoting: 13), write(15, quoting: 11, by: 99),
        ]
        let isOld = level == .fourth
        let quotes: [Bool] = replies.map { $0.contains("secret") }
        #expect(quotes == [isOld, isOld, true, true] && shop.queued.count == 4)
        let emptied =
            #""message":{"text":"this","reply_to_message":{"message_id":12,"from":{"id":1}}}"#
        #expect(isOld || replies[0] == emptied)
        try shop.check()
    }

    @Test func `Blocks and rate limits discard messages, but no payment`() {
        var shop = Shop()
        shop.world.change(shop.project) { $0.messagesPerMinute = 1 }
        shop.world.done(.bar(TelegramID(2), of: shop.project, by: shop.admin, true))
        shop.send("first")
        for user: Int64 in [1, 2] {
            for role in [ProgramUpdate.Role.message, .payment, .press] {
                shop.send("\(role) \(user)", role, user: user)
            }
        }
        #expect(shop.queued == ["first", "payment 1", "press 1", "payment 2"])
    }

    @Test func `A full backlog drops its oldest update that is no payment`() throws {
        var shop = Shop()
        shop.send("paid", .payment)
        let large = String(repeating: "x", count: ProgramBacklog.Limits.updateBytes)
        let fitting = ProgramBacklog.Limits.bytes / large.utf8.count - 1
        // The world's digest of every row would dominate the test's time.
        var (state, applied) = (shop.world.state, Applied())
        func add(_ id: Int64, _ fields: [UInt8]) {
            let inbound = InboundUpdate(
                project: shop.project, updateID: id, content: .unsupported(kind: ""))
            let update = ProgramUpdate(
                kind: "poll", role: .other, lane: 0, user: nil, fields: fields)
            applied.removeAll()
            _ = state.apply(
                .program(.update(inbound, asks: nil, update)), at: id, time: shop.world.time,
                into: &applied)
        }
        var status: ProgramStatus { state.programStatus(of: shop.project, at: shop.world.time)! }
        for id in 0...Int64(fitting) { add(10_000 + id, Array(large.utf8)) }
        #expect(status.updates == fitting + 1 && status.dropped == 1)
        #expect(state.program(of: shop.project).backlog.page(limit: 2).last?.id == 10_001)
        for id in 0..<Int64(ProgramBacklog.Limits.updates) { add(20_000 + id, [1]) }
        #expect(status.updates == ProgramBacklog.Limits.updates)
        #expect(status.dropped == fitting + 2 && status.bytes == status.updates + 3)
        #expect(state.program(of: shop.project).backlog.first?.update.role == .payment)
        // An update that was too large to store only counts.
        add(40_000, [])
        #expect(status.dropped == fitting + 3)
    }

    @Test func `Updates expire after a day, or with a shorter session retention`() throws {
        var shop = Shop()
        shop.send("old", .other)
        shop.world.pass(milliseconds: ProgramBacklog.Limits.milliseconds - 1)
        shop.send("new", .other)
        #expect(shop.world.done(.program(.expire(shop.project))) == 0)
        shop.world.pass(milliseconds: 1_000)
        shop.world.done(.program(.expire(shop.project)))
        #expect(shop.queued == ["new"] && shop.status.dropped == 1)
        shop.world.change(shop.project) { $0.sessionRetentionMilliseconds = 1_000 }
        shop.world.done(.program(.expire(shop.project)))
        #expect(shop.queued == [])
        try shop.check()
    }

    @Test func `Every kind waits for the first call, which may ask for it`() {
        var shop = Shop()
        let kinds: [Text] = ["chat_member", "message_reaction", "poll", "novelty"]
        for kind in kinds { shop.send("early \(kind)", .other, kind: kind) }
        shop.poll { $0.allowedUpdates = AllowedUpdates(["Chat_Member", "novelty"]) }
        #expect(shop.world.state.project(shop.project)!.intake.pendingSync != nil)
        #expect(
            shop.world.state.programUpdateKinds(of: shop.project) == ["chat_member", "novelty"])
        for kind in kinds { shop.send("\(kind)", .other, kind: kind) }
        #expect(
            shop.queued == [
                "early chat_member", "early poll", "early novelty", "chat_member", "novelty",
            ])
        #expect(AllowedUpdates(["misspelt"]) == AllowedUpdates())
    }

    @Test(arguments: ["default", "handovers", "own"])
    func `Level 8 subscribes a program on the default list to widget queries`(list: String) throws {
        var shop = Shop(level: .seventh)
        let former: [Text] = AllowedUpdates().spelledOut(at: .seventh)
        #expect(!former.contains("widget_query"))
        var names: [Text] = []
        if list == "handovers" { names = former + [ProgramUpdate.handoverKind] }
        if list == "own" { names = ["message"] }
        shop.poll { $0.allowedUpdates = AllowedUpdates(names) }
        let before = shop.world.state.project(shop.project)?.intake.pendingSync
        shop.world.done(.raiseLevel(to: .eighth))
        let after = shop.world.state.project(shop.project)?.intake.pendingSync
        let kinds = shop.world.state.programUpdateKinds(of: shop.project)
        #expect(kinds.contains("widget_query") == (list != "own"))
        #expect((after != before) == (list != "own"))
        try shop.check()
    }

    @Test func `A late report does not displace the call that waits`() {
        var shop = Shop()
        shop.poll { $0.ticket = 2 }
        shop.poll { $0.ticket = 1 }
        #expect(shop.program.poller == 2)
        shop.poll { ($0.ticket, $0.replacing) = (3, 2) }
        #expect(shop.program.poller == 3)
        shop.send("kept")
        shop.setWebhook()
        #expect(shop.poll { $0.confirmed = .max } == .refused(.wrongState))
        #expect(shop.queued == ["kept"])
    }

    @Test func `A silent poller strands its customers, later those whose updates it took`() {
        var shop = Shop()
        shop.send("taken")
        let taken = shop.program.lastID
        shop.poll { $0.taken = taken }
        shop.send("waiting", user: 2)
        shop.send("group", .other, user: 3)
        shop.world.pass(milliseconds: 24_999)
        #expect(shop.status.isConnected && shop.stranded == [])
        shop.world.pass(milliseconds: 1)
        #expect(shop.status.isUnreachable && shop.stranded == [2])
        shop.world.pass(milliseconds: Program.workMilliseconds)
        #expect(shop.stranded == [1, 2])
        shop.poll()
        #expect(shop.status.isConnected && shop.stranded == [])
    }

    @Test func `An edit that waits for a poller does not strand its customer early`() {
        var shop = Shop()
        shop.send("live location")
        let taken = shop.program.lastID
        shop.poll { $0.confirmed = taken }
        shop.send("moved", .change, kind: "edited_message")
        shop.world.pass(milliseconds: 150_000)
        #expect(shop.queued == ["moved"] && shop.stranded == [])
    }

    @Test func `A poller that never confirms an update strands its customer`() {
        var shop = Shop()
        shop.send("poison")
        let taken = shop.program.lastID
        for _ in 1...14 {
            #expect(shop.stranded == [])
            shop.world.pass(milliseconds: 10_000)
            shop.poll { $0.taken = taken }
        }
        shop.send("recent", user: 2)
        #expect(shop.stranded == [1])
        shop.poll { $0.confirmed = taken }
        #expect(shop.stranded == [])
    }

    @Test func `A webhook is unreachable by its failures, and every new update gets a try`() {
        var shop = Shop()
        shop.setWebhook()
        shop.send("first")
        shop.finish(failure: "refused")
        shop.world.pass(milliseconds: 60_000)
        #expect(!shop.status.isConnected && shop.stranded == [])
        shop.finish(failure: "refused")
        shop.world.pass(milliseconds: 1)
        shop.send("second", user: 2)
        #expect(shop.status.lastError == "refused" && shop.stranded == [1])
        // A program in a restart loop registers again and again.
        shop.setWebhook()
        shop.finish(failure: "refused")
        #expect(shop.stranded == [1, 2])
        shop.finish([shop.program.lastID])
        #expect(shop.status.isConnected && shop.stranded == [] && shop.queued == ["first"])
    }

    @Test func `The backlog outlives the setting and the token, but not the project`() throws {
        var shop = Shop()
        shop.setWebhook()
        shop.send("paid", .payment)
        shop.send("for an agent")
        shop.world.change(shop.project) { $0.botProgram.enabled = false }
        shop.world.pass(milliseconds: 1)
        shop.send("too late", .other)
        shop.world.change(shop.project) { $0.botProgram.enabled = true }
        #expect(shop.world.applied.events.contains(.programChanged(shop.project, lane: 1)))
        #expect(shop.queued == ["paid"] && shop.status.mode == .webhook)
        shop.world.change(shop.project) { $0.sealedToken = [8] }
        #expect(shop.queued == ["paid"] && shop.status.mode == .none)
        try shop.check()
        for state in [Lifecycle.archived, .deleted] {
            #expect(shop.poll().isDone && shop.queued == ["paid"])
            shop.world.done(
                .lifecycle(.setLifecycle(.project(shop.project), by: nil, state, handOver: nil)))
        }
        #expect(
            shop.world.state.features.programs.all.isEmpty && shop.poll() == .refused(.notFound))
        try shop.check()
    }

    @Test func `Erasure takes a person's updates, also without a session`() throws {
        var shop = Shop()
        shop.send("paid", .payment)
        for user: Int64 in 1...3 { shop.send("group \(user)", .other, user: user) }
        for user in [TelegramID(1), TelegramID(2)] {
            shop.world.done(.erasure(.eraseCustomer(user, of: shop.project, by: shop.admin)))
        }
        #expect(shop.queued == ["group 3"])
        try shop.check()
    }

    @Test func `Key rotation encrypts the webhook again`() throws {
        var shop = Shop()
        shop.setWebhook()
        let secret = Resealing(.program, id: shop.project.rawValue, old: [1], new: [2])
        let rotation = KeyRotation(number: 1, fingerprint: [9], retired: [])
        shop.world.done(.keys(.rotateKey(rotation, [secret])))
        #expect(shop.program.webhook?.sealed == [2])
        try shop.check()
    }

    @Test func `The journal has no byte of an update, and no user ID after an erasure`() {
        let message = World().message(77, "secret")
        let inbound = InboundUpdate(project: ProjectID(1), updateID: 1, content: .message(message))
        let update = ProgramUpdate(
            kind: "message", role: .message, lane: 77, user: message.user,
            fields: Array("secret".utf8))
        let kept = Command.program(.update(inbound, asks: .command, update)).forJournal
            .replacingCustomers(at: 1) { _, _ in TelegramID(3) }
        var expected = inbound.forJournal
        if case .message(var message) = expected.content {
            message.user = TelegramID(3)
            expected.content = .message(message)
        }
        #expect(kept == .bot(.receive(expected, asks: .command)))
    }

    @Test func `A link's start value needs level 4 and survives a restart`() throws {
        var terms = LinkTerms(rules: [], addresses: .dropped)
        terms.programStart = "spring"
        var shop = Shop()
        terms.rules = [.init(name: "a", value: "b", project: shop.project, language: "de")]
        let command = Command.makeLink(
            by: nil, LinkSettings(code: "ad", name: "ad", project: shop.project), terms)
        #expect(command.level == .fourth)
        let id = LinkID(shop.world.done(command))
        #expect(try shop.world.rebuilt().link(id)?.terms == terms)
    }
}
