import Testing
import Wire

@testable import Routing
@testable import RoutingModel

extension Mailing {
    /// Adds the tags 1 and 2, and the text fields 1 to 9.
    fileprivate static var withSchema: Mailing {
        var mailing = Mailing()
        let schema = CustomerSchema(
            fields: (1...9).map { CustomerField(key: Text("f\($0)"), label: "F", kind: .text) },
            tags: [CustomerTag(name: "vip"), CustomerTag(name: "late")])
        mailing.world.done(.profile(.setSchema(mailing.project, by: nil, schema)))
        return mailing
    }

    fileprivate func row(_ user: Int64, _ fill: (inout ImportedCustomer) -> Void = { _ in })
        -> Command
    {
        var customer = ImportedCustomer(user: TelegramID(user))
        fill(&customer)
        return .profile(.importCustomer(project, by: boss, customer))
    }

    @discardableResult
    fileprivate mutating func take(
        _ user: Int64, _ fill: (inout ImportedCustomer) -> Void = { _ in }
    )
        -> ImportResult?
    {
        ImportResult(rawValue: world.done(row(user, fill)))
    }
}

@Suite struct CustomerImportTests {
    private func full(_ customer: inout ImportedCustomer) {
        (customer.name, customer.username, customer.language) = ("Ida", "ida", "pt-BR")
        (customer.tags, customer.values) = ([1], [.init(field: 1, text: "Oslo")])
    }

    @Test func `A repeated row and empty cells change nothing`() throws {
        var mailing = Mailing.withSchema
        #expect(mailing.take(9, full) == .created)
        let stored = mailing.session(9)
        #expect(stored.isEmptyHolder && stored.name == "Ida" && stored.profile[1] == "Oslo")
        mailing.world.pass(milliseconds: 1000)
        #expect(mailing.take(9, full) == .unchanged)
        #expect(mailing.world.applied.events.isEmpty)
        #expect(mailing.take(9) == .unchanged)
        #expect(mailing.take(9) { $0.language = "pt-br" } == .unchanged)
        #expect(mailing.session(9) == stored)
        #expect(mailing.take(9) { ($0.name, $0.tags) = ("Ida B", [2]) } == .updated)
        #expect(mailing.session(9).name == "Ida B" && mailing.session(9).profile.tags == [1, 2])
        try mailing.checkRestart()
    }

    @Test func `What Telegram says replaces an import, and is never replaced`() throws {
        var mailing = Mailing.withSchema
        mailing.take(9, full)
        _ = mailing.world.write(mailing.project, user: 9, language: "de")
        for user: Int64 in [9, 1] {
            let before = mailing.session(user)
            mailing.take(user, full)
            let after = mailing.session(user)
            #expect(after.name == before.name && after.name != "Ida")
            #expect(after.spokenLanguage == (user == 9 ? "de" : "en"))
            #expect(after.state == before.state && after.profile[1] == "Oslo")
        }
        try mailing.checkRestart()
    }

    @Test func `A customer with only an ID gets broadcasts, unless a list unsubscribed them`() {
        var mailing = Mailing.withSchema
        mailing.take(8)
        mailing.take(9) { $0.isUnsubscribed = true }
        #expect(mailing.take(9) == .unchanged)
        #expect(mailing.take(1) { $0.isUnsubscribed = true } == .updated)
        #expect(mailing.take(1) { $0.isUnsubscribed = true } == .unchanged)
        mailing.begin()
        mailing.queue(1, 8, 9)
        #expect(mailing.due == [8])
    }

    @Test func `An imported customer can be evicted, and must then be restored`() {
        var mailing = Mailing.withSchema
        mailing.take(9, full)
        let id = mailing.session(9).id
        #expect(mailing.world.done(.eviction(.evict([id]))) == 1)
        #expect(mailing.world.state.evictedSessions(neededBy: mailing.row(9)) == [id])
    }

    @Test func `A blocked customer stays blocked, and one who is being erased is refused`() {
        var mailing = Mailing.withSchema
        let (project, boss) = (mailing.project, mailing.boss)
        mailing.world.done(.bar(TelegramID(9), of: project, by: boss, true, version: nil))
        #expect(mailing.take(9, full) == .created)
        #expect(mailing.world.state.isBarred(TelegramID(9), of: project))
        mailing.world.done(.erasure(.eraseCustomer(TelegramID(9), of: project, by: boss)))
        #expect(mailing.world.apply(mailing.row(9, full)) == .refused(.wrongState))
    }

    @Test func `A row that a whole erasure has overtaken is refused`() {
        var mailing = Mailing.withSchema
        mailing.take(9)
        let erasure = mailing.world.done(
            .erasure(.eraseCustomer(TelegramID(9), of: mailing.project, by: mailing.boss)))
        mailing.world.forgetErased()
        let late = mailing.row(9) { $0.checkedIndex = erasure - 1 }
        #expect(mailing.world.apply(late) == .refused(.wrongState))
        let result = mailing.take(9) { $0.checkedIndex = erasure }
        #expect(result == .created)
    }

    @Test func `A refused row leaves nothing behind`() {
        var mailing = Mailing.withSchema
        let long = Text([UInt8](repeating: 97, count: ProfileLimits.valueBytes))
        let refused: [(Command, Refusal)] = [
            (mailing.row(9) { $0.tags = [3] }, CustomerSchema.outdated),
            (
                mailing.row(9) { $0.values = (1...9).map { .init(field: $0, text: long) } },
                CustomerSchema.fullProfile
            ),
            (mailing.row(9) { $0.name = long }, .invalid("customer")),
            (
                .profile(
                    .importCustomer(mailing.project, by: mailing.ana, .init(user: TelegramID(9)))),
                .forbidden
            ),
        ]
        for (command, refusal) in refused {
            #expect(mailing.world.apply(command) == .refused(refusal))
        }
        #expect(
            mailing.world.state.latestSession(project: mailing.project, user: TelegramID(9)) == nil)
    }

    @Test func `The journal keeps only what routing reads`() {
        let mailing = Mailing.withSchema
        let kept = mailing.row(9) { ($0.language, $0.tags) = ("pt-BR", [1]) }
        let row = mailing.row(9) {
            full(&$0)
            $0.isUnsubscribed = true
        }
        #expect(row.of(ProfileCommand.self)?.forJournal == kept)
    }
}
