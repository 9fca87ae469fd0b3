import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// Limits that level 3 divides between accounts or kinds of events, and level 2 does not.
@Suite struct SharedLimitTests {
    private func world(at level: FeatureLevel) -> World {
        var world = World()
        world.done(.raiseLevel(to: level))
        return world
    }

    private func rename(_ agent: AgentID, times: Int, in world: inout World) {
        for number in 0..<times {
            var change = AgentChange()
            change.name = Text("name \(number)")
            world.done(.updateAgent(agent, by: agent, change))
        }
    }

    private func lines(of actor: AgentID?, in world: World) -> [Int64] {
        world.state.trail.marks.filter { $0.actor == actor }.map(\.index)
    }

    @Test(.tags(.slow), arguments: [FeatureLevel.second, .third])
    func `Renames evict other accounts' audit lines only at level 2`(level: FeatureLevel) throws {
        var world = world(at: level)
        let ana = world.agent("ana")
        let before = lines(of: nil, in: world)
        rename(ana, times: AuditTrail.limit + 160, in: &world)
        #expect(!before.isEmpty)
        #expect(lines(of: nil, in: world) == (level == .second ? [] : before))
        #expect(lines(of: ana, in: world).count == (level == .second ? AuditTrail.limit : 1_000))
        #expect(lines(of: ana, in: world).last == world.index)
        let rows = world.rows.keys.filter { $0.table == RowTable.audit.rawValue }
        #expect(rows.map(\.major).sorted() == world.state.trail.marks.map(\.index))
        #expect(try world.rebuilt() == world.state)
    }

    @Test func `A full share evicts neither other actors nor the actor's other kinds of lines`() {
        var trail = AuditTrail()
        func add(_ index: Int64, by actor: Int64, _ kind: AuditTrail.Kind) -> [Int64] {
            let mark = AuditTrail.Mark(
                index: index, at: LogTime(milliseconds: 0), actor: AgentID(actor), kind: kind)
            return trail.add(mark, at: .third)
        }
        #expect(add(1, by: 1, .throughToken).isEmpty && add(2, by: 2, .direct).isEmpty)
        for index in 0..<Int64(AuditTrail.limit) { _ = add(10 + index, by: 2, .throughToken) }
        #expect(add(30_000, by: 2, .throughToken) == [10])
        #expect(add(30_001, by: 1, .throughToken).isEmpty && add(30_002, by: 2, .direct).isEmpty)
    }

    @Test(.tags(.slow), arguments: [FeatureLevel.second, .third])
    func `Clicks displace session events only at level 2`(level: FeatureLevel) throws {
        var world = world(at: level)
        let ana = world.agent("ana")
        let project = world.project([ana])
        world.show(ana)
        let link = world.link(project, "ad")
        let settings = HookSettings(url: "https://crm.example/h", events: [.assigned, .clicked])
        let hook = HookID(
            world.done(.hooks(.createHook(by: nil, project, settings, sealedSecret: [1]))))
        _ = world.write(project, user: 1)
        let clicks = (1...10_500).map {
            Click(
                key: ClickKey(epoch: 5, sequence: $0), link: link, at: world.time, node: 1,
                flag: .human)
        }
        world.done(.clicks(clicks))
        _ = world.write(project, user: 2)
        let waiting = world.state.deliveries(to: hook, after: 0, limit: .max)
        let assigned = waiting.indices.filter {
            if case .assigned = waiting[$0].what { true } else { false }
        }
        #expect(assigned == (level == .second ? [9_999] : [0, 9_999]))
        #expect(waiting.map(\.sequence) == waiting.map(\.sequence).sorted())
        #expect(world.state.hook(hook)?.dropped == 502)
        #expect(try world.rebuilt() == world.state)
    }

    @Test func `A click that meets a queue of session events is the one evicted`() {
        var queue = HookQueue()
        let time = LogTime(milliseconds: 0)
        let assigned = HookDelivery.What.assigned(SessionID(1), to: AgentID(1), version: 1)
        let clicked = HookDelivery.What.clicked(LinkID(1), Samples.key, at: time)
        let events = Array(repeating: assigned, count: Hook.Limits.pending + 1) + [clicked]
        for (number, what) in events.enumerated() {
            queue.append(HookDelivery(sequence: Int64(number), at: time, what: what))
        }
        var evicted: [Int64] = []
        while let next = queue.excess(at: .third), queue.remove(next) { evicted.append(next) }
        #expect(evicted == [Int64(events.count - 1), 0])
    }

    @Test func `An account remembers its latest networks from level 3 on`() throws {
        var world = world(at: .second)
        let ana = world.agent("ana")
        func signIn(from network: UInt64) -> Command {
            .signIn(
                ana, tokenHash: Array(repeating: UInt8(network), count: 32),
                idleMilliseconds: 1_000, absoluteMilliseconds: 9_000,
                details: SignInDetails(network: network))
        }
        #expect(world.apply(signIn(from: 20)) == .refused(.needsLevel(.third)))
        #expect(world.applied.rows.isEmpty)
        world.done(.raiseLevel(to: .third))
        for network in 1...10 as ClosedRange<UInt64> { world.done(signIn(from: network)) }
        #expect(world.state.agent(ana)?.networks.hashes == Array(3...10))
        #expect(try world.rebuilt() == world.state)
    }
}
