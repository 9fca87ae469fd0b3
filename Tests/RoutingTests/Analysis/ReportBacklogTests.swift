import Routing
import Testing

@testable import Storage

/// After an orderly stop, reports.db reads only the rows that it had not read yet.
struct ReportBacklogTests {
    private let random: RandomWorld
    private let files: IndexedWorld

    init() throws {
        (random, files) = (try RandomWorld(seed: 1), try IndexedWorld())
        try advance()
        try files.catchUp()
    }

    private func advance() throws {
        for _ in 0..<150 { try random.step() }
        try files.write(random.world)
    }

    @Test func `A start compares no table, even after a start without a round`() throws {
        try advance()
        try files.stopAndStart()
        try files.stopAndStart()
        // A comparison takes a step per table, and the backlog one in all.
        #expect(try files.stepsOfRound() == 1)
        // The comparison after a crash finds nothing that was skipped.
        let rows = try files.sources()
        files.restart()
        #expect(try files.stepsOfRound() >= ReportChange.tables.count)
        #expect(try files.sources() == rows)
    }

    @Test func `A state that has moved on since the stop is compared`() throws {
        try files.stopAndStart { try advance() }
        #expect(try files.stepsOfRound() >= ReportChange.tables.count)
    }

    @Test func `A backlog is used only once`() throws {
        try files.stopAndStart()
        #expect(try files.stepsOfRound() == 1)
        files.restart()
        #expect(try files.stepsOfRound() >= ReportChange.tables.count)
    }
}

extension IndexedWorld {
    /// The number of rows that reports.db includes, and the sum of their checksums.
    fileprivate func sources() throws -> [Int64] {
        let database = try Database(path: path, role: .reader(.reports))
        defer { database.close() }
        return try ["count(*)", "sum(crc)"].map {
            try database.integer(from: "SELECT \($0) FROM sources")
        }
    }
}
