import Routing
import Simulation
import Testing

/// Whole clusters under faults drawn from seeds. A seed that ever failed stays in `kept`; many
/// whole seeds are run by `make sim`, which the tests call, too.
@Suite(.tags(.slow)) struct SimulationTests {
    /// Seeds that found something, and what.
    static let kept: [(seed: UInt64, found: String)] = [
        (6, "a tail that begins just after the applied index was refused"),
        (18, "a request lost on the way to a living leader was never sent again"),
        (149, "a learner was made a voter before it knew of any member, and then gave no vote"),
        (156, "a forwarded request that came twice was taken, and then refused"),
        (281, "a leader that missed the opening of a link never used it again"),
        (540, "a follower far behind stood still when its leader had paused"),
    ]

    /// A run as it was found.
    typealias Kept = (kind: Scenario.Kind, seed: UInt64, seconds: Int64, isBrief: Bool)

    @Test(arguments: kept.map(\.seed))
    func `Seeds that found something stay`(seed: UInt64) {
        run(seed)
        do {
            _ = try Run.run(seed: seed, faults: .swarm(seed: seed))
        } catch {
            Issue.record("seed \(seed), in full: \(error)")
        }
    }

    /// 1524 is the first seed that finds a leader which counts entries of earlier terms.
    @Test(arguments: [0..<20, 20..<40, 1_524..<1_525])
    func `Leaders that die as soon as they lead break nothing`(seeds: Range<UInt64>) {
        for seed in seeds {
            do {
                _ = try Run.run(seed: seed, faults: .brokenOffices(seed: seed))
            } catch {
                Issue.record("seed \(seed) of broken offices: \(error)")
            }
        }
    }

    /// A leader of an older release removed itself, then proposed a raise that it could not read.
    @Test func `A leader on its way out raises no level beyond its own`() throws {
        _ = try Run.run(.drawn(.swarm, seed: 14_066_013, milliseconds: 1_000))
    }

    /// In both, the only member that held an uncommitted removal was the removed one, which did not
    /// stand; the others could not win without it.
    @Test(arguments: [1, 118] as [UInt64])
    func `Seeds of restless members that found something stay`(seed: UInt64) throws {
        _ = try Run.run(.drawn(.members, seed: seed, milliseconds: 1_000, brief: true))
    }

    /// In both a leader that stood still missed that a learner's link opened, and sent it nothing
    /// any more.
    @Test(arguments: [(.members, 2_146, 2, true), (.swarm, 1_729, 30, false)] as [Kept])
    func `Seeds that lost a learner stay`(kept: Kept) throws {
        try run(kept)
    }

    /// A follower had a long end that its leader had replaced, further back than the leader's
    /// memory went, and was asked about one entry after the other.
    @Test(arguments: [(.swarm, 12_015, 30, false)] as [Kept])
    func `Seeds that went back entry by entry stay`(kept: Kept) throws {
        try run(kept)
    }

    /// The oracle was wrong: a leader by late votes need not have what later terms committed; who
    /// learns in one turn that it may commit and that another leads committed under the old
    /// members; and a removal that its operator has given up may still be done.
    @Test(
        arguments: [
            (.swarm, 1_985, 30, false), (.swarm, 14_970, 30, false), (.swarm, 12_551, 30, false),
        ] as [Kept])
    func `Seeds that broke no promise stay`(kept: Kept) throws {
        try run(kept)
    }

    /// The checks of phones and broadcasts took a repeated request for a new one, and that of
    /// notifications expected one for a blocked customer. That of menus took two presses with an
    /// erasure between them for a double tap. That of waits overlooked a miss in the entry of a
    /// transfer, that a warned agent has half the time from the warning, and that a failed answer
    /// restarts the time in a session that awaits a colleague.
    @Test(
        arguments: [
            174_786_908, 843_788_932, 843_790_865, 907_092_328, 127_494_469, 572_765_408,
            762_323_886, 295_239_376,
        ] as [UInt64])
    func `Seeds that misled a check stay`(seed: UInt64) throws {
        try run((.swarm, seed, 30, false))
    }

    /// After log time was set back, new update ids were evicted before those dated in the future.
    @Test func `A seed that doubled an update stays`() throws {
        try run((.swarm, 21_129, 30, false))
    }

    /// The first entry that a restarted node applies sets log time back.
    @Test func `A seed that diverged after a restart stays`() throws {
        try run((.swarm, 98_627_348, 30, false))
    }

    /// Two paused founders missed that their link had opened, and never exchanged a frame.
    @Test func `A seed that never elected a first leader stays`() throws {
        try run((.swarm, 20_121_394, 30, false))
    }

    /// A node was paused while its peer restarted. It then led with a timeout below the round trip.
    @Test func `A node measures a link that opened during its pause`() throws {
        try run((.swarm, 296_689_267, 30, false))
    }

    /// A message overtook an earlier one of its chat, and the program was turned on between them.
    @Test func `The check of withheld edits allows for reordered messages`() throws {
        try run((.swarm, 988_129_304, 30, false))
    }

    /// In one turn, a leader began a removal, committed under it, and lost it to a new leader.
    @Test func `The check of commits counts every membership of a turn`() throws {
        try run((.swarm, 666_523_440, 30, false))
    }

    /// A rebuilt session began again at its first version, so two agents won the same claim.
    @Test func `A rebuilt session repeats no version`() throws {
        try run((.swarm, 281_128_790, 30, false))
    }

    private func run(_ kept: Kept) throws {
        _ = try Run.run(
            .drawn(
                kept.kind, seed: kept.seed, milliseconds: kept.seconds * 1_000,
                brief: kept.isBrief))
    }

    @Test(arguments: 0..<6)
    func `Members come and go, and logs are cut, under every fault`(batch: UInt64) throws {
        var changes = 0
        for seed in batch * 10..<batch * 10 + 10 {
            do {
                let faults = Faults.restlessMembers(seed: seed).brief
                let report = try Run.run(seed: seed, faults: faults)
                changes += report.changes
            } catch {
                Issue.record("seed \(seed) of restless members: \(error)")
            }
        }
        #expect(changes > 0, "the storm tests what it says")
    }

    /// 11 in brief: a node that stood still while another one started anew never heard its level.
    @Test func `Nodes get a new release and the level is raised, under every fault`() {
        var raised = 0
        for seed in 0..<30 as Range<UInt64> {
            do {
                _ = try Run.run(seed: seed, faults: Faults.upgrade(seed: seed).brief)
                let report = try Run.run(seed: seed, faults: .upgrade(seed: seed))
                if report.raisedInStorm, report.raisedInArchive { raised += 1 }
            } catch {
                Issue.record("seed \(seed) of upgrades: \(error)")
            }
        }
        #expect(raised > 0, "the storm tests what it says")
    }

    @Test(arguments: 0..<2)
    func `A majority with slow disks or long links recovers within ten seconds`(batch: UInt64) {
        for seed in batch * 20..<batch * 20 + 20 {
            do {
                _ = try Run.run(seed: seed, faults: .slowHardware(seed: seed))
            } catch {
                Issue.record("seed \(seed) of slow hardware: \(error)")
            }
        }
    }

    @Test func `Disks that are lost, come back or are restored lose nothing`() throws {
        var replaced = 0
        for seed in 0..<20 as Range<UInt64> {
            replaced += try Run.run(seed: seed, faults: .lostDisks(seed: seed)).disksReplaced
        }
        #expect(replaced > 20)
    }

    @Test func `A bot program gets what it is owed, and nothing of a chat that a person has`()
        throws
    {
        let runs = try (0..<20).map { try Run.run(seed: $0, faults: .botProgram(seed: $0)).program }
        #expect(
            Set(runs.flatMap(\.causes)) == [
                .command, .button, .program, .unreachable, .agent, .disabled, .freeText,
            ])
        #expect(runs.map(\.confirmed).reduce(0, +) > 100 && runs.map(\.withheld).reduce(0, +) > 20)
    }

    @Test func `Nobody gets a broadcast twice, and its report counts every call`() throws {
        var faults = Faults()
        (faults.nodes, faults.broadcasts, faults.stormMilliseconds) = (3, 700, 10_000)
        (faults.commandEvery, faults.crashEvery, faults.crashLeader) = (8, 1_500, 1_000)
        let counts = try Run.run(seed: 3, faults: faults).broadcasts
        #expect(counts.calls > 50 && counts.interrupted > 0 && counts.done > 0)
        #expect(counts.toEvicted > 0)
    }

    @Test func `A conversion is queued once, keeps its ID and is counted once`() throws {
        let runs = try (0..<3).map { try Run.run(seed: $0, faults: .conversion(seed: $0)) }
        #expect(Set(runs.flatMap(\.conversions)) == Set(Conversion.Kind.allCases))
    }

    @Test func `An absent agent's devices are notified, and end only for a reason`() throws {
        let runs = try (0..<3).map { try Run.run(seed: $0, faults: .webPush(seed: $0)) }
        #expect(Set(runs.flatMap(\.pushes)).isSuperset(of: [.assigned, .message, .test]))
    }

    @Test func `A phone comes after consoles, and loses only what it did not open`() throws {
        var faults = Faults()
        (faults.phones, faults.crashEvery, faults.crashLeader) = (400, 2_000, 1_000)
        let counts = try Run.run(seed: 3, faults: faults).phones
        #expect(counts.assigned > 10 && counts.opened > 0 && counts.missed > 0)
    }

    @Test func `A customer who has waited too long moves, and the records say why`() throws {
        var faults = Faults()
        (faults.absences, faults.crashEvery, faults.crashLeader) = (600, 2_000, 1_000)
        let runs = try (0..<4).map { try Run.run(seed: $0, faults: faults).waits }
        #expect(Set(runs.flatMap(\.moves.keys)) == [.unanswered, .overdue, .gone, .away, .idle])
        #expect(runs.contains { $0.alerts > 0 } && runs.allSatisfy { $0.records > 0 })
    }

    @Test func `With untouched settings, no customer is left waiting`() throws {
        let runs = try (0..<4).map { try Run.run(seed: $0, faults: .untouched(seed: $0)).waits }
        #expect(Set(runs.flatMap(\.moves.keys)).isSuperset(of: [.unanswered, .idle]))
        #expect(runs.contains { $0.longWaits > 0 })
    }

    @Test func `Leads are counted, and customers keep their agents`() throws {
        var faults = Faults()
        (faults.leads, faults.crashEvery, faults.crashLeader) = (400, 2_000, 1_000)
        let runs = try (0..<12).map { try Run.run(seed: $0, faults: faults).leads }
        for count: KeyPath<LeadCounts, Int> in [\.counted, \.limited, \.dedicated, \.poolTransfers]
        {
            #expect(runs.contains { $0[keyPath: count] > 0 }, "\(count)")
        }
    }

    @Test func `A message is translated once per language, within the budget`() throws {
        let runs = try (0..<3).map { try Run.run(seed: $0, faults: .translating(seed: $0)) }
        #expect(runs.map(\.translations).reduce(0, +) > 10)
    }

    @Test func `A menu's step advances once, and nobody who asked is left in it`() throws {
        let reports = try (0..<4).map { try Run.run(seed: $0, faults: .menu(seed: $0)) }
        let requests = reports.map(\.requests)
        #expect(requests.map(\.requests).reduce(0, +) > 100)
        #expect(requests.contains { $0.answers > 0 } && requests.contains { $0.races > 0 })
        let runs = reports.map(\.menu)
        let causes = Set(runs.flatMap(\.causes))
        #expect(causes.isSuperset(of: [.menu, .freeText, .timeout, .invalidAnswer]))
        #expect(Set(runs.flatMap(\.ways)).isSuperset(of: [.keyword, .skip, .back]))
        for result in [PressResult.accepted, .repeated, .outdated] {
            #expect(runs.map { $0.presses[result] ?? 0 }.reduce(0, +) > 5)
        }
    }

    @Test func `A client's message to an account or in a group reaches a person`() throws {
        let runs = try [(300, 0), (0, 300)].map { menus, program in
            var faults = Faults()
            (faults.chats, faults.menus, faults.program) = (700, menus, program)
            (faults.broadcasts, faults.crashEvery, faults.crashLeader) = (100, 3_000, 1_000)
            return try Run.run(seed: 1, faults: faults).chats
        }
        #expect(Set(runs.flatMap(\.keys)) == Set(ChatEvent.allCases))
        for event in [ChatEvent.businessRequest, .groupRequest] {
            #expect(runs.map { $0[event] ?? 0 }.reduce(0, +) > 50)
        }
    }

    @Test(
        arguments: [
            (.dropsMessages, "is in no session"), (.trustsGreetings, "nobody has answered"),
            (.ignoresTopics, "another conversation"),
        ] as [(Faults.IngressBug, String)])
    func `A request that is lost on purpose is found`(bug: Faults.IngressBug, finding: String) {
        var faults = Faults()
        (faults.chats, faults.ingressBug) = (600, bug)
        let failure = #expect(throws: Run.Failure.self) { try Run.run(seed: 2, faults: faults) }
        #expect(failure?.description.contains(finding) == true)
    }

    @Test func `Nodes that were away while logs were cut are brought back by snapshots`() throws {
        var faults = Faults()
        faults.stormMilliseconds = 2_000
        faults.crashEvery = 200
        faults.compactEvery = 20
        faults.trailing = 0
        faults.snapshotTakes = 1...50
        faults.installCrash = 300
        var installs = 0
        for seed in 0..<12 as Range<UInt64> {
            installs += try Run.run(seed: seed, faults: faults).installs
        }
        #expect(installs > 3)
    }

    @Test(arguments: 0..<4)
    func `News of links that is missed keeps nobody out`(batch: UInt64) throws {
        for seed in batch * 10..<batch * 10 + 10 {
            do {
                _ = try Run.run(seed: seed, faults: .missedNews(seed: seed))
            } catch {
                Issue.record("seed \(seed) of missed news: \(error)")
            }
        }
    }

    @Test(arguments: 0..<4 as Range<UInt64>)
    func `A node whose state is wrong is found by digests and stops`(seed: UInt64) throws {
        var faults = Faults()
        faults.nodes = seed % 2 == 0 ? 3 : 5
        faults.stormMilliseconds = 4_000
        faults.corruptNodes = faults.nodes / 2
        let report = try Run.run(seed: seed, faults: faults)
        #expect(report.stopped == faults.corruptNodes && !report.isAlarmed)
    }

    @Test(arguments: 0..<4 as Range<UInt64>)
    func `Where three states differ all raise the alarm and do nothing more`(
        seed: UInt64
    ) throws {
        var faults = Faults()
        faults.stormMilliseconds = 4_000
        faults.corruptNodes = 2
        let report = try Run.run(seed: seed, faults: faults)
        #expect(report.stopped == 0 && report.isAlarmed)
    }

    private func run(_ seed: UInt64) {
        do {
            _ = try Run.run(seed: seed, faults: Faults.swarm(seed: seed).brief)
        } catch {
            Issue.record("seed \(seed): \(error)")
        }
    }

    @Test func `A seed reproduces everything`() throws {
        let faults = Faults.swarm(seed: 4).brief
        let first = try Run.run(seed: 4, faults: faults)
        let second = try Run.run(seed: 4, faults: faults)
        #expect(first.steps == second.steps && first.entries == second.entries)
        #expect(first.acknowledged == second.acknowledged && first.digest == second.digest)
    }
}
