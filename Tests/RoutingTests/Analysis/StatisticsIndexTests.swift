import Foundation
import Testing

@testable import Routing
@testable import RoutingModel
@testable import Storage

/// The statistics in reports.db equal a full scan, whatever happens to the sessions and the files.
@Suite struct StatisticsIndexTests {
    @Test(.tags(.slow), arguments: seeds(1...8))
    func `Random work and faults leave the aggregates equal to a scan`(seed: UInt64) throws {
        let random = try RandomWorld(seed: seed)
        // A scan cannot see the totals that retention keeps, which `KeptTotalsTests` covers.
        random.faults.seldom = 0
        var dice = Dice(seed: seed)
        let files = try IndexedWorld(changeLimit: seed > 6 ? 3 : 1000)
        var moments: [Int64] = []
        var world = random.world
        for round in 0..<7 {
            for step in 1...120 {
                if dice.once(in: 60) {
                    let pause = Int64(dice.pick([900_000, 7_200_000, 90_000_000, 6_000_000_000]))
                    random.world.time = random.world.time.adding(milliseconds: pause)
                }
                try random.step()
                moments.append(random.world.time.milliseconds)
                guard step.isMultiple(of: 20) else { continue }
                try files.write(random.world)
                try files.step()
            }
            if round == 4 {
                erase(in: &random.world, by: random.agents[0])
            }
            world = random.world
            if round >= 5 { deleteSomeSessions(in: &world, &dice) }
            try files.write(world)
            switch round {
            case 0, 4: try files.stopAndStart()
            case 1: files.restart()
            case 2:
                files.restart()
                removeFile(files.path)
                if seed > 4 { try Data("no database".utf8).write(to: URL(filePath: files.path)) }
            case 3, 6: try files.install(world)
            default: break
            }
            try files.catchUp()
            for project in random.projects {
                let ends = [dice.pick(moments), dice.pick(moments) + Int64(dice.roll(0...1))]
                let spans = [0..<world.time.milliseconds + 99_000, ends.min()! - 1..<ends.max()!]
                for span in spans {
                    try files.compare(world, project, in: span, isExact: dice.once(in: 3))
                }
            }
        }
        #expect(world.rows.keys.contains { $0.table == RowTable.session.rawValue })
    }

    private func erase(in world: inout World, by admin: AgentID) {
        for id in world.state.sessions.sortedKeys.prefix(2) {
            let session = world.state.session(id)!
            world.apply(.erasure(.eraseCustomer(session.user, of: session.project, by: admin)))
        }
        #expect(world.state.erasureUnderWay != nil)
        world.forgetErased()
    }

    private func deleteSomeSessions(in world: inout World, _ dice: inout Dice) {
        for id in world.state.sessions.sortedKeys.dropFirst() where dice.once(in: 2) {
            world.rows[.init(table: RowTable.session.rawValue, major: id.rawValue, minor: 0)] = nil
        }
    }

    @Test(.tags(.slow))
    func `More rows than one comparison covers, and a history of many pages`() throws {
        var world = World.newest
        let ana = world.agent("ana")
        let project = world.project([ana])
        world.show(ana)
        let session = world.write(project, user: 1)
        for _ in 1...1100 { world.write(project, user: 1) }
        world.pass(milliseconds: 5000)
        world.done(.reply(session, by: ana, text: "at last"))
        for number in Int64(0)..<20_500 {
            let key = (table: RowTable.onlineSpan.rawValue, from: number * 10)
            world.rows[.init(table: key.table, major: ana.rawValue, minor: key.from)] = [3]
        }
        let files = try IndexedWorld()
        for _ in 1...2 {
            try files.install(world)
            try files.catchUp()
            try files.compare(world, project, in: 7..<2_000_000, isExact: false)
            world.rows = world.rows.filter {
                $0.key.table != RowTable.onlineSpan.rawValue || $0.key.minor % 500 != 0
            }
        }
    }

    @Test func `A damaged value is noticed, and the file is rebuilt`() throws {
        var world = World.newest
        let project = world.project([world.agent("ana")])
        world.write(project, user: 1)
        let files = try IndexedWorld()
        try files.write(world)
        try files.catchUp()
        let database = try Database(path: files.path, role: .writer(.reports))
        try database.execute("UPDATE statistics_buckets SET body = x'00400001020304'")
        database.close()
        #expect(throws: StorageError.self) {
            try files.compare(world, project, in: 0..<9_000_000, isExact: false)
        }
        #expect(!files.store.includes(0))
        try files.catchUp()
        try files.compare(world, project, in: 0..<9_000_000, isExact: false)
    }

    @Test func `A binned duration is off by at most 1/128`() {
        var dice = Dice(seed: 1)
        let values = Array(0...300) + (1...2000).map { _ in dice.roll(0...1 << dice.roll(8...62)) }
        for value in values.map(Int64.init) + [.max] {
            let bin = Durations.bin(of: value)
            #expect(bin < Durations.binLimit)
            #expect(abs(Durations.middle(of: bin) - value) <= value / 128)
        }
    }

    @Test func `A range of any length is covered exactly, by few buckets`() {
        var dice = Dice(seed: 2)
        for _ in 1...500 {
            let start = Int64(dice.roll(-(1 << 41)...1 << 41))
            let span = start..<start + Int64(dice.roll(1...1 << dice.roll(1...36)))
            let pieces = TimeBuckets.cover(span).sorted { $0.span.lowerBound < $1.span.lowerBound }
            let (starts, ends) = (pieces.map(\.span.lowerBound), pieces.map(\.span.upperBound))
            #expect(starts + [span.upperBound] == [start] + ends)
            for piece in pieces {
                let width = piece.level.map { TimeBuckets.widths[$0] } ?? 1
                #expect(piece.span.lowerBound % width == 0 && piece.span.upperBound % width == 0)
                #expect(Int64(piece.span.count) < (width == 1 ? 120_000 : 30 * width))
            }
        }
    }
}
