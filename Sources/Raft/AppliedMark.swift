/// Up to where the log was applied, kept in the same transaction as the rows.
public struct AppliedMark: Hashable, Sendable {
    /// The last applied index.
    public var index: LogIndex
    /// That entry's term.
    public var term: Term
    /// The rolling digest over all row changes so far.
    public var digest: UInt64
    /// The replica's own scalars, opaque to the store; `Meta` reads them.
    public var meta: [UInt8]
    /// A mark of these parts; the default is the empty state's.
    public init(
        index: LogIndex = .zero, term: Term = .zero, digest: UInt64 = 0, meta: [UInt8] = []
    ) {
        self.index = index
        self.term = term
        self.digest = digest
        self.meta = meta
    }
}
