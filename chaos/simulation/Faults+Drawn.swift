/// Storms drawn from seeds.
extension Faults {
    /// The same faults, denser, in a shorter storm: for many seeds in little time.
    public var brief: Faults {
        var brief = self
        brief.stormMilliseconds /= 5
        brief.cutEvery /= 3
        brief.cutLasts = 50...500
        brief.clogEvery /= 3
        brief.clogLasts = 20...300
        brief.crashEvery /= 3
        brief.downFor = 10...400
        brief.pauseEvery /= 3
        brief.pauseLasts = 50...400
        brief.leaveEvery /= 3
        brief.compactEvery /= 3
        brief.membersEvery /= 3
        brief.transferEvery /= 3
        brief.diskEvery /= 3
        brief.upgradeEvery /= 3
        brief.clockSyncEvery /= 3
        return brief
    }

    /// Leaders that die as soon as they lead, with entries on their way one by one: how entries of
    /// earlier terms come to be on a majority and still be replaced (figure 8 of the paper).
    public static func brokenOffices(seed: UInt64) -> Faults {
        var chance = Generator(seed: seed ^ 0xF18)
        var faults = Faults()
        faults.nodes = chance.pick([3, 5])
        faults.stormMilliseconds = 1_500
        faults.delay = 0...chance.pick([1, 5, 15])
        faults.write = 0...chance.pick([1, 5, 15])
        faults.crashEvery = chance.pick([20, 40, 80])
        faults.downFor = 1...chance.pick([20, 100])
        faults.crashLeader = 900
        faults.luckyWrite = chance.pick([500, 1_000])
        faults.isOrdered = true
        faults.isNarrow = true
        return faults
    }

    /// Links that close and open, and are noticed, while nodes stand still and members come and go:
    /// news that is missed.
    public static func missedNews(seed: UInt64) -> Faults {
        var chance = Generator(seed: seed ^ 0x4E35)
        var faults = Faults()
        faults.nodes = chance.pick([1, 3])
        faults.stormMilliseconds = 400
        faults.delay = 0...chance.pick([1, 10, 30])
        faults.isOrdered = true
        faults.cutEvery = 50
        faults.cutLasts = 20...chance.pick([100, 400])
        faults.cutShapes = CutShape.allCases
        faults.noticed = 1_000
        faults.pauseEvery = 30
        faults.pauseLasts = 20...chance.pick([80, 140])
        faults.membersEvery = chance.pick([50, 200])
        faults.commandEvery = 20
        return faults
    }

    /// Any mix of faults, and with it members that come and go, logs that are cut all the time, and
    /// hand-overs.
    public static func restlessMembers(seed: UInt64) -> Faults {
        var chance = Generator(seed: seed ^ 0x3E3B)
        var faults = swarm(seed: seed)
        faults.compactEvery = chance.pick([10, 50, 200])
        faults.trailing = chance.pick([0, 5])
        faults.snapshotTakes = 1...chance.pick([5, 200])
        faults.membersEvery = chance.pick([50, 200, 500])
        faults.transferEvery = chance.pick([0, 300])
        return faults
    }

    /// Syncs of up to a second on any subset of nodes, round trips of up to 300 ms, or both. They
    /// stay slow after the storm, when a majority alone must make progress.
    public static func slowHardware(seed: UInt64) -> Faults {
        var chance = Generator(seed: seed ^ 0x510)
        var faults = Faults()
        faults.nodes = chance.pick([3, 3, 3, 5])
        faults.stormMilliseconds = chance.number(4_000...10_000)
        let (hasSlowDisks, hasLongLinks) = chance.pick([(true, false), (false, true), (true, true)])
        if hasSlowDisks {
            faults.slowDisk = chance.pick([160, 400, 1_000])
            faults.slowDiskNodes = chance.pick([31, Int(chance.number(1...31))])
        }
        if hasLongLinks {
            let way: Int64 = chance.pick([40, 85, 150])
            faults.delay = way - chance.pick([0, way / 4])...way
        }
        faults.isOrdered = true
        faults.commandEvery = chance.pick([20, 100])
        faults.crashEvery = chance.pick([0, 3_000])
        faults.crashLeader = 800
        faults.powerCut = 500
        faults.pauseEvery = chance.pick([0, 3_000])
        faults.cutEvery = chance.pick([0, 4_000])
        faults.transferEvery = chance.pick([0, 4_000])
        faults.freezesRest = true
        return faults
    }

