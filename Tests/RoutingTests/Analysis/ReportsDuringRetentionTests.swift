import Testing

@testable import Routing
@testable import Storage

/// Which queries must wait while retention replaces sessions with totals.
@Suite struct ReportsDuringRetentionTests {
    @Test func `Only a query of totals waits for the rest of a deletion`() throws {
        var world = World.newest
        let ana = world.agent("ana")
        let project = world.project([ana]) { $0.sessionRetentionMilliseconds = 1_000 }
        world.show(ana)
        let session = world.write(project, user: 1)
        world.done(.complete(session, by: ana, version: world.version(session)))
        world.pass(milliseconds: 2_000)
        let files = try IndexedWorld()
        try files.write(world)
        let before = UInt64(world.index)

        try files.overtakeRound { try files.fold(&world, in: project) }
        #expect(files.store.includes(before))
        #expect(!files.store.includes(before, withTotals: true))
        try files.catchUp()
        #expect(files.store.includes(before, withTotals: true))
    }
}
