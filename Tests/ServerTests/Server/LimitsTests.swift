import Routing
import Testing
import Wire

@testable import HTTPService
@testable import Server

@Suite struct PasswordGateTests {
    private static let minute: Int64 = 60_000_000_000

    private func attempt(_ login: String, _ host: Int, known: Bool = false) -> PasswordGate.Attempt
    {
        .init(
            login: Text(login), network: ClientNetwork(Text("10.0.\(host / 256).\(host % 256)")),
            isKnown: known)
    }

    /// Makes each attempt that the gate allows, with a wrong password; gives their number.
    private func fail(
        _ attempts: [PasswordGate.Attempt], at gate: inout PasswordGate, now: Int64 = 0
    ) -> Int {
        attempts.count { attempt in
            guard gate.verdict(on: attempt, now: now) == .allowed else { return false }
            gate.begin(attempt)
            gate.end(attempt, isRight: false, now: now)
            return true
        }
    }

    @Test(arguments: [(10, 3, 9), (10, 1, 10), (2, 3, 3), (9, 3, 9)])
    func `nodes divide the limit, but each allows one`(limit: Int, nodes: Int, passed: Int) {
        var gate = PasswordGate(perMinute: limit)
        gate.share(among: nodes)
        let count = fail(Array(repeating: attempt("a", 1), count: 50), at: &gate)
        #expect(count * nodes == passed)
        let later = gate.verdict(on: attempt("a", 1), now: Self.minute)
        #expect(later == (limit < nodes ? .refused : .allowed))
    }

    @Test func `an hour of guessing from one address blocks nobody else`() {
        var gate = PasswordGate(perMinute: 10)
        var guesses = 0
        for second in 0..<3_600 as Range<Int64> {
            let now = second * 1_000_000_000
            guesses += fail([attempt("admin", 1)], at: &gate, now: now)
            #expect(gate.verdict(on: attempt("admin", 2), now: now) == .allowed)
            #expect(gate.verdict(on: attempt("ana", 1), now: now) == .allowed)
        }
        #expect((600...610).contains(guesses))
    }

    @Test func `a few addresses cannot use up the reserve for first attempts`() {
        var gate = PasswordGate(perMinute: 10)
        for second in 0..<3_600 as Range<Int64> {
            let now = second * 1_000_000_000
            _ = fail((1...8).map { attempt("admin", $0) }, at: &gate, now: now)
            #expect(gate.verdict(on: attempt("admin", 99), now: now) == .allowed)
        }
    }

    @Test func `many addresses and many logins are limited, except at a known network`() {
        var gate = PasswordGate(perMinute: 10)
        let counts = [
            fail((1...500).map { attempt("admin", $0) }, at: &gate),
            fail((1...500).map { attempt("user\($0)", 999) }, at: &gate),
            fail((501...900).map { attempt("admin", $0) }, at: &gate, now: Self.minute),
            fail((1...500).map { attempt("user\($0)", 998, known: true) }, at: &gate),
        ]
        #expect(counts == [30, 30, 10, 60])
        #expect(gate.verdict(on: attempt("admin", 999, known: true), now: 0) == .allowed)
    }

    @Test func `parallel attempts wait for a result, and a right password clears failures`() {
        var gate = PasswordGate(perMinute: 2)
        let ana = attempt("ana", 1)
        _ = fail([ana], at: &gate)
        gate.begin(ana)
        #expect(gate.verdict(on: ana, now: 0) == .wait)
        gate.end(ana, isRight: true, now: 0)
        let count = fail([ana, ana, ana], at: &gate)
        #expect(count == 2)
    }

    @Test func `filling the table does not reset a limit`() {
        var gate = PasswordGate(perMinute: 3)
        _ = fail(Array(repeating: attempt("admin", 0), count: 3), at: &gate)
        _ = fail((1...PasswordGate.maxKeys).map { attempt("user\($0)", $0) }, at: &gate)
        #expect(gate.verdict(on: attempt("admin", 0), now: 0) == .refused)
    }
}