    /// Disks that are lost and come back from the first start on, among crashes, changes of members
    /// and snapshots.
    public static func lostDisks(seed: UInt64) -> Faults {
        var chance = Generator(seed: seed ^ 0xD15C5)
        var faults = chance.happens(permille: 500) ? restlessMembers(seed: seed) : swarm(seed: seed)
        faults.nodes = chance.pick([3, 3, 5])
        faults.upgradeEvery = 0
        faults.diskEvery = chance.pick([30, 100, 300])
        faults.crashEvery = chance.pick([0, 100, 300, 1_000])
        faults.downFor = 10...chance.pick([100, 500])
        return faults
    }

    /// Any mix of faults while the nodes are upgraded, one after the other.
    public static func upgrade(seed: UInt64) -> Faults {
        var chance = Generator(seed: seed ^ 0x1E7E1)
        var faults = swarm(seed: seed)
        faults.upgradeEvery = chance.pick([150, 400, 900])
        return faults
    }

    /// Any mix of faults while a bot program and the agents share the project's chats.
    public static func botProgram(seed: UInt64) -> Faults {
        var chance = Generator(seed: seed ^ 0xB07)
        var faults = swarm(seed: seed)
        faults.program = chance.pick([200, 400])
        faults.seldom = chance.pick([50, 200])
        return faults
    }

    /// Any mix of faults while customers go through the project's menu.
    public static func menu(seed: UInt64) -> Faults {
        var chance = Generator(seed: seed ^ 0x3E2)
        var faults = swarm(seed: seed)
        faults.menus = chance.pick([300, 600])
        faults.seldom = chance.pick([50, 200])
        return faults
    }

    /// Any mix of faults while the project sends broadcasts.
    public static func broadcast(seed: UInt64) -> Faults {
        var chance = Generator(seed: seed ^ 0xB2CA57)
        var faults = swarm(seed: seed)
        faults.broadcasts = chance.pick([200, 500])
        faults.seldom = chance.pick([50, 200])
        return faults
    }

    /// Any mix of faults while the project serves Business accounts and groups, sends broadcasts,
    /// and may have a menu or a bot program. All storms of a run have the same one.
    public static func connectedChats(seed: UInt64) -> Faults {
        var chance = Generator(seed: (seed & 0xFF_FFFF_FFFF) ^ 0xC4A75)
        var faults = swarm(seed: seed)
        (faults.menus, faults.program) = chance.pick([(0, 0), (300, 0), (0, 300)])
        (faults.chats, faults.broadcasts, faults.seldom) = (chance.pick([300, 600]), 100, 100)
        return faults
    }

    /// Any mix of faults while the project reports conversions.
    public static func conversion(seed: UInt64) -> Faults {
        var faults = swarm(seed: seed)
        faults.conversions = 150
        return faults
    }

    /// Any mix of faults while messages are translated.
    public static func translating(seed: UInt64) -> Faults {
        var faults = swarm(seed: seed)
        faults.translation = 150
        return faults
    }

    /// Any mix of faults while agents receive push notifications.
    public static func webPush(seed: UInt64) -> Faults {
        var faults = swarm(seed: seed)
        faults.push = 150
        return faults
    }

    /// Any mix of faults while agents move between their consoles and their phones.
    public static func phone(seed: UInt64) -> Faults {
        var faults = swarm(seed: seed)
        faults.phones = 400
        return faults
    }

    /// Any mix of faults while agents leave their customers waiting.
    public static func absence(seed: UInt64) -> Faults {
        var faults = swarm(seed: seed)
        faults.absences = 600
        return faults
    }

    /// Three hours of a project with untouched settings, on one node that crashes now and then. The
    /// heartbeats of a cluster would take too long to simulate.
    public static func untouched(seed: UInt64) -> Faults {
        var chance = Generator(seed: seed ^ 0xDEFA)
        var faults = Faults()
        (faults.nodes, faults.isUntouched) = (1, true)
        (faults.stormMilliseconds, faults.commandEvery) = (3 * 3_600_000, 2_000)
        (faults.crashEvery, faults.downFor) = (chance.pick([0, 1_800_000]), 1_000...120_000)
        return faults
    }

    /// Any mix of faults in a project that shares leads fairly and has dedicated agents.
    public static func lead(seed: UInt64) -> Faults {
        var faults = swarm(seed: seed)
        (faults.leads, faults.absences) = (200, 200)
        return faults
    }

