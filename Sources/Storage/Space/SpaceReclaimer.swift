/// A database whose free pages can be returned to the file system.
protocol Reclaimable: Sendable {
    /// Lends the writing connection between two transactions. Does nothing while it is closed.
    func withWriter(_ body: (Database) throws(StorageError) -> Void) throws(StorageError)
}

/// Decides when one file's free pages are returned, and takes the steps.
struct SpaceReclaim: Sendable {
    /// A pass starts when a sixteenth of the file is reclaimable, within these bounds. New rows
    /// soon reuse less than that.
    private static let worthwhile: ClosedRange<Int64> = (1 << 20)...(64 << 20)

    private(set) var usage = DiskUsage()
    private var pass: FreePageHoles?
    /// The reclaimable bytes that the last pass could not return.
    private var remainder: Int64 = 0

    /// Measures the file, and takes a step if a pass is due.
    mutating func step(_ database: Database) throws(StorageError) -> FreePageHoles.Step {
        usage = try database.diskUsage()
        remainder = min(remainder, usage.reclaimableBytes)
        let enough = min(
            max(usage.bytes / 16, Self.worthwhile.lowerBound), Self.worthwhile.upperBound)
        // Newly freed pages come first in the freelist, so a pass can skip the rest of it.
        let least = pass == nil ? enough : Self.worthwhile.lowerBound / 4
        guard usage.reclaimableBytes - remainder >= least else {
            pass = nil
            return .finished
        }
        var holes = pass.take() ?? FreePageHoles()
        let step = try holes.step(database)
        usage = try database.diskUsage()
        switch step {
        case .more, .blocked: pass = holes
        case .finished, .failed: remainder = usage.reclaimableBytes
        }
        return step
    }
}

/// The thread that returns the free pages of state.db and the derived files to the file system.
public final class SpaceReclaimer: Sendable {
    /// The time between two looks at the files, in nanoseconds,
    private static let interval: Int64 = 2_000_000_000
    /// and between two steps of a pass.
    private static let pause: Int64 = 100_000_000

    private struct Shared {
        var usage: [(file: String, usage: DiskUsage)] = []
        var isClosing = false
    }

    private let shared = Monitor(Shared())
    private let thread: Thread

    /// Starts the thread. It calls `onRefusal` when the file system does not take back a file's
    /// pages, and `onStateFailure` when state.db has failed for good.
    public init(
        state: StateStore, search: SearchStore, reports: ReportStore, journal: JournalStore,
        onRefusal: @escaping @Sendable (_ file: String, _ reason: String) -> Void,
        onStateFailure: @escaping @Sendable (StorageError) -> Void
    ) {
        let files: [(name: String, file: any Reclaimable)] = [
            ("state.db", state), ("search.db", search.reclaimable),
            ("reports.db", reports.reclaimable), ("journal.db", journal.reclaimable),
        ]
        let shared = shared
        thread = Thread(name: "reclaimer") {
            var reclaims = files.map { _ in SpaceReclaim() }
            var pause = Self.pause
            while shared.sleep(pause, unless: { $0.isClosing }) {
                pause = Self.interval
                for (place, (name, file)) in files.enumerated() {
                    do throws(StorageError) {
                        var step = FreePageHoles.Step.finished
                        try file.withWriter { (database) throws(StorageError) in
                            step = try reclaims[place].step(database)
                        }
                        if step == .more { pause = Self.pause }
                        if case .failed(let reason) = step { onRefusal(name, reason) }
                    } catch {
                        // A derived file is reopened or rebuilt by its own thread.
                        if error.file == state.path, error.kind != .full { onStateFailure(error) }
                    }
                }
                let usage = zip(files, reclaims).map { (file: $0.name, usage: $1.usage) }
                shared.update { $0.usage = usage }
            }
        }
    }

    /// Each file's disk space at the last look. Never waits for the disk.
    public var usage: [(file: String, usage: DiskUsage)] { shared.read { $0.usage } }

    /// Ends the thread; blocks until then. Call it before closing the files.
    public func close() {
        shared.updateAndNotify { $0.isClosing = true }
        thread.join()
    }
}
