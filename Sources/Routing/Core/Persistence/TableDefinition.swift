import Wire

/// A stored row on its way into a state or into the journal's base.
struct LoadedRow: Sendable {
    let major: Int64
    let minor: Int64
    let value: [UInt8]
}

/// What storage, a restart, the routing journal and the privacy tests need to know about a table.
struct TableDefinition: Sendable {
    typealias Load = @Sendable (inout RoutingState, LoadedRow) throws(WireError) -> Void

    /// The parts of the key that are used.
    enum Key: Sendable {
        case major
        case majorAndMinor
    }

    /// How the rows get into memory at start.
    enum Loading: Sendable {
        case atOnce(Load)
        case afterOwners(Load)
        case byReplica
        case never
    }

    /// What the base of the routing journal keeps of each row. It needs whatever decisions depend
    /// on, and must hold no text, name or secret.
    enum Journal: Sendable {
        case omit
        case copy
        /// Returns the value to keep, or nil to leave the row out.
        case redact(@Sendable (inout JournalBase, LoadedRow) throws(WireError) -> [UInt8]?)
    }

    let key: Key
    let loading: Loading
    let journal: Journal
    /// Whether rows identify a customer or hold anything written by, to or about one. For each such
    /// table, `test_customer_tables.py` checks export, erasure and retention on a running node.
    let hasCustomerData: Bool

    /// A table whose rows are loaded as they are read.
    static func loaded(_ key: Key, journal: Journal, customerData: Bool, _ load: @escaping Load)
        -> Self
    {
        Self(key: key, loading: .atOnce(load), journal: journal, hasCustomerData: customerData)
    }

    /// A table whose rows are loaded after all projects and agents.
    static func owned(_ key: Key, journal: Journal, customerData: Bool, _ load: @escaping Load)
        -> Self
    {
        Self(key: key, loading: .afterOwners(load), journal: journal, hasCustomerData: customerData)
    }

    /// A table with pages of `EvictionIndex`.
    static func evictionPages(
        customerData: Bool,
        _ list: @escaping @Sendable (LoadedRow) throws(WireError) -> EvictionIndex.List
    ) -> Self {
        loaded(.majorAndMinor, journal: .omit, customerData: customerData) {
            state, row throws(WireError) in
            try state.sessions.evicted.load(row, into: try list(row))
        }
    }

    /// A table that stays on disk, so that no decision depends on it.
    static func onDisk(_ key: Key, customerData: Bool) -> Self {
        Self(key: key, loading: .never, journal: .omit, hasCustomerData: customerData)
    }
}

extension RowTable {
    /// Whether both parts of the key are used; otherwise `minor` is 0.
    public var hasMinorKey: Bool { Self.minorKeys[Int(rawValue)] }

    /// By table number. Sorting and writing ask for every row, too often to build a definition.
    private static let minorKeys = (0...UInt8.max).map {
        RowTable(rawValue: $0)?.definition.key == .majorAndMinor
    }

    /// Whether the state in memory is rebuilt from the table's rows.
    public var isLoadedAtStart: Bool {
        if case .never = definition.loading { false } else { true }
    }
}
