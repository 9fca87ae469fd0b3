import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// Five days of a sales team in the mode `fairShare`, with a change of leader every seven hours.
private struct SalesWeek {
    static let weights: [UInt32] = [100, 100, 150, 50, 100, 200]
    static let earlyRiser = 0
    static let neverAnswers = 20
    static let onLeave = [7, 12]
    /// The two German speakers get more than their share of the leads from that language alone.
    static let germanSpeakers = [2, 3]
    static let spanishSpeakers = [4, 5, 14, 15]
    static let poolMembers = [8, 9, 10, 11]

    private var world = World.newest
    private var dice: Dice
    private var agents: [AgentID] = []
    private var project = ProjectID(0)
    private var link = LinkID(0)
    /// In minutes since the week began.
    private var shifts: [[Range<Int>]] = []
    private var present: Set<Int> = []

    init(seed: UInt64) {
        dice = Dice(seed: seed)
        agents = (0..<30).map { world.agent(Text("agent\($0)")) }
        for agent in agents { world.limit(agent) }
        project = world.project(agents) {
            ($0.mode, $0.timers.firstReplyMilliseconds) = (.fairShare, 300_000)
        }
        let members = agents.indices.map {
            Member(
                agent: agents[$0], permissions: .reply,
                tags: Self.germanSpeakers.contains($0)
                    ? ["lang:de"] : Self.spanishSpeakers.contains($0) ? ["lang:es"] : [],
                weight: Self.weight(of: $0))
        }
        world.done(.setMembers(project, by: nil, members))
        let pool = world.pool(
            project, "vip", MemberRule(agents: Self.poolMembers.map { agents[$0] }))
        link = world.link(project, "vip") { $0.pool = pool }
        shifts = agents.indices.map { place in (0..<5).flatMap { shift(of: place, on: $0) } }
    }

    static func weight(of place: Int) -> UInt32 { weights[place / 2 % weights.count] }

    /// From 9 to 17 or from 12 to 20 o'clock, with a lunch of 45 minutes.
    private mutating func shift(of place: Int, on day: Int) -> [Range<Int>] {
        if Self.onLeave.contains(place), (1...2).contains(day) { return [] }
        let start = day * 1440 + (place.isMultiple(of: 2) ? 540 : 720)
        let arrival = start + (place == Self.earlyRiser ? -15 : dice.roll(0...5))
        let lunch = start + dice.roll(150...270)
        return [arrival..<lunch, lunch + 45..<start + 480]
    }

    /// Returns each agent's counted leads per weighted hour.
    mutating func run() throws -> [Double] {
        for minute in 0..<5 * 1440 {
            if minute % 420 == 200 {
                world.state = try world.rebuilt()
                world.done(.beginEpoch(UInt64(minute)))
            }
            changeShifts(at: minute)
            for _ in 0..<2 {
                renewLeases()
                // A sixth of about 1,300 leads arrive at night.
                let isDay = (540..<1200).contains(minute % 1440)
                if dice.once(in: isDay ? 6 : 36) { writeLead() }
                world.pass(milliseconds: 30_000)
            }
            answer()
        }
        world.state.checkInvariants()
        return agents.indices.map { place in
            let leads = world.decisions.count { $0.share != nil && $0.chosen == agents[place] }
            let hours = Double(shifts[place].map(\.count).reduce(0, +)) / 60
            return Double(leads) / hours / Double(Self.weight(of: place))
        }
    }

    private mutating func changeShifts(at minute: Int) {
        for place in agents.indices {
            if !shifts[place].contains(where: { $0.contains(minute) }) {
                if present.remove(place) != nil { world.hide(agents[place]) }
            } else if present.insert(place).inserted, world.state.signIns(of: agents[place]).isEmpty
            {
                world.signIn(agents[place])
            }
        }
    }

    private mutating func renewLeases() {
        let leases = present.sorted().map {
            var lease = Lease(
                connection: UInt64(agents[$0].rawValue), agent: agents[$0], isVisible: true,
                shownIndex: UInt64(world.index))
            lease.touchedMillisecondsAgo = 0
            return lease
        }
        if !leases.isEmpty { world.done(.renewLeases(node: 1, incarnation: 11, leases)) }
    }

    private mutating func writeLead() {
        let kind = dice.roll(1...100)
        world.write(
            project, user: world.index, start: kind <= 4 ? world.click(link) : nil,
            language: kind > 90 ? "de" : kind > 86 ? "es" : "en")
    }

    private mutating func answer() {
        for place in present.sorted() where place != Self.neverAnswers {
            for session in world.state.openSessions(of: agents[place]) {
                world.done(.reply(session, by: agents[place], text: "hello"))
                world.done(.complete(session, by: agents[place], version: world.version(session)))
            }
        }
    }
}

@Suite(.tags(.slow)) struct SalesWeekTests {
    @Test(arguments: [1, 2, 3, 4, 5] as [UInt64])
    func `Every agent's leads per weighted hour are within 15 percent of the median`(seed: UInt64)
        throws
    {
        var week = SalesWeek(seed: seed)
        let rates = try week.run()
        let median = rates.sorted()[rates.count / 2]
        for (place, rate) in rates.enumerated() {
            #expect(rate >= 0.85 * median, "agent \(place)")
            #expect(
                rate <= 1.15 * median || SalesWeek.germanSpeakers.contains(place), "agent \(place)")
        }
    }
}
