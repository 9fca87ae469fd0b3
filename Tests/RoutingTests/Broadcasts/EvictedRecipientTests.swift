import Testing
import Wire

@testable import Routing
@testable import RoutingModel

extension Mailing {
    fileprivate var hasEvictedResults: Bool {
        world.rows.keys.contains { $0.table == RowTable.evictedResults.rawValue }
    }

    fileprivate func latest(_ user: Int64) -> SessionID {
        world.state.latestSession(project: project, user: TelegramID(user))!
    }

    fileprivate func texts(_ user: Int64) -> [Text] {
        world.state.outbox(of: chat(user)).map(\.text)
    }

    /// The command for the next batch, as the leader makes it.
    func batch(_ numbers: Int64...) -> BroadcastCommand {
        let users = numbers.map { TelegramID($0) }
        let ids = world.state.evictedRecipients(users, of: project)
        let rows = Dictionary(uniqueKeysWithValues: ids.map { ($0, world.evicted($0)) })
        return world.state.borrowing(rows).queueCommand(for: broadcast, to: users)
    }

    mutating func evict() { world.done(.eviction(.evict(world.evictable))) }

    fileprivate mutating func restore(_ user: Int64) {
        guard world.state.isEvicted(latest(user)) else { return }
        world.done(.eviction(.restore([world.evicted(latest(user))], readAt: world.index)))
    }

    fileprivate mutating func answer(_ user: Int64) {
        restore(user)
        world.write(project, user: user, language: "en")
    }

    /// Evicts all four customers, and queues their messages.
    fileprivate mutating func queueForEvicted() {
        evict()
        begin()
        world.done(.broadcast(batch(1, 2, 3, 4)))
    }

    fileprivate mutating func deliverAll() {
        while let user = due.first { deliver(user) }
    }
}

/// Broadcasts to customers whose sessions are evicted, from level 5 on.
@Suite struct EvictedRecipientTests {
    private static let blocked = DeliveryResult.failed(reason: "403", unreachable: .blockedBot)

    @Test func `A broadcast changes no row of an evicted session`() throws {
        var m = Mailing()
        m.evict()
        let tables = [RowTable.session, .history, .evictedSession, .restoration].map(\.rawValue)
        let before = m.world.rows.filter { tables.contains($0.key.table) }
        m.queueForEvicted()
        #expect(m.texts(1) == ["Hi Customer"] && m.texts(2) == ["你好"])
        let buttons = m.world.state.outbox(of: m.chat(2)).first?.keyboard?.buttons
        #expect(buttons?.last?.first?.text == "退订")
        try m.checkRestart()
        m.deliverAll()
        m.world.done(.broadcast(.finish(m.id)))
        let after = m.world.rows.filter { tables.contains($0.key.table) }
        #expect(after == before && m.report == BroadcastReport(sent: 4))
        #expect(m.world.state.lastBroadcast(of: m.chat(1))?.id == m.id)
        try m.checkRestart()
    }

    @Test func `The batch has only the customer data that the text shows`() throws {
        var m = Mailing()
        let fields = [
            CustomerField(key: "city", label: "City", kind: .text),
            CustomerField(key: "street", label: "Street", kind: .text),
        ]
        m.world.done(.profile(.setSchema(m.project, by: nil, CustomerSchema(fields: fields))))
        var change = ProfileChange()
        change.values = [.init(field: 1, text: "Oslo"), .init(field: 2, text: "Storgata")]
        m.world.done(.profile(.change(m.chat(1), by: nil, change)))
        let content = BroadcastContent(name: "Sale", segment: m.segment, text: "In {customer.city}")
        m.apply(.save(m.id, in: m.project, by: nil, content))
        m.evict()
        m.begin()
        let command = m.batch(1)
        guard case .queueWithExcerpts(_, _, _, let excerpts, _) = command else {
            Issue.record("\(command) has no excerpts")
            return
        }
        let excerpt = try #require(excerpts.first?.session)
        #expect(excerpt.name.isEmpty && excerpt.username.isEmpty && excerpt.last == nil)
        #expect(excerpt.profile.values.map(\.text) == ["Oslo"])
        #expect(command.customerTraces == [.unknown])
        #expect(command.forJournal == .broadcast(.queue(m.id, from: TelegramID(0), [])))
        m.apply(command)
        #expect(m.texts(1) == ["In Oslo"])
    }

