import CLinux
import CSQLite
import Glibc

/// The disk space of a database file, without its WAL.
public struct DiskUsage: Hashable, Sendable {
    /// The blocks that the file occupies, as `du` counts them.
    public var bytes: Int64 = 0
    /// The part of `bytes` that is in free pages.
    public var reclaimableBytes: Int64 = 0
}

/// One pass over a database's freelist, which punches a hole into the file for each free page.
///
/// The freelist is a chain of trunk pages, each of which lists leaf pages. SQLite ignores the
/// content of a leaf page, so a hole changes nothing for it and a crash needs no recovery.
struct FreePageHoles: Sendable {
    /// The result of a step.
    enum Step: Hashable, Sendable {
        case more
        case finished
        /// A reader still sees pages that are free by now.
        case blocked
        /// The file system refused, for this reason.
        case failed(String)
    }

    /// A step takes no further trunk page after this many, which list 16 MiB,
    private static let stepTrunks = 4
    /// or after this time, because writes wait for it.
    private static let stepNanoseconds: Int64 = 10_000_000
    /// Where the file's header has the number of the first trunk page.
    private static let firstTrunkOffset: Int64 = 32
    private static let pageBytes = Int64(PageWiper.pageBytes)

    /// The number of leaves that each trunk page had when it was finished. The freelist changes
    /// between steps, so each step starts at its head.
    private var finished: [Int64: Int64] = [:]

    /// Punches some holes. Only for the writing connection, outside a transaction.
    mutating func step(_ database: Database) throws(StorageError) -> Step {
        // After a whole checkpoint, the file's freelist is durable and every reader agrees with it.
        guard try database.checkpoint(SQLITE_CHECKPOINT_PASSIVE).isWhole else { return .blocked }
        let pages = try database.integer(from: "PRAGMA page_count")
        let free = try database.integer(from: "PRAGMA freelist_count")
        do throws(StorageError) {
            return try punch(in: database, pages: pages, free: free)
        } catch {
            return .failed(error.detail)
        }
    }

    private mutating func punch(
        in database: Database, pages: Int64, free: Int64
    ) throws(StorageError) -> Step {
        let descriptor = try database.rawDescriptor()
        let corrupt = StorageError(.corrupt, file: database.file, "the freelist is corrupt")
        func numbers(_ count: Int64, at offset: Int64) throws(StorageError) -> [Int64] {
            var words = [UInt32](repeating: 0, count: Int(count))
            let size = words.count * 4
            guard pread(descriptor, &words, size, off_t(offset)) == size else {
                throw systemError(database.file, "reading the freelist")
            }
            return words.map { Int64(UInt32(bigEndian: $0)) }
        }
        func isPage(_ number: Int64) -> Bool { number > 1 && number <= pages }

        // The whole chain is checked first, because a wrong page number would destroy rows.
        var pending: [(trunk: Int64, leaves: Int64)] = []
        var counted: Int64 = 0
        var trunk = try numbers(1, at: Self.firstTrunkOffset)[0]
        while trunk != 0 {
            guard isPage(trunk), counted < free else { throw corrupt }
            let head = try numbers(2, at: (trunk - 1) * Self.pageBytes)
            guard head[1] <= Self.pageBytes / 4 - 2 else { throw corrupt }
            if finished[trunk] != head[1] { pending.append((trunk, head[1])) }
            counted += 1 + head[1]
            trunk = head[0]
        }
        guard counted == free else { throw corrupt }

        let deadline = monotonicNanoseconds() + Self.stepNanoseconds
        for (done, (trunk, count)) in pending.enumerated() {
            if done == Self.stepTrunks || done > 0 && monotonicNanoseconds() > deadline {
                return .more
            }
            let leaves = try numbers(count, at: (trunk - 1) * Self.pageBytes + 8)
            guard leaves.allSatisfy(isPage) else { throw corrupt }
            for run in Self.runs(of: leaves) {
                let (offset, size) = (run.lowerBound - 1, Int64(run.count))
                guard
                    linux_punch_hole(descriptor, offset * Self.pageBytes, size * Self.pageBytes)
                        == 0
                else { throw systemError(database.file, "punching a hole") }
            }
            finished[trunk] = count
        }
        return .finished
    }

    /// Page numbers as ranges of consecutive ones.
    private static func runs(of pages: [Int64]) -> [Range<Int64>] {
        var runs: [Range<Int64>] = []
        for page in pages.sorted() {
            if let last = runs.last, last.upperBound == page {
                runs[runs.count - 1] = last.lowerBound..<page + 1
            } else {
                runs.append(page..<page + 1)
            }
        }
        return runs
    }
}

extension Database {
    /// The file's disk space; zero if the file cannot be examined.
    func diskUsage() throws(StorageError) -> DiskUsage {
        var status = stat()
        guard stat(file, &status) == 0 else { return DiskUsage() }
        let (bytes, pageBytes) = (Int64(status.st_blocks) * 512, Int64(PageWiper.pageBytes))
        // About one free page in a thousand is a trunk page, which stays.
        let leaves = try integer(from: "PRAGMA freelist_count") * 999 / 1_000
        let needed = try integer(from: "PRAGMA page_count") - leaves
        let reclaimable = min(max(0, bytes - needed * pageBytes), leaves * pageBytes)
        return DiskUsage(bytes: bytes, reclaimableBytes: reclaimable)
    }
}
