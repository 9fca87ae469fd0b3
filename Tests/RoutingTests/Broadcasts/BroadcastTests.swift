import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// Each customer gets a broadcast at most once, and only while it is sending.
@Suite struct BroadcastTests {
    @Test func `The permission is explicit and needs level 4`() {
        var m = Mailing()
        let grant = { [m] (permissions: Permissions) in
            Command.setMembers(m.project, by: nil, [Member(agent: m.ana, permissions: permissions)])
        }
        m.world.done(grant(.all))
        #expect(m.apply(.start(m.id, by: m.ana)) == .refused(.forbidden))
        #expect(m.apply(.save(nil, in: m.project, by: m.ana, m.content)) == .refused(.forbidden))
        #expect(m.apply(.start(m.id, by: m.boss)).isDone)
        m.world.done(grant(.broadcast))
        #expect(m.apply(.pause(m.id, by: m.ana)).isDone && m.broadcast.state == .draft)
        #expect(grant(.broadcast).level == .fourth && grant(.all).level == .first)
    }

    @Test func `Each action of a member is audited, without the trial's customer`() throws {
        var m = Mailing()
        var content = m.content
        content.name = "Other"
        let commands: [BroadcastCommand] = [
            .save(m.id, in: m.project, by: m.boss, content),
            .trial(m.id, by: m.boss, to: TelegramID(1)), .start(m.id, by: m.boss),
            .begin(m.id, recipients: 4), .pause(m.id, by: m.boss), .resume(m.id, by: m.boss),
            .cancel(m.id, by: m.boss), .remove(m.id, by: m.boss),
        ]
        for command in commands { m.world.done(.broadcast(command)) }
        let lines = try m.world.rows.keys.sorted()
            .filter { $0.table == RowTable.audit.rawValue && $0.major >= m.id.rawValue }
            .map { try AuditLine(value: m.world.rows[$0]!) }
        #expect(
            lines.map(\.act) == [
                .createdBroadcast, .changedBroadcast, .sentBroadcastTrial, .startedBroadcast,
                .pausedBroadcast, .resumedBroadcast, .cancelledBroadcast, .removedBroadcast,
            ])
        #expect(lines.allSatisfy { $0.project == m.project && $0.subject == m.id.rawValue })
        #expect(lines[2].changes.map(\.after) == ["yes"])
    }

    @Test func `Bad content names its field`() {
        let changes: [(String, (inout BroadcastContent) -> Void)] = [
            ("name", { $0.name = "" }), ("text", { $0.text = Localized("", [.init("zh", "你好")]) }),
            ("text", { ($0.file, $0.text) = (StoredFileID(1), Localized(Text(Self.long))) }),
            ("buttons", { $0.buttons = Array(repeating: .init("a"), count: 9) }),
            ("buttons[1].label", { $0.buttons[1].label = " " }),
            ("buttons[2].url", { $0.buttons[2].url = "javascript:1" }),
            ("buttons[2].url", { $0.buttons[2].step = "orders" }),
            ("unsubscribeLabel", { $0.unsubscribeLabel = Localized(Text(Self.long)) }),
        ]
        var m = Mailing()
        for (field, change) in changes {
            var content = m.content
            change(&content)
            let outcome = m.apply(.save(m.id, in: m.project, by: nil, content))
            #expect(outcome == .refused(.invalid(Text(field))))
        }
    }

    private static let long = String(repeating: "é", count: 1025)

    @Test func `A message is in the customer's language and changes nothing of the session`() throws
    {
        var m = Mailing()
        var before = m.session(1)
        m.send()
        #expect(m.message(1).text == "Hi Customer" && m.message(2).text == "你好")
        #expect(
            m.message(2).keyboard?.buttons.map { $0[0].text } == ["Yes", "Orders", "Site", "退订"])
        #expect(m.message(1).broadcast == BroadcastOrigin(id: m.id, isTrial: false))
        (before.historyCount, before.broadcastBox) = (
            before.historyCount + 1, m.session(1).broadcastBox
        )
        #expect(m.session(1) == before)
        #expect(m.broadcast.state == .done && m.report == BroadcastReport(sent: 4))
        #expect(m.apply(.start(m.id, by: nil)) == .refused(.wrongState))
        try m.checkRestart()
    }

    @Test func `A repeated or overlapping batch queues nobody twice`() {
        var m = Mailing()
        #expect(m.queue(1) == .refused(.wrongState))
        m.begin()
        #expect(m.queue(1, 2) == .done(id: 2))
        let first = [TelegramID(1), TelegramID(2)]
        #expect(m.apply(.queue(m.id, from: TelegramID(1), first)) == .refused(.wrongState))
        for outcome in [m.queue(2, 3), m.queue(3, 3), m.queue(4, 3), m.queue(), m.queue(.max)] {
            #expect(outcome == .refused(.invalid("customers")))
        }
        #expect(m.due == [1, 2] && m.apply(.finish(m.id)) == .refused(.wrongState))
    }

    @Test(arguments: [false, true])
    func `A former leader's confirmation corrects the report once`(isEvicted: Bool) throws {
        var m = Mailing()
        if isEvicted { m.evict() }
        m.begin()
        m.apply(m.batch(1, 2))
        let calls = [m.call(1), m.call(2)]
        m.world.done(.beginEpoch(2))
        m.world.done(.broadcast(.finish(m.id)))
        try m.checkRestart()
        if !isEvicted {
            m.world.done(.erasure(.eraseCustomer(TelegramID(2), of: m.project, by: m.boss)))
            #expect(m.world.state.outbox(calls[1]) == nil)
        }
        for _ in 0..<2 { m.world.done(.finishSending(calls[0], epoch: 1, .sent(messageID: 9))) }
        #expect(m.report == BroadcastReport(sent: 1, uncertain: 1))
        #expect(m.world.state.listings(of: m.chat(1)).map(\.lists) == [[.sent]])
        try m.checkRestart()
    }

    @Test func `Each result has its counter, and nothing can be sent again`() throws {
        var m = Mailing()
        let open = m.world.write(m.project, user: 1)
        m.begin()
        m.queue(1, 2, 3, 4, 5)
        let lost = m.call(1)
        m.world.done(.beginEpoch(2))
        #expect(m.world.apply(.resend(lost, by: m.boss)) == .refused(.notFound))
        m.deliver(2, .failed(reason: "403", unreachable: .blockedBot))
        m.deliver(3, .failed(reason: "400", unreachable: nil))
        m.deliver(4, .retry(notBefore: m.world.time, reason: "429"))
        m.deliver(4)
        #expect(
            m.report == BroadcastReport(sent: 1, uncertain: 1, failed: 1, blocked: 1, skipped: 1))
        #expect(m.due.isEmpty && m.world.state.session(open)?.state == .unassigned)
        m.world.done(.broadcast(.finish(m.id)))

        m.draft()
        m.world.done(.bar(TelegramID(3), of: m.project, by: m.boss, true, version: nil))
        m.world.done(.erasure(.eraseCustomer(TelegramID(4), of: m.project, by: m.boss)))
        m.begin()
        #expect(m.queue(1, 2, 3, 4) == .done(id: 1) && m.report.skipped == 3)
        try m.checkRestart()
    }

    @Test func `Pause holds queued messages but no reply, and cancel withdraws them`() throws {
        var m = Mailing()
        let open = m.world.write(m.project, user: 1)
        m.begin()
        m.queue(1, 2, 3)
        let (queued, inFlight) = (m.world.due()[0], m.call(2))
        m.apply(.pause(m.id, by: nil))
        m.world.done(
            .finishSending(inFlight, epoch: 1, .retry(notBefore: m.world.time, reason: "")))
        #expect(m.due.isEmpty && m.world.done(.startSending([queued], epoch: 1)) == 0)
        #expect(m.queue(4) == .refused(.wrongState))
        let reply = OutboxID(m.world.done(.reply(open, by: m.ana, text: "Hello")))
        #expect(m.world.due() == [reply])
        try m.checkRestart()

        m.apply(.resume(m.id, by: nil))
        #expect(m.world.due().first == reply && m.due.sorted() == [1, 2, 3])
        m.call(2)
        m.apply(.cancel(m.id, by: nil))
        m.world.done(
            .finishSending(inFlight, epoch: 1, .retry(notBefore: m.world.time, reason: "")))
        // The fourth recipient was never queued.
        #expect(m.world.due() == [reply] && m.report == BroadcastReport(skipped: 4))
        #expect(m.message(3).state == .withdrawn)
        try m.checkRestart()
    }

    @Test func `One broadcast of a project sends at a time, and none before its time`() {
        var m = Mailing()
        let first = m.id
        m.begin()
        var content = m.content
        content.startAt = m.world.time.adding(milliseconds: 5000)
        m.id = BroadcastID(m.world.done(.broadcast(.save(nil, in: m.project, by: nil, content))))
        m.apply(.start(m.id, by: nil))
        #expect(m.apply(.save(m.id, in: m.project, by: nil, content)) == .refused(.wrongState))
        m.apply(.pause(first, by: nil))
        #expect(m.apply(.begin(m.id, recipients: 1)) == .refused(.wrongState))
        m.world.pass(milliseconds: 5000)
        #expect(m.apply(.begin(m.id, recipients: 1)).isDone)
        m.apply(.resume(first, by: nil))
        #expect(m.apply(.begin(first, recipients: 9)) == .refused(.wrongState))
        m.apply(.finish(m.id))
        #expect(m.apply(.begin(first, recipients: 9)).isDone)
        #expect(m.world.state.broadcast(first)?.recipients == 4)
    }

    @Test func `A trial is in no report, and its customer still gets the broadcast`() {
        var m = Mailing()
        #expect(
            m.apply(.trial(m.id, by: nil, to: TelegramID(9))) == .refused(.invalid("telegramId")))
        m.apply(.trial(m.id, by: nil, to: TelegramID(1)))
        m.deliver(1)
        #expect(m.message(1).broadcast?.isTrial == true)
        m.world.write(m.project, user: 1)
        #expect(m.report == BroadcastReport())
        m.send()
        #expect(m.report == BroadcastReport(sent: 4))
    }

    @Test func `A batch needs its evicted sessions, but not those that it skips`() {
        var m = Mailing()
        m.world.done(.bar(TelegramID(2), of: m.project, by: m.boss, true, version: nil))
        let needed = m.session(1).id
        m.world.done(.eviction(.evict(m.world.evictable)))
        m.begin()
        #expect(m.queue(1, 2) == .refused(.evicted))
        m.world.done(.eviction(.restore([m.world.evicted(needed)], readAt: m.world.index)))
        #expect(m.queue(1, 2) == .done(id: 1) && m.world.evictable.isEmpty)
        m.deliver(1)
        #expect(m.world.evictable == [needed])
    }

    @Test func `A paused message keeps no session from retention`() throws {
        var m = Mailing()
        m.begin()
        m.queue(1, 2)
        m.apply(.pause(m.id, by: nil))
        m.expireAll()
        #expect(m.world.state.sessions.count == 0 && m.report == BroadcastReport(skipped: 2))
        try m.checkRestart()
    }

    @Test func `Archiving pauses a broadcast, and deleting the project removes it`() throws {
        var m = Mailing()
        m.begin()
        m.queue(1, 2)
        m.press(m.button("Unsubscribe", 1), 1)
        m.deliver(1)
        m.world.done(.lifecycle(.setLifecycle(.project(m.project), by: nil, .archived)))
        #expect(m.broadcast.state == .paused && m.broadcast.problem == .projectArchived)
        #expect(m.due.isEmpty && m.apply(.resume(m.id, by: nil)) == .refused(.invalid("archived")))
        m.world.done(.lifecycle(.setLifecycle(.project(m.project), by: nil, .deleted)))
        #expect(m.world.state.broadcast(m.id) == nil && m.world.state.outbox(of: m.chat(2)).isEmpty)
        #expect(!m.world.state.isUnsubscribed(TelegramID(1), of: m.project))
        try m.checkRestart()
    }
}