    @Test func `An evicted customer gets their name and not the fallback`() {
        var m = Mailing()
        var content = m.content
        content.text = "Hi {customer|there}"
        m.apply(.save(m.id, in: m.project, by: nil, content))
        m.queueForEvicted()
        #expect(m.texts(1) == ["Hi Customer"])
    }

    @Test(arguments: [false, true])
    func `An answer counts, and has the broadcast above it`(isInSameSession: Bool) throws {
        var m = Mailing { $0.reopenMilliseconds = isInSameSession ? 60_000 : 0 }
        m.queueForEvicted()
        m.deliverAll()
        let evicted = m.latest(1)
        m.answer(1)
        m.answer(1)
        #expect((m.latest(1) == evicted) == isInSameSession)
        let copy = BroadcastItem(event: .answered, broadcast: m.id, text: "Hi Customer")
        #expect(m.items(1).filter { $0 == .broadcast(copy) }.count == 1)
        m.world.pass(milliseconds: Broadcast.Limits.answerMilliseconds)
        m.answer(3)
        #expect(m.report.answered == 1)
        try m.checkRestart()
    }

    @Test func `A sale is credited to the last broadcast`() throws {
        var m = Mailing()
        let types = OutcomeTypes([.init(key: "sale", name: "Sale", kind: .sale)])
        m.world.done(.outcomes(.setTypes(m.project, by: nil, types)))
        for _ in 0..<2 {
            m.draft()
            m.queueForEvicted()
            m.deliverAll()
            m.world.done(.broadcast(.finish(m.id)))
        }
        m.restore(1)
        let entry = OutcomeEntry(
            "sale", amount: Money(units: 7, Currency("USD")!), transactionID: "a")
        m.world.done(.outcomes(.recordForCustomer(m.chat(1), by: m.boss, entry)))
        #expect(m.report.revenue.map(\.units) == [7])
        try m.checkRestart()
    }

    @Test func `A customer can write while the message is queued or being sent`() throws {
        var m = Mailing()
        m.queueForEvicted()
        let call = m.call(1)
        m.answer(1)
        m.answer(2)
        try m.checkRestart()
        m.world.done(.finishSending(call, epoch: 1, .sent(messageID: 9)))
        m.deliver(2)
        #expect(m.report == BroadcastReport(sent: 2) && !m.hasEvictedResults)
        m.answer(1)
        m.answer(2)
        let copies = m.world.history(m.latest(1)).filter(\.isBroadcastCopy)
        #expect(m.report.answered == 2 && copies.count == 1)
        try m.checkRestart()
    }

    @Test func `A batch is refused if a session was evicted after it was read`() throws {
        var m = Mailing()
        m.begin()
        let withoutExcerpt = m.batch(1)
        m.evict()
        #expect(m.apply(withoutExcerpt) == .refused(.wrongState))
        let outdated = m.batch(1)
        m.restore(1)
        m.evict()
        #expect(m.apply(outdated) == .refused(.wrongState))
        #expect(m.broadcast.progress.next == TelegramID(1) && m.due.isEmpty)
        // A session in memory takes the place of its excerpt.
        let overtaken = m.batch(1)
        m.restore(1)
        #expect(m.apply(overtaken) == .done(id: 1))
        #expect(m.message(1).broadcast?.id == m.id)
        try m.checkRestart()
    }

    @Test func `Unreachable customers are skipped, wherever the mark is`() throws {
        var m = Mailing()
        m.queueForEvicted()
        m.deliver(1, Self.blocked)
        m.deliver(2, Self.blocked)
        m.deliverAll()
        m.world.done(.broadcast(.finish(m.id)))
        #expect(m.report == BroadcastReport(sent: 2, blocked: 2))
        m.restore(2)
        #expect(m.session(2).isBlocked && m.world.state.becameUnreachable(m.chat(1)))
        m.draft()
        m.queueForEvicted()
        #expect(m.due == [3, 4] && m.report == BroadcastReport(skipped: 2))
        try m.checkRestart()
    }

