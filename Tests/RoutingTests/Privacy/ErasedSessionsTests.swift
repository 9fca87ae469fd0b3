import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// Erasure and retention leave the state that a restart rebuilds, in whatever order they proceed.
@Suite struct ErasedSessionsTests {
    /// A customer with three completed sessions, opened at one feature level and erased at another.
    private struct Customer {
        var world = World()
        let chief: AgentID
        let project: ProjectID
        var sessions: [SessionID] = []

        init(openedAt first: FeatureLevel, erasedAt second: FeatureLevel) {
            world.done(.raiseLevel(to: first))
            chief = world.agent("chief", isAdmin: true)
            project = world.project([chief]) { $0.reopenMilliseconds = 0 }
            for _ in 0..<3 { visit() }
            world.done(.raiseLevel(to: second))
        }

        mutating func visit() {
            let id = world.write(project, user: 7)
            let version = world.version(id)
            world.done(.complete(id, by: chief, version: version))
            sessions.append(id)
        }

        mutating func erase() -> ErasureID {
            ErasureID(world.done(.erasure(.eraseCustomer(TelegramID(7), of: project, by: chief))))
        }

        /// Continues with the state from the rows, which must be the one in memory.
        mutating func restart() throws {
            try world.checkRestart()
            world.state = try world.rebuilt()
        }
    }

    @Test(arguments: [FeatureLevel.first, .third], [0, 1])
    func `An erasure does not finish while a session names the customer`(
        level: FeatureLevel, skipped: Int
    ) throws {
        var customer = Customer(openedAt: level, erasedAt: .newest)
        let erasure = customer.erase()
        customer.world.done(
            .erasure(.eraseSession(erasure, customer.sessions[1 - skipped], from: 0, [])))
        for _ in 0..<2 {
            let outcome = customer.world.apply(.erasure(.finishErasure(erasure)))
            #expect(outcome == .refused(.wrongState))
            try customer.restart()
        }
        customer.world.forgetErased()
        try customer.restart()
        #expect(
            customer.world.state.latestSession(project: customer.project, user: TelegramID(7))
                == nil)
    }

    @Test(arguments: [false, true])
    func `A later erasure of the same customer does not hold up the first`(restarts: Bool) throws {
        var customer = Customer(openedAt: .first, erasedAt: .newest)
        _ = customer.erase()
        for _ in 0..<2 { customer.visit() }
        if restarts { try customer.restart() }
        _ = customer.erase()
        try customer.world.checkRestart()
        customer.world.forgetErased()
        try customer.restart()
        #expect(customer.world.state.erasureList.map(\.sessions) == [3, 2])
    }

    @Test func `Level 3 accepts the end of an erasure unchecked, as older nodes do`() throws {
        var customer = Customer(openedAt: .third, erasedAt: .third)
        let erasure = customer.erase()
        customer.world.done(.erasure(.finishErasure(erasure)))
        customer.visit()
        try customer.world.checkRestart()
    }

    @Test(arguments: [FeatureLevel.third, .newest], [[2, 1, 0], [1, 2, 0], [0, 2, 1]])
    func `Erased sessions of level 1 can expire in any order`(
        level: FeatureLevel, order: [Int]
    ) throws {
        var customer = Customer(openedAt: .first, erasedAt: level)
        _ = customer.erase()
        customer.world.forgetErased()
        customer.world.change(customer.project) { $0.sessionRetentionMilliseconds = 10_000 }
        customer.world.time = customer.world.time.adding(milliseconds: 10_001)
        for place in order {
            let command = Command.retention(
                .expireSessions(
                    [customer.sessions[place]], at: customer.world.time))
            let deleted = customer.world.done(command)
            #expect(deleted == 1)
            try customer.world.checkRestart()
        }
    }
}