@Suite struct PasswordQueueTests {
    @Test func `accounts take turns and alternate with unauthenticated clients`() {
        let queue = PasswordQueue(threads: 1)
        var order: [String] = []
        var running: [() -> Void] = []
        func add(_ name: String, for requester: Requester) -> Bool {
            let job = PasswordQueue.Job(run: { finished in
                order.append(name)
                running.append(finished)
            })
            return queue.add(job, for: requester)
        }
        let accepted = (0..<100).count { _ in add("loop", for: .account(AgentID(1))) }
        #expect(accepted == PasswordQueue.jobsPerRequester + 1)
        let anonymous = (0..<300).count {
            add("guess", for: .network(ClientNetwork(Text("10.0.\($0 / 256).\($0 % 256)"))))
        }
        #expect(anonymous == PasswordQueue.anonymousJobs)
        #expect(add("ana", for: .account(AgentID(2))))
        while let finished = running.popLast() { finished() }
        #expect(order.prefix(5) == ["loop", "guess", "loop", "guess", "ana"])
        #expect(order.count == accepted + anonymous + 1)
    }
}

@Suite struct QuotaTests {
    @Test func `a requester is limited to its share, and all to the total`() {
        let quota = Quota("things", each: 2, total: 3)
        var held = [1, 1, 1, 2, 3].map { quota.take(for: .account(AgentID($0))) }
        #expect(held.map { $0 != nil } == [true, true, false, true, false])
        held.removeAll()
        #expect(quota.used == 0 && quota.take(2, for: .account(AgentID(1))) != nil)
    }

    @Test func `addresses of one IPv6 subnet are one client, except behind NAT64`() {
        #expect(ClientNetwork("2001:db8:0:1::1") == ClientNetwork("2001:db8:0:1:ffff::2"))
        #expect(ClientNetwork("2001:db8:0:1::1") != ClientNetwork("2001:db8:0:2::1"))
        #expect(ClientNetwork("2001:db8:0:1::1").site == ClientNetwork("2001:db8:0:2::1").site)
        #expect(ClientNetwork("64:ff9b::c000:201") != ClientNetwork("64:ff9b::c000:202"))
        #expect(ClientNetwork("192.0.2.1").site == nil)
    }
}

@Suite struct ClickBudgetTests {
    private let click = Click(
        key: ClickKey(epoch: 1, sequence: 1), link: LinkID(1), at: LogTime(milliseconds: 0),
        node: 1, flag: .human, userAgent: Text([UInt8](repeating: 65, count: 1_000)),
        fingerprint: 7)

    @Test func `a budget is used up and refills over a day`() {
        var budget = ClickBudget(bytesPerDay: 10_000)
        let counts = [0, 43_200_000_000_000].map { now in
            (0..<50).count { _ in budget.covers(click, from: ClientNetwork("192.0.2.1"), now: now) }
        }
        #expect(counts == [10, 5])
    }

    @Test func `the subnets of an IPv6 site share a budget`() {
        var budget = ClickBudget(bytesPerDay: 10_000)
        let covered = (1...1_000).count {
            budget.covers(click, from: ClientNetwork(Text("2001:db8:1:\($0)::1")), now: 0)
        }
        // A subnet may hash to the site's own slot and spend from it.
        #expect((100...160).contains(covered))
    }

    @Test func `an over-budget click keeps its fingerprint and short UTM parameters`() {
        var click = click
        click.query = "pad=1&utm_source=mail"
        let bare = ClickBudget.withoutDetail(click)
        #expect(bare.query == "utm_source=mail" && bare.fingerprint == 7 && bare.userAgent.isEmpty)
        click.query = Text("utm_source=" + String(repeating: "x", count: ClickBudget.utmBytes))
        #expect(ClickBudget.withoutDetail(click).query.isEmpty)
    }
}
