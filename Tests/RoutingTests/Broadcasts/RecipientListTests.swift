import Testing
import Wire

@testable import Routing
@testable import RoutingModel

extension Mailing {
    fileprivate var hasListRows: Bool {
        world.rows.keys.contains { $0.table == RowTable.broadcastRecipients.rawValue }
    }

    fileprivate func members(_ list: RecipientList, of id: BroadcastID? = nil) -> [Int64]? {
        world.state.recipients(in: list, of: world.state.broadcast(id ?? self.id)!)?
            .page(after: 0, limit: 10).users.map(\.rawValue)
    }

    fileprivate mutating func press(button: Int64, _ user: Int64, of id: BroadcastID? = nil) {
        world.pass(milliseconds: MenuPress.doubleTapMilliseconds)
        press(ButtonPress(.broadcast, [(id ?? self.id).rawValue, button]).data, user)
    }
}

/// The audience of a broadcast, and the customers behind the counts of its report.
@Suite struct RecipientListTests {
    @Test func `A broadcast's own filter needs level 5, and no filter selects nobody`() throws {
        var m = Mailing()
        var content = BroadcastContent(name: "a", segment: BroadcastContent.noSegment, text: "t")
        for filter in [nil, CustomerFilter()] {
            content.filter = filter
            let save = Command.broadcast(.save(nil, in: m.project, by: nil, content))
            #expect(save.level == (filter == nil ? .fourth : .fifth))
            m.id = BroadcastID(m.world.done(save))
            m.apply(.start(m.id, by: nil))
            #expect(m.broadcast.filter == filter)
        }
        try m.checkRestart()
    }

    @Test func `Each result has its list, which a later broadcast does not change`() throws {
        var m = Mailing()
        m.world.write(m.project, user: 5)
        m.world.write(m.project, user: 6)
        m.world.done(.bar(TelegramID(5), of: m.project, by: m.boss, true, version: nil))
        m.begin()
        m.queue(1, 2, 3, 4, 5, 6)
        m.deliver(1)
        m.deliver(2, .uncertain(reason: "timeout"))
        m.deliver(3, .failed(reason: "400", unreachable: nil))
        m.deliver(4, .failed(reason: "403", unreachable: .blockedBot))
        m.apply(.cancel(m.id, by: nil))
        m.world.write(m.project, user: 1)
        m.press(m.button("退订", 2), 2)
        let first = m.id
        m.draft()
        m.send()
        let lists = RecipientList.named.map { m.members($0, of: first) }
        #expect(lists == [[1], [2], [3], [4], [5, 6], [1], [2]])
        let progress = m.world.state.broadcast(first)!.progress
        #expect(RecipientList.named.map { $0.count(in: progress) } == [1, 1, 1, 1, 2, 1, 1])
        #expect(m.members(.sent) == [1, 3] && m.members(.skipped) == [2, 4])
        let listings = m.world.state.listings(of: m.chat(2))
        #expect(listings.map { $0.lists } == [[.uncertain, .unsubscribed], [.skipped]])
        try m.checkRestart()
    }

    @Test func `Customers with evicted sessions are listed, page by page`() throws {
        var m = Mailing()
        m.world.done(.eviction(.evict(m.world.evictable)))
        m.begin()
        let users = [1, 2, 3, 4].map { TelegramID($0) }
        let ids = m.world.state.evictedRecipients(users, of: m.project)
        let rows = Dictionary(uniqueKeysWithValues: ids.map { ($0, m.world.evicted($0)) })
        let batch = m.world.state.borrowing(rows).queueCommand(for: m.broadcast, to: users)
        m.apply(batch)
        while let user = m.due.first { m.deliver(user) }
        let page = m.world.state.recipients(in: .sent, of: m.broadcast)!.page(after: 1, limit: 2)
        #expect(page.users == Array(users[1...2]) && page.total == 4)
        #expect(m.world.state.evictedSessionCount == 4)
        try m.checkRestart()
    }

    @Test func `A recipient counts once for each button, and a trial does not count`() throws {
        var m = Mailing()
        m.begin()
        m.apply(.trial(m.id, by: nil, to: TelegramID(4)))
        m.deliver(4)
        m.queue(1, 2, 3)
        m.deliver(1)
        m.call(2)
        for (button, user): (Int64, Int64) in [(0, 1), (1, 1), (0, 1), (0, 2), (0, 3), (0, 4)] {
            m.press(button: button, user)
        }
        #expect(m.broadcast.progress.presses == [2, 1, 0])
        #expect(m.members(.pressed(0)) == [1, 2] && m.members(.pressed(1)) == [1])
        let listing = try #require(m.world.state.listings(of: m.chat(1)).first)
        #expect(listing.lists == [.sent, .answered] && listing.pressed == [0, 1])
        try m.checkRestart()
    }

    @Test func `Erasure, retention and deletion empty the lists, but not the counts`() throws {
        var m = Mailing()
        m.send()
        var deleted = m
        deleted.apply(.remove(m.id, by: nil))
        m.world.done(.erasure(.eraseCustomer(TelegramID(2), of: m.project, by: m.boss)))
        #expect(m.members(.sent) == [1, 3, 4] && m.hasListRows)
        m.world.done(.erasure(.finishErasure(m.world.state.erasureUnderWay!.id)))
        m.expireAll()
        #expect(m.members(.sent) == [] && m.report.sent == 4)
        for after in [m, deleted] {
            #expect(!after.hasListRows)
            try after.checkRestart()
        }
    }

    @Test func `A customer who is erased before their turn is not listed`() throws {
        var m = Mailing()
        m.begin()
        m.queue(1)
        for user: Int64 in [1, 2] {
            m.world.done(.erasure(.eraseCustomer(TelegramID(user), of: m.project, by: m.boss)))
        }
        m.queue(2)
        #expect(m.report.skipped == 2 && !m.hasListRows)
    }

    @Test func `The oldest broadcast loses its lists when the project has too many`() {
        var m = Mailing()
        var ids: [BroadcastID] = []
        for _ in 0..<2 {
            m.send()
            ids.append(m.id)
            m.draft()
        }
        m.begin()
        var state = m.world.state
        state.beginLists(of: m.id, limit: 11)
        #expect(ids.map { state.broadcast($0)!.progress.hasLists } == [false, true])
        #expect(state.recipients(in: .sent, of: state.broadcast(ids[0])!) == nil)
        #expect(state.listedBroadcasts(of: m.project) == [ids[1]])
    }

    @Test func `Retention takes smaller steps in a project with many lists`() {
        var m = Mailing()
        for user: Int64 in 5...20 {
            let session = m.world.write(m.project, user: user)
            m.world.done(.complete(session, by: m.boss, version: m.world.version(session)))
        }
        for _ in 0..<80 {
            m.send()
            m.draft()
        }
        m.world.change(m.project) { $0.sessionRetentionMilliseconds = 1000 }
        m.world.pass(milliseconds: 2000)
        let step = m.world.state.expiredSessions(in: m.project, at: m.world.time)
        #expect(step.sessions.count == 10 && step.next == step.sessions.last)
    }
}
