import Testing
import Wire

@testable import Routing
@testable import RoutingModel

@Suite struct DamagedRowTests {
    private struct Desk {
        var world = World()
        let ana: AgentID
        let project: ProjectID

        init(level: FeatureLevel = .newest) {
            world.done(.raiseLevel(to: level))
            ana = world.agent("ana", isAdmin: true)
            project = world.project([ana]) { $0.reopenMilliseconds = 0 }
            var book = DeskBook()
            book.tags = ["vip", "late"]
            world.done(.setDeskBook(project, by: nil, book))
            world.show(ana)
        }

        var chat: Chat { Chat(project: project, user: TelegramID(7)) }

        /// A new session of the customer with a tag, completed and evicted.
        mutating func evicted(start: Start? = nil) -> SessionID {
            let id = world.write(project, user: 7, start: start)
            world.done(.setTags(id, by: ana, add: ["vip"], remove: []))
            world.done(.complete(id, by: ana, version: world.version(id)))
            world.done(.eviction(.evict([id])))
            return id
        }

        /// Offers rows as a node with a current state.db does. Returns whether they were accepted.
        mutating func restore(_ rows: EvictedSession) -> Bool {
            let isCurrent = world.state.isCurrent(rows)
            let count = world.done(.eviction(.restore([rows], readAt: world.index)))
            #expect(isCurrent == (count == 1))
            return count == 1
        }
    }

    @Test func `Only the rows that were evicted last restore a session`() throws {
        var desk = Desk()
        let id = desk.evicted()
        let old = desk.world.evicted(id)
        #expect(desk.restore(old) == true)
        desk.world.done(.setTags(id, by: desk.ana, add: ["late"], remove: []))
        desk.world.done(.eviction(.evict([id])))
        desk.world.state = try desk.world.rebuilt()
        let new = desk.world.evicted(id)
        let wrong = [
            old, EvictedSession(id, row: old.row, tags: new.tags),
            EvictedSession(id, row: new.row, tags: old.tags),
            EvictedSession(id, row: new.row, tags: nil),
        ]
        for rows in wrong { #expect(desk.restore(rows) == false) }
        #expect(desk.restore(new) == true)
        #expect(desk.restore(new) == false, "a row that comes back after its deletion")
        #expect(desk.world.state.sessions.evicted.isEmpty)
    }

    @Test func `A row of level 4 is restored, and gets a checksum at its next eviction`() {
        var desk = Desk(level: .fourth)
        let id = desk.evicted()
        #expect(!desk.world.applied.rows.contains { $0.table == .evictedChecksums })
        desk.world.done(.raiseLevel(to: .fifth))
        #expect(!desk.world.state.hasChecksum(id))
        #expect(desk.restore(desk.world.evicted(id)) == true)
        desk.world.done(.eviction(.evict([id])))
        #expect(desk.world.state.hasChecksum(id))
    }

    @Test func `At level 4, the index of the read rejects a row that has changed since`() {
        var desk = Desk(level: .fourth)
        let id = desk.evicted()
        let old = Command.eviction(.restore([desk.world.evicted(id)], readAt: desk.world.index))
        desk.world.done(old)
        desk.world.done(.addRemark(id, by: desk.ana, text: "later"))
        desk.world.done(.eviction(.evict([id])))
        #expect(desk.world.done(old) == 0)
    }

    /// `step` is the number of log entries between two sessions.
    @Test(arguments: [10, 1_000, 1_000_000] as [Int64])
    func `A checksum takes at most 8 bytes of memory`(step: Int64) {
        // A page's entry in its list, with spare capacity, and the header of its allocation.
        let (count, pageOverhead) = (2_000, 32 + 48)
        var (pairs, pages) = (PackedPairs(), [Int64: Int]())
        for number in 1...Int64(count) {
            let rows = EvictedSession(SessionID(number * step), row: [1, 2, 3], tags: nil)
            pairs.insert((rows.id.rawValue, rows.checksum)) { pages[$0] = $1?.count }
        }
        #expect(pages.values.reduce(0) { $0 + $1 + pageOverhead } <= 8 * count)
    }

    @Test func `A parked update is kept once, survives a restart and goes with an erasure`() throws
    {
        var desk = Desk()
        let id = desk.evicted()
        let park = Command.parking(.park(ParkedUpdate(desk.chat, updateID: 1, body: [1])))
        let other = Chat(project: desk.project, user: TelegramID(8))
        desk.world.done(park)
        #expect(desk.world.apply(park) == .duplicate)
        let json = Array(#"{"message":{"contact":{"user_id":7,"first_name":"Eve"}}}"#.utf8)
        let kept = desk.world.done(.parking(.park(ParkedUpdate(other, updateID: 2, body: json))))
        #expect(try desk.world.rebuilt() == desk.world.state)
        #expect(desk.restore(desk.world.evicted(id)) == true)
        desk.world.done(.erasure(.eraseCustomer(desk.chat.user, of: desk.project, by: desk.ana)))
        #expect(desk.world.state.parkedUpdates.map { $0.id } == [kept])
        #expect(desk.world.state.parkedUpdate(kept)?.body.contains(UInt8(ascii: "E")) == false)
        desk.world.done(.parking(.remove(kept)))
        #expect(try desk.world.rebuilt().parkedUpdateCount == 0)
    }

    @Test func `An update that would exceed the space for parked ones is refused`() {
        var desk = Desk()
        let body = [UInt8](repeating: 0, count: ParkedUpdate.Limits.bytes)
        desk.world.state.parked[1] = ParkedUpdate(desk.chat, updateID: 1, body: body)
        let outcome = desk.world.state.park(ParkedUpdate(desk.chat, updateID: 2, body: [1]))
        #expect(outcome == .refused(.invalid("too many updates are parked")))
    }

    @Test func `A substitute keeps a customer's sessions connected`() throws {
        var desk = Desk()
        let link = desk.world.link(desk.project, "ad")
        let first = desk.evicted()
        #expect(desk.restore(desk.world.evicted(first)) == true)
        let start = desk.world.click(link)
        let id = desk.evicted(start: start)
        #expect(desk.world.state.customer(withLatestEvicted: id) == desk.chat.user)
        var remains = SessionRemains(user: TelegramID(8))
        let lost = try #require(desk.world.evicted(id).session)
        (remains.previous, remains.historyCount) = (first, lost.historyCount)
        let index = UInt64(desk.world.index)
        let foreign = try #require(desk.world.state.substitute(for: id, from: remains, at: index))
        #expect(desk.world.done(.eviction(.rebuild(foreign))) == 0)
        remains.user = desk.chat.user
        let rows = try #require(desk.world.state.substitute(for: id, from: remains, at: index))
        #expect(desk.world.done(.eviction(.rebuild(rows))) == 1)
        #expect(desk.world.done(.eviction(.rebuild(rows))) == 0)
        #expect(desk.world.state.sessions.evicted.isEmpty)
        #expect(desk.world.state.session(id)?.translatedThrough == lost.historyCount)
        #expect(desk.world.version(id) > lost.version)
        #expect(try desk.world.rebuilt() == desk.world.state)
        let next = desk.world.write(desk.project, user: 7)
        let erase = Command.erasure(.eraseCustomer(desk.chat.user, of: desk.project, by: desk.ana))
        let erasure = ErasureID(desk.world.done(erase))
        let state = desk.world.state
        #expect(state.sessions(of: try #require(state.erasure(erasure))) == [first, id, next])
    }
}
