import Testing
import Wire

@testable import Routing
@testable import RoutingModel

private typealias Shop = ProgramBacklogTests.Shop

extension ProgramBacklogTests.Shop {
    /// Does the leader's work, and expects that exactly these customers get a person.
    fileprivate mutating func expectHandovers(of users: [Int64]) throws {
        try check()
        #expect(stranded == users)
        for user in stranded {
            let chat = Chat(project: project, user: TelegramID(user))
            world.done(.bot(.handOver(chat, HandoverRequest(.unreachable))))
            #expect(world.state.isWithPerson(chat))
        }
        #expect(stranded == [] && program.backlog.lapsed.isEmpty)
        try check()
    }

    fileprivate mutating func dropPending() {
        world.done(.program(.setWebhook(project, nil, allowed: nil, dropsPending: true)))
    }
}

/// A customer's message that the bot program will not get reaches a person.
@Suite struct ProgramDropTests {
    enum Loss: CaseIterable {
        case dropPending, allowedUpdates, size, expiry
    }

    @Test(arguments: Loss.allCases, [FeatureLevel.fourth, .fifth])
    func `A dropped message brings a person although the program works`(
        loss: Loss, level: FeatureLevel
    ) throws {
        var shop = Shop(level: level)
        shop.poll { if loss == .allowedUpdates { $0.allowedUpdates = AllowedUpdates(["poll"]) } }
        shop.send(loss == .size ? "" : "lost")
        if loss == .dropPending {
            shop.dropPending()
            shop.dropPending()
        } else if loss == .expiry {
            shop.world.pass(milliseconds: ProgramBacklog.Limits.milliseconds)
            shop.world.done(.program(.expire(shop.project)))
            #expect(!shop.world.state.hasExpiredUpdates(shop.project, at: shop.world.time))
        }
        #expect(shop.queued == [] && shop.status.bytes == 0)
        shop.poll { $0.confirmed = .max }
        shop.setWebhook()
        shop.send("later")
        shop.finish(shop.program.backlog.page().map(\.id))
        try shop.expectHandovers(of: level == .fifth ? [1] : [])
    }

    @Test func `A negative offset drops messages, and another offset confirms them`() throws {
        var shop = Shop()
        shop.send("skipped")
        let skipped = shop.program.lastID
        shop.send("fetched", user: 2)
        shop.poll { ($0.confirmed, $0.skipped) = (.max, skipped) }
        try shop.expectHandovers(of: [1])
        var older = Shop(level: .fourth)
        #expect(older.poll { $0.skipped = 1 } == .refused(.needsLevel(.fifth)))
    }

    @Test func `A full backlog hands over the customer whose message it drops`() {
        var shop = Shop()
        shop.send("oldest")
        // The world's digest of every row would dominate the test's time.
        var (state, applied) = (shop.world.state, Applied())
        let fields = [UInt8](repeating: 1, count: ProgramBacklog.Limits.bytes)
        let update = ProgramUpdate(kind: "poll", role: .other, lane: 0, user: nil, fields: fields)
        let inbound = InboundUpdate(
            project: shop.project, updateID: 10_000, content: .unsupported(kind: ""))
        _ = state.apply(
            .program(.update(inbound, asks: nil, update)), at: 10_000, time: shop.world.time,
            into: &applied)
        let chats = state.strandedChats(of: shop.project, at: shop.world.time, limit: 9)
        #expect(chats.map(\.user.rawValue) == [1])
    }

    @Test func `Dropped edits and payments bring a person, but presses and unwanted edits do not`()
        throws
    {
        var shop = Shop()
        for user: Int64 in 1...5 { shop.send("hello", user: user) }
        shop.poll { $0.confirmed = .max }
        shop.send("edit", .change, user: 1, kind: "edited_message")
        shop.send("paid", .payment, user: 2)
        shop.send("press", .press, user: 3, kind: "callback_query")
        shop.send("erased", user: 4)
        shop.dropPending()
        shop.world.done(.erasure(.eraseCustomer(TelegramID(4), of: shop.project, by: shop.admin)))
        shop.poll { $0.allowedUpdates = AllowedUpdates(["message"]) }
        shop.send("edit", .change, user: 5, kind: "edited_message")
        try shop.expectHandovers(of: [1, 2])
    }

    @Test func `Turning the program off hands over an idle chat with an undelivered message`()
        throws
    {
        var shop = Shop()
        shop.world.change(shop.project) { $0.botProgram.idleSeconds = 3 }
        shop.send("served", user: 2)
        shop.poll { $0.confirmed = .max }
        shop.send("waiting")
        shop.world.pass(milliseconds: 4_000)
        #expect(shop.stranded == [])
        shop.world.change(shop.project) { $0.botProgram.enabled = false }
        try shop.expectHandovers(of: [1])
        #expect(shop.queued == [])
    }

    @Test func `A message gets a person once its session can no longer be continued`() throws {
        var shop = Shop()
        shop.world.change(shop.project) {
            $0.botProgram.idleSeconds = 3
            $0.reopenMilliseconds = 0
        }
        shop.send("parcel lost")
        let first = shop.world.state.latestSession(project: shop.project, user: TelegramID(1))
        shop.world.pass(milliseconds: 2_999)
        #expect(shop.stranded == [])
        shop.world.pass(milliseconds: 1)
        try shop.expectHandovers(of: [1])
        #expect(shop.world.state.latestSession(project: shop.project, user: TelegramID(1)) == first)
    }
}
