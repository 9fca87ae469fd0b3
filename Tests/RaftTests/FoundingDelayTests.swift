import Testing

@testable import Raft

/// A sole founder with an empty data directory listens for an existing cluster first.
@Suite struct FoundingDelayTests {
    private let delay = Duration.milliseconds(1_200)

    private func founder() throws -> Raft {
        let id = NodeID(1)
        var stored = StoredLog()
        stored.directories = Directories(startingFrom: stored, node: id, random: 1)
        var limits = Raft.Limits()
        limits.foundingDelay = delay
        return try Raft(
            id: id, configuration: Configuration(voters: [id]), stored: stored, applied: .zero,
            limits: limits, seed: 1, now: Instant(nanoseconds: 0))
    }

    /// Wakes the node at each deadline that it asks for, as its event loop does.
    private func run(_ raft: inout Raft, for duration: Duration) {
        let end = raft.now.advanced(by: duration)
        while let next = raft.takeEffects().nextDeadline, next > raft.now, next <= end {
            raft.timeAdvanced(to: next)
        }
    }

    private func stall(_ raft: inout Raft) {
        let end = raft.now.advanced(by: .seconds(10))
        raft.timeAdvanced(to: end)
    }

    @Test func `The delay begins when the node first runs`() throws {
        var raft = try founder()
        stall(&raft)
        run(&raft, for: delay - .milliseconds(100))
        #expect(raft.isPending)
        run(&raft, for: .milliseconds(100))
        #expect(!raft.isPending)
    }

    @Test(arguments: [0, 500])
    func `A founder that has stalled still hears of its cluster`(milliseconds: Int) throws {
        var raft = try founder()
        run(&raft, for: .milliseconds(milliseconds))
        stall(&raft)
        run(&raft, for: .milliseconds(500))
        let peer = Directories.Admission(node: NodeID(2), directory: 2, position: .zero)
        let report = DirectoryReport(directories: Directories(only: peer), isBlank: false)
        _ = raft.directoriesReported(report, by: peer.node)
        run(&raft, for: delay)
        #expect(raft.isPending)
        #expect(raft.term == Term.zero)
    }

    @Test func `A founder that keeps stalling starts its cluster in the end`() throws {
        var raft = try founder()
        for _ in 0...12 {
            stall(&raft)
            _ = raft.takeEffects()
        }
        #expect(!raft.isPending)
    }
}
