import Testing
import Wire

@testable import Routing
@testable import RoutingModel

extension Mailing {
    fileprivate mutating func optOut(_ user: Int64, by: Unsubscriber = .customer) {
        switch by {
        case .customer: press("roundhouse:u:0:1:0", user)
        case .staff: world.done(.subscription(.set(chat(user), by: boss, isUnsubscribed: true)))
        case .import: importRow(user, isUnsubscribed: true)
        }
    }

    fileprivate mutating func importRow(_ user: Int64, isUnsubscribed: Bool = false) {
        var customer = ImportedCustomer(user: TelegramID(user))
        (customer.name, customer.isUnsubscribed) = ("From the list", isUnsubscribed)
        world.done(.profile(.importCustomer(project, by: boss, customer)))
    }

    fileprivate mutating func eraseWholly(_ user: Int64) {
        world.done(.erasure(.eraseCustomer(TelegramID(user), of: project, by: boss)))
        world.forgetErased()
    }

    fileprivate var optOuts: UnsubscribedCustomers {
        world.state.unsubscribedCustomers(of: project)
    }

    fileprivate func hasRows(in table: RowTable) -> Bool {
        world.rows.keys.contains { $0.table == table.rawValue }
    }
}

/// An opt-out outlives its customer's erasure.
@Suite struct ErasedOptOutTests {
    @Test(arguments: [Unsubscriber.customer, .staff, .import])
    func `An erased customer who is imported again gets no broadcast`(by: Unsubscriber) throws {
        var m = Mailing()
        m.optOut(2, by: by)
        for user: Int64 in [2, 3] { m.eraseWholly(user) }
        #expect(!m.hasRows(in: .unsubscribed) && m.optOuts.count == 0)
        let again = Command.erasure(.eraseCustomer(TelegramID(2), of: m.project, by: m.boss))
        #expect(m.world.apply(again) == .refused(.notFound))
        for user: Int64 in [2, 3] { m.importRow(user) }
        #expect(m.optOuts[TelegramID(2)] == by && m.optOuts[TelegramID(3)] == nil)
        m.begin()
        m.queue(2, 3)
        #expect(m.due == [3] && m.report.skipped == 1)
        m.eraseWholly(2)
        #expect(m.optOuts[TelegramID(2)] == by)
        try m.checkRestart()
    }

    @Test func `Subscribing again deletes the hash, and staff cannot undo the customer's`() throws {
        var m = Mailing()
        m.optOut(1)
        m.optOut(2, by: .staff)
        for user: Int64 in [1, 2] {
            m.eraseWholly(user)
            m.importRow(user)
        }
        let undo = [m.chat(1), m.chat(2)].map {
            Command.subscription(.set($0, by: m.boss, isUnsubscribed: false))
        }
        #expect(m.world.apply(undo[0]) == .refused(.wrongState))
        m.world.done(undo[1])
        #expect(m.hasRows(in: .erasedOptOuts))
        m.press("roundhouse:u:0:0:0", 1)
        #expect(m.optOuts[TelegramID(1)] == nil && m.optOuts[TelegramID(2)] == nil)
        #expect(!m.hasRows(in: .erasedOptOuts))
        try m.checkRestart()
    }

    @Test func `New secrets keep the key, and deleting the project removes it`() throws {
        var m = Mailing { $0.sealedSecret = [1] }
        m.optOut(1)
        m.eraseWholly(1)
        m.world.change(m.project) { $0.sealedSecret = [2] }
        m.optOut(2)
        m.eraseWholly(2)
        #expect(m.optOuts[TelegramID(1)] == .customer && m.optOuts.erased?.keys.count == 1)
        for lifecycle in [Lifecycle.archived, .deleted] {
            m.world.done(.lifecycle(.setLifecycle(.project(m.project), by: nil, lifecycle)))
        }
        #expect(!m.hasRows(in: .erasedOptOuts) && !m.hasRows(in: .optOutKeys))
        try m.checkRestart()
    }

    @Test func `A restore merges the hashes of histories that have different keys`() {
        var restored = Mailing { $0.sealedSecret = [1] }
        var lost = Mailing { $0.sealedSecret = [2] }
        restored.optOut(1)
        restored.eraseWholly(1)
        lost.optOut(2, by: .import)
        lost.eraseWholly(2)
        #expect(restored.optOuts.erased?.keys != lost.optOuts.erased?.keys)
        #expect(lost.optOuts.erasedCount(missingIn: restored.optOuts) == 1)
        restored.world.state.keepErasedOptOuts(of: lost.optOuts, in: lost.project)
        let found: [Unsubscriber?] = [1, 2, 3].map { restored.optOuts[TelegramID($0)] }
        #expect(found == [.customer, .import, nil])
    }

    @Test func `Level 7 forgets the opt-out`() {
        var m = Mailing(at: .seventh)
        m.optOut(2)
        m.eraseWholly(2)
        #expect(m.optOuts[TelegramID(2)] == nil && !m.hasRows(in: .optOutKeys))
    }
}
