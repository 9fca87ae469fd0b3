import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// An erasure can replace every user ID that the journal has.
@Suite struct JournalCustomersTests {
    @Test(arguments: seeds(1...6))
    func `A replay under aliases makes the same decisions`(seed: UInt64) throws {
        let random = try RandomWorld(seed: 41_000 + seed, hasBots: seed > 3)
        for _ in 0..<60 { try random.step() }
        let (rows, first) = (try Tape.rows(of: random.world), random.world.index)
        for _ in 0..<100 { try random.step() }
        let alias: CustomerReplacement = { chat, _ in
            chat.user.isOfTelegram ? ErasureID(chat.user.rawValue).journalAlias : chat.user
        }
        var state = RoutingState()
        for (key, stored) in rows {
            let table = try #require(RowTable(rawValue: key.table))
            var (minor, value) = (key.minor, stored)
            try JournalBase.replaceCustomers(
                in: table, major: key.major, minor: &minor, value: &value, at: first, alias)
            try state.load(table: table, major: key.major, minor: minor, value: value)
        }
        try state.finishLoading()
        var replayed: [Tape.Made] = []
        for (position, (time, command)) in random.log.enumerated() where position >= first {
            let index = Int64(position) + 1
            var applied = Applied()
            let kept = command.forJournal.replacingCustomers(at: index, alias)
            _ = state.apply(kept, at: index, time: time, into: &applied)
            replayed += Tape.decisions(in: applied.rows, by: index)
            for row in applied.rows where row.table == .session {
                #expect(state.session(SessionID(row.major))?.user.isOfTelegram != true)
            }
        }
        let made = Tape.decisions(of: random.log).filter { $0.index > first }
        #expect(Tape.difference(replayed, made) == nil)
    }
}
