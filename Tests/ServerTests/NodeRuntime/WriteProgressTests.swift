import Raft
import Testing

@testable import NodeRuntime

/// When a node concludes that its disk hangs.
@Suite struct WriteProgressTests {
    @Test func `A test write that hangs counts after seven seconds, and until it ends`() {
        var progress = WriteProgress()
        let begun = (0..<7).map { _ in progress.tick() }
        #expect(begun == [true] + Array(repeating: false, count: 6) && !progress.isStuck)
        _ = progress.tick()
        #expect(progress.isStuck)
        progress.wrote(durable: .zero, last: .zero)
        #expect(!progress.isStuck)
    }

    @Test func `A slow disk with a growing backlog is not stuck`() {
        var progress = WriteProgress()
        for sync: UInt64 in 1...40 {
            for _ in 0..<5 { _ = progress.tick() }
            #expect(!progress.isStuck)
            progress.wrote(durable: LogIndex(sync / 5), last: LogIndex(100 * sync))
        }
    }

    @Test(arguments: [3, 4] as [UInt64])
    func `A log that stands still counts only if it has something to write`(last: UInt64) {
        var progress = WriteProgress()
        for _ in 0..<8 {
            _ = progress.tick()
            progress.wrote(durable: LogIndex(3), last: LogIndex(last))
        }
        #expect(progress.isStuck == (last > 3))
    }
}
