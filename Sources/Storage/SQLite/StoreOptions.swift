/// How a store's connections are set up; tests change it to provoke failures.
package struct StoreOptions: Sendable {
    /// The name of a registered SQLite VFS; nil is the system's.
    package var vfs: String?
    /// The greatest number of pages; beyond it writing fails with `.full`.
    package var maxPages: Int
    /// The page cache of the writing connection, in KiB.
    package var cacheKiB: Int
    /// PRAGMA synchronous: 1 is NORMAL, 2 is FULL.
    package var synchronous: Int
    /// How far what is deleted or replaced is overwritten with zeros; raw values are SQLite's.
    package enum Wiping: String, Sendable {
        /// Not at all.
        case no = "OFF"
        /// Where the page is written anyway, which costs next to nothing; not in pages that become
        /// free.
        case inUsedPages = "FAST"
        /// Everywhere: a page that becomes free is written once more.
        case all = "ON"
    }
    /// What becomes of deleted bytes in the file.
    package var wipes: Wiping
    /// Options of these parts.
    package init(
        vfs: String? = nil, maxPages: Int? = nil, cacheKiB: Int, synchronous: Int,
        wipes: Wiping = .no
    ) {
        self.vfs = vfs
        self.maxPages = maxPages ?? PageWiper.maxPages
        self.cacheKiB = cacheKiB
        self.synchronous = synchronous
        self.wipes = wipes
    }
    /// Of log.db: what is written must be durable, and compacted entries must not stay in it.
    package static let log = StoreOptions(cacheKiB: 4_096, synchronous: 2, wipes: .all)
    /// Of state.db: may be a little old after a power cut, for the log replays the rest. What a
    /// customer wrote must not stay in it when the row says nothing of it any more.
    package static let state = StoreOptions(cacheKiB: 8_192, synchronous: 1, wipes: .all)
    /// Of spool.db: survives the process at once, a power cut from the next checkpoint on. The
    /// addresses of visitors must not stay in it.
    package static let spool = StoreOptions(cacheKiB: 4_096, synchronous: 1, wipes: .all)
    /// Of search.db: may be old after a power cut, and can be recreated. Deleted words must not
    /// stay in it.
    package static let search = StoreOptions(
        maxPages: PageWiper.maxPagesWithInterior, cacheKiB: 8_192, synchronous: 1, wipes: .all)
    /// Of reports.db: can be rebuilt. Erased and expired data must not stay in it, and its
    /// tables keep rows in interior pages too.
    package static let reports = StoreOptions(
        maxPages: PageWiper.maxPagesWithInterior, cacheKiB: 16_384, synchronous: 1, wipes: .all)
    /// Of journal.db: may be old after a power cut, for the log has the rest. Erased user IDs
    /// must not stay in it.
    package static let journal = StoreOptions(
        maxPages: PageWiper.maxPagesWithInterior, cacheKiB: 4_096, synchronous: 1, wipes: .all)
}
