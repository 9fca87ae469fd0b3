import Testing
import Wire

@testable import Routing
@testable import RoutingModel
@testable import Storage

/// Reply and resolution times in business hours, as reports.db returns them.
@Suite struct BusinessTimeTests {
    private func numbers(_ day: Workday, _ files: IndexedWorld? = nil) throws -> Numbers {
        let files = try files ?? IndexedWorld()
        try files.write(day.world)
        try files.catchUp()
        let span = 0..<day.world.time.milliseconds + KeptTotals.width
        return try StatisticsQuery(
            of: day.project, in: span, at: day.world.time, members: [], onlineSince: [:]
        ).totals(in: files.store)
    }

    private func times(_ seconds: Int64?, outside: Int = 0) -> Numbers.BusinessTimes {
        let length = seconds.map { $0 * 1000 }
        return .init(
            times: .init(count: length == nil ? 0 : 1, median: length, p90: length),
            outside: outside)
    }

    private func workday(level: FeatureLevel = .newest) -> Workday {
        Workday(2, level: level) { $0.timers = Timers() }
    }

    @Test func `Closed hours do not count, and clock times keep them`() throws {
        var day = workday()
        day.open(600..<900, 3_000..<9_000, outside: .route)
        let session = day.write()
        day.pass(seconds: 720)
        day.reply(session)
        day.pass(seconds: 2_400)
        day.complete(session)
        let found = try numbers(day)
        #expect(found.all.firstReply.median == 720_000 && found.all.resolution.median == 3_120_000)
        for figures in [found.all, try #require(found.agents[day[0]])] {
            #expect(figures.businessFirstReply == times(120))
            #expect(figures.businessResolution == times(420))
        }
    }

    @Test func `A wait wholly outside the hours is no instant reply, but one inside can be`() throws
    {
        var day = workday()
        day.open(600..<900, outside: .route)
        let night = day.write(1)
        day.pass(seconds: 300)
        day.reply(night)
        day.complete(night)
        _ = day.answered(2)
        #expect(try numbers(day).all.businessFirstReply == times(nil, outside: 2))
        day.pass(seconds: 330)
        _ = day.answered(3)
        let found = try numbers(day).all
        #expect(found.businessFirstReply == times(0, outside: 2))
        #expect(found.businessResolution == times(nil, outside: 1))
    }

    @Test func `New hours apply from their change on, also after a rebuild`() throws {
        var day = workday()
        let files = try IndexedWorld()
        day.open(0..<60, 600..<900, outside: .route)
        let session = day.write()
        day.pass(seconds: 300)
        _ = try numbers(day, files)
        day.open(-300..<30, outside: .route)
        day.pass(seconds: 600)
        day.reply(session)
        #expect(try numbers(day, files).all.businessFirstReply == times(90))
        day.world.change(day.project) { $0.hours = nil }
        day.complete(session)
        for found in [try numbers(day, files), try numbers(day)] {
            #expect(found.hasBusinessTimes && found.all.businessFirstReply == times(90))
            #expect(found.all.resolution.count == 1 && found.all.businessResolution == times(nil))
        }
    }

    @Test func `Hours are recorded from the raise to level 7 on`() throws {
        var day = workday(level: .sixth)
        day.open(0..<60, 600..<9_000, outside: .route)
        let earlier = day.write(1)
        day.pass(seconds: 30)
        #expect(!day.world.rows.keys.contains { $0.table == RowTable.hours.rawValue })
        day.world.done(.raiseLevel(to: .seventh))
        let later = day.write(2)
        day.pass(seconds: 600)
        for session in [earlier, later] { day.reply(session) }
        let found = try numbers(day).all
        #expect(found.firstReply.count == 2 && found.businessFirstReply == times(60))
    }

    @Test func `Retention keeps the times in business hours`() throws {
        var day = workday()
        let files = try IndexedWorld()
        day.world.change(day.project) { $0.sessionRetentionMilliseconds = 1_500_000 }
        day.open(60..<9_000, outside: .route)
        let (first, second) = (day.answered(1), day.write(2))
        day.pass(seconds: 90)
        day.reply(second)
        for session in [first, second] { day.complete(session) }
        day.world.done(.beginEpoch(1))
        for message in day.world.due() {
            day.world.done(.startSending([message], epoch: 1))
            day.world.done(.finishSending(message, epoch: 1, .sent(messageID: 9)))
        }
        let before = try numbers(day, files)
        day.pass(seconds: 1_800)
        #expect(try files.fold(&day.world, in: day.project) == 2)
        let after = try numbers(day, files)
        #expect(before.all.businessFirstReply == times(30, outside: 1))
        #expect(after.all == before.all && after.agents == before.agents)
    }

    @Test func `A project without hours has no such facts or rows`() throws {
        var day = workday()
        day.complete(day.answered())
        #expect(try !numbers(day).hasBusinessTimes)
        #expect(!day.world.rows.keys.contains { $0.table == RowTable.hours.rawValue })
    }
}