    @Test func `A person who is known only from the bot is skipped`() {
        var m = Mailing()
        let message = BotMessage(.sent, messageID: 1, kind: "text", text: "Deleted")
        m.world.done(.botCall(.record(m.chat(5), message)))
        m.evict()
        m.begin()
        m.apply(m.batch(4, 5))
        #expect(m.due == [4] && m.world.state.isEvicted(m.latest(5)))
    }

    @Test func `Retries, pauses, a new leader and cancelling restore no session`() throws {
        var m = Mailing()
        m.queueForEvicted()
        m.deliver(1, .retry(notBefore: m.world.time, reason: "429"))
        m.call(2)
        m.world.done(.beginEpoch(2))
        m.apply(.pause(m.id, by: nil))
        #expect(m.due.isEmpty)
        try m.checkRestart()
        m.apply(.resume(m.id, by: nil))
        m.deliver(1)
        m.apply(.cancel(m.id, by: nil))
        #expect(m.report == BroadcastReport(sent: 1, uncertain: 1, skipped: 2))
        #expect(m.world.state.lastBroadcast(of: m.chat(2))?.id == m.id)
        #expect(m.world.state.lastBroadcast(of: m.chat(3))?.id == nil)
        #expect(m.world.state.evictedSessionCount == 4)
        try m.checkRestart()
    }

    @Test func `Unsubscribing and blocking withdraw the message`() throws {
        var m = Mailing()
        m.queueForEvicted()
        m.restore(1)
        m.press(SubscriptionPress(m.id, unsubscribes: true, language: "en").data, 1)
        m.restore(2)
        m.world.done(.bar(TelegramID(2), of: m.project, by: m.boss, true, version: nil))
        #expect(m.report == BroadcastReport(skipped: 2, unsubscribed: 1))
        try m.checkRestart()
    }

    @Test func `Erasure and retention leave neither a result nor a message`() throws {
        var m = Mailing()
        m.queueForEvicted()
        m.deliver(1)
        m.deliver(2, Self.blocked)
        m.apply(.pause(m.id, by: nil))
        #expect(m.hasEvictedResults)
        var erased = m
        for user: Int64 in 1...4 {
            let erase = Command.erasure(.eraseCustomer(TelegramID(user), of: m.project, by: m.boss))
            #expect(erased.world.apply(erase) == .refused(.evicted))
            erased.restore(user)
            erased.world.done(erase)
            m.restore(user)
        }
        m.expireAll()
        for after in [erased, m] {
            #expect(!after.hasEvictedResults && after.world.state.pendingCount(of: m.id) == 0)
            #expect(after.world.state.lastBroadcast(of: m.chat(1))?.id == nil)
            try after.checkRestart()
        }
    }

    @Test(arguments: seeds(1...30))
    func `Eviction changes no message and no report`(seed: UInt64) throws {
        var (plain, evicting, dice) = (Mailing(), Mailing(), Dice(seed: seed))
        plain.begin()
        evicting.begin()
        for _ in 0..<120 {
            if dice.once(in: 2) { evicting.evict() }
            let (kind, user) = (dice.roll(1...20), Int64(dice.roll(1...4)))
            Self.step(kind, user, in: &plain)
            Self.step(kind, user, in: &evicting)
            try #require(plain.report == evicting.report && plain.due == evicting.due)
            try #require(plain.texts(user) == evicting.texts(user))
        }
        try evicting.checkRestart()
    }

    private static func step(_ kind: Int, _ user: Int64, in m: inout Mailing) {
        let next = m.broadcast.progress.next.rawValue
        switch kind {
        case 1...2: m.answer(user)
        case 3...7:
            m.restore(user)
            let session = m.session(user)
            guard session.state != .completed else { return }
            m.world.done(.complete(session.id, by: m.boss, version: session.version))
        case 8...14:
            guard let first = m.due.first else { return }
            m.deliver(first, kind == 8 ? blocked : .sent(messageID: 9))
        default:
            if next <= 4 {
                m.world.done(.broadcast(m.batch(next)))
            } else if m.due.isEmpty {
                m.world.done(.broadcast(.finish(m.id)))
                m.draft()
                m.begin()
            }
        }
    }
}