    /// Faults drawn for a seed: a few kinds, weak or strong, so that every seed is another storm.
    public static func swarm(seed: UInt64) -> Faults {
        var chance = Generator(seed: seed ^ 0x5EED)
        var faults = Faults()
        faults.nodes = chance.pick([1, 3, 3, 3, 3, 5])
        faults.stormMilliseconds = chance.number(2_000...6_000)
        faults.delay = 0...chance.pick([0, 1, 3, 10, 30])
        faults.write = 0...chance.pick([0, 1, 2, 5, 20])
        faults.commandEvery = chance.pick([2, 4, 8, 20])
        if chance.happens(permille: 500) { faults.loss = chance.pick([5, 20, 100, 300]) }
        if chance.happens(permille: 400) { faults.duplicate = chance.pick([10, 100, 500]) }
        if chance.happens(permille: 300) { faults.straggler = chance.pick([5, 50]) }
        if chance.happens(permille: 600) { faults.cutEvery = chance.pick([300, 1_000, 3_000]) }
        if chance.happens(permille: 400) { faults.oneWay = 500 }
        if chance.happens(permille: 700) { faults.crashEvery = chance.pick([200, 700, 2_000]) }
        if chance.happens(permille: 200) { faults.slowWrite = chance.pick([5, 20]) }
        if chance.happens(permille: 300) { faults.pauseEvery = chance.pick([300, 1_500]) }
        if chance.happens(permille: 500) { faults.clockSkew = chance.pick([10, 5_000, 600_000]) }
        faults.crashLeader = chance.pick([0, 500, 1_000])
        faults.isNarrow = chance.happens(permille: 300)
        faults.isOrdered = chance.happens(permille: 500)
        faults.turn = chance.pick([0, 20, 300, 2_000])
        if chance.happens(permille: 300) { faults.powerCut = chance.pick([300, 1_000]) }
        if chance.happens(permille: 300) { faults.leaveEvery = chance.pick([400, 1_500]) }
        faults.luckyWrite = chance.pick([0, 500, 1_000])
        faults.noticed = chance.pick([0, 500, 1_000])
        faults.freezesRest = chance.happens(permille: 500)
        if chance.happens(permille: 400) { faults.compactEvery = chance.pick([20, 100, 500]) }
        faults.trailing = chance.pick([0, 5, 50])
        faults.snapshotTakes = 1...chance.pick([5, 200, 2_000])
        faults.snapshotLoss = chance.pick([0, 100, 500])
        faults.installCrash = chance.pick([0, 300, 1_000])
        if chance.happens(permille: 200) { faults.lostRead = chance.pick([50, 500]) }
        if chance.happens(permille: 350) { faults.membersEvery = chance.pick([200, 600, 2_000]) }
        if chance.happens(permille: 250) { faults.transferEvery = chance.pick([300, 1_500]) }
        faults.drawMore(&chance)
        faults.drawApart(seed)
        return faults
    }

    private mutating func drawMore(_ chance: inout Generator) {
        if chance.happens(permille: 700) {
            cutShapes = CutShape.allCases.filter { _ in chance.happens(permille: 500) }
            if cutShapes.isEmpty { cutShapes = [chance.pick(CutShape.allCases)] }
        }
        if chance.happens(permille: 300) { clogEvery = chance.pick([100, 400, 1_500]) }
        if chance.happens(permille: 300) { tornWrite = chance.pick([300, 1_000]) }
        clockCourse = chance.pick(ClockCourse.allCases)
        if chance.happens(permille: 400) { clockDrift = chance.pick([200, 10_000, 100_000]) }
        if chance.happens(permille: 150) { failedRead = chance.pick([20, 200]) }
    }

    /// What came later is drawn apart, with a number under which seeds that found something keep
    /// their storms as they were. All storms of a run have it or none.
    private mutating func drawApart(_ seed: UInt64) {
        var chance = Generator(seed: (seed & 0xFF_FFFF_FFFF) ^ 0x100_04E7)
        if chance.happens(permille: 300) { seldom = chance.pick([20, 100, 300]) }
        if chance.happens(permille: 150) { upgradeEvery = chance.pick([150, 400, 900]) }
        if clockSkew > 0, chance.happens(permille: 500) { clockSyncEvery = 700 }
        if chance.happens(permille: 400) { diskEvery = chance.pick([100, 400, 1_500]) }
    }
}

extension Faults {
    /// What differs from no faults at all, on one line.
    public var summary: String {
        let usual = Dictionary(
            uniqueKeysWithValues: Mirror(reflecting: Faults()).children.map {
                ($0.label ?? "", "\($0.value)")
            })
        let told = Mirror(reflecting: self).children.compactMap { child -> String? in
            guard let label = child.label, label != "nodes", usual[label] != "\(child.value)"
            else { return nil }
            return "\(label) \(child.value)"
        }
        return told.isEmpty ? "no faults" : told.joined(separator: ", ")
    }
}
