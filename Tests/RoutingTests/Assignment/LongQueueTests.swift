import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// Agents come to a desk where many wait, so that one entry gives out many sessions: every limit
/// holds all the same, counted here from what can be read.
@Suite struct LongQueueTests {
    /// A random desk of two projects before anybody has come.
    private struct Desk {
        var world = World.newest
        var agents: [AgentID] = []
        var projects: [ProjectID] = []
        var perMinute: [AgentID: Int] = [:]
        /// When each agent was given a session.
        var given: [AgentID: [LogTime]] = [:]
        /// Entries that gave an agent several sessions and stopped at a limit.
        var filled = 0

        init(seed: UInt64) {
            var dice = Dice(seed: 70_000 + seed)
            for number in 1...dice.roll(1...4) { agents.append(world.agent(Text("a\(number)"))) }
            for _ in 0..<2 {
                let open = UInt32(dice.once(in: 2) ? 0 : dice.roll(1...6))
                let mode: Mode = dice.pick([.roundRobin, .onlineFirst])
                projects.append(
                    world.project(agents) {
                        $0.openLimit = open
                        $0.mode = mode
                    })
            }
            for agent in agents {
                perMinute[agent] = dice.once(in: 2) ? 0 : dice.roll(1...9)
                world.limit(
                    agent, open: UInt32(dice.roll(0...9)), perMinute: UInt32(perMinute[agent]!))
            }
            for user in 1...Int64(dice.roll(2...40)) {
                world.write(dice.pick(projects), user: user)
            }
        }

        /// What is against the limits after an entry.
        mutating func broken(since seen: Int) -> [String] {
            var broken: [String] = []
            var now: [AgentID: Int] = [:]
            for decision in world.decisions[seen...] {
                guard let chosen = decision.chosen else { continue }
                given[chosen, default: []].append(world.time)
                now[chosen, default: 0] += 1
            }
            for agent in agents {
                let open = world.state.openSessions(of: agent)
                var counts = [(open.count, Int(world.state.agent(agent)!.openLimit), "open")]
                for project in projects {
                    let here = open.count { world.state.session($0)!.project == project }
                    let limit = Int(world.state.project(project)!.settings.openLimit)
                    counts.append((here, limit, "open in \(project)"))
                }
                let minute = world.time.adding(milliseconds: -60_000)
                counts.append(
                    ((given[agent] ?? []).count { $0 > minute }, perMinute[agent]!, "new"))
                for (count, limit, what) in counts where limit > 0 && count > limit {
                    broken.append("\(agent) has \(count) of \(limit) \(what)")
                }
                let isFull = counts.contains { $0.0 == $0.1 }
                if isFull, now[agent] ?? 0 > 1 { filled += 1 }
            }
            return broken
        }
    }

    @Test(.tags(.slow))
    func `A long queue is given out within every limit, and nobody waits who need not`() {
        var filled = 0
        for seed in 1...300 as ClosedRange<UInt64> {
            var desk = Desk(seed: seed)
            for agent in desk.agents {
                let seen = desk.world.decisions.count
                desk.world.show(agent)
                #expect(desk.broken(since: seen) == [], "seed \(seed)")
            }
            // Entry by entry, for two minutes: windows open, and the queue moves on.
            let end = desk.world.time.adding(milliseconds: 120_000)
            while let due = desk.world.state.nextDeadline, due <= end {
                let seen = desk.world.decisions.count
                desk.world.time = max(desk.world.time, due)
                desk.world.apply(.advance)
                #expect(desk.broken(since: seen) == [], "seed \(seed)")
                #expect(desk.world.state.overlooked() == [], "seed \(seed)")
            }
            filled += desk.filled
        }
        #expect(filled > 300)
    }
}
