import Testing
import Wire

@testable import Routing
@testable import RoutingModel
@testable import Simulation

/// What `restore` and `recover` do to the state.
@Suite struct NewHistoryTests {
    /// 2027-01-01T00:00Z.
    fileprivate static let wall = LogTime(milliseconds: 1_798_761_600_000)
    private static let day: Int64 = 86_400_000

    @Test func `The index follows the clock, and still rises if the clock is wrong`() {
        let first = NewHistory.index(after: 500, at: Self.wall)
        #expect(first == 365 * Self.day)
        for last in [500, first + 900] {
            let later = NewHistory.index(after: last, at: Self.wall.adding(milliseconds: 1000))
            #expect(later == first + 1000)
            for wrong in [0, Self.wall.milliseconds - 300 * Self.day, 9_000_000_000_000] {
                let index = NewHistory.index(after: last, at: LogTime(milliseconds: wrong))
                #expect(index > max(last, NewHistory.lowestIndex) + 1_000_000_000)
                #expect(index < 1 << 40)
            }
        }
    }

    @Test func `Update IDs rise with the lost time and stay within 32 bits`() {
        for last: Int64 in [0, 900_000_000, 2_000_000_000] {
            let ids = [-5, 1000, Self.day, 365 * Self.day, 3650 * Self.day].map {
                NewHistory.updateID(after: last, lost: $0)
            }
            #expect(zip([last + 900_000] + ids, ids).allSatisfy(<) && ids[4] < Int32.max)
        }
        let afterDailyRestores = (0..<100).reduce(Int64(0)) { last, _ in
            NewHistory.updateID(after: last, lost: Self.day)
        }
        #expect(afterDailyRestores < Int32.max)
        #expect(NewHistory.updateID(after: 1 << 40, lost: 0) > 1 << 40 + 900_000)
    }

    @Test func `A version from the lost history is refused`() {
        var world = World.newest
        let ana = world.agent("ana", isAdmin: true)
        let session = world.write(world.project([ana]), user: 1)
        let version = world.version(session)
        world.restore()
        #expect(!world.apply(.complete(session, by: ana, version: version)).isDone)
        #expect(world.apply(.complete(session, by: ana, version: world.version(session))).isDone)
    }

    @Test func `Only a transaction that no platform knows by another name gets its event ID`() {
        var world = World()
        world.done(.raiseLevel(to: .fourth))
        let ana = world.agent("ana", isAdmin: true)
        let project = world.project([ana])
        let types = OutcomeTypes([
            .init(key: "sale", name: "Sale", kind: .sale),
            .init(key: "refund", name: "Refund", kind: .refund),
        ])
        world.done(.outcomes(.setTypes(project, by: nil, types)))
        let session = world.write(project, user: 1)
        func record(_ type: Text, _ transaction: Text, in world: inout World) -> String? {
            let entry = OutcomeEntry(type, transactionID: transaction)
            let id = OutcomeID(world.done(.outcomes(.record(session, by: ana, entry))))
            return world.state.session(session)?.outcome(id)?.transactionEventID(in: project)
        }
        #expect(record("sale", "old", in: &world) == nil)
        var restored = world
        world.done(.raiseLevel(to: .fifth))
        #expect(record("sale", "old", in: &world) == nil && record("sale", "", in: &world) == nil)
        let lost = [record("sale", "new", in: &world), record("refund", "new", in: &world)]
        #expect(Set(lost.compactMap(\.self)).count == 2)
        restored.restore()
        #expect(record("sale", "old", in: &restored) == nil)
        #expect(record("sale", "new", in: &restored) == lost[0])
        #expect(record("refund", "new", in: &restored) == lost[1])
    }

    @Test(arguments: seeds(0..<10)) func `Any state goes on from its rows`(seed: UInt64) throws {
        let random = try RandomWorld(seed: 470_000 + seed, hasBots: seed % 4 == 0)
        if seed % 4 == 2 { random.faults.menus = 700 }
        for _ in 0..<200 { try random.step() }
        random.world.restore()
        random.world.state.checkInvariants()
        #expect(try random.world.rebuilt() == random.world.state)
        #expect(random.world.state.activeBroadcasts.isEmpty)
        for _ in 0..<100 { try random.step() }
        random.world.state.checkInvariants()
        #expect(try random.world.rebuilt() == random.world.state)
    }
}

extension World {
    fileprivate mutating func restore() {
        index = NewHistory.index(after: index, at: NewHistoryTests.wall)
        for row in state.beginNewHistory(at: index, time: time, wall: NewHistoryTests.wall) {
            rows[RowKey(table: row.table.rawValue, major: row.major, minor: row.minor)] = row.value
        }
    }
}
