import Wire

/// The updates that a bot program has not confirmed yet, in the order of their IDs.
public struct ProgramBacklog: Equatable, Sendable {
    /// The bounds of one project's backlog.
    public enum Limits {
        /// Updates.
        public static let updates = 10_000
        /// Bytes of JSON.
        public static let bytes = 32 << 20
        /// Bytes of one update, which leaves room in its log entry for the decoded form.
        public static let updateBytes = 512 << 10
        /// How long an update is kept, as at Telegram. A shorter session retention applies instead.
        public static let milliseconds: Int64 = 86_400_000
    }

    private var updates: [Int64: QueuedUpdate] = [:]
    private var order = OrderedSet<Int64>()
    /// The updates that are not payments.
    private var expendable = OrderedSet<Int64>()
    /// No set is empty.
    private var byLane: [Int64: OrderedSet<Int64>] = [:]
    /// The size of the updates' JSON.
    public private(set) var bytes = 0

    /// The number of updates.
    public var count: Int { order.count }
    /// The oldest update.
    public var first: QueuedUpdate? { order.first.flatMap { updates[$0] } }
    /// The lanes that have updates, ascending.
    public var lanes: [Int64] { byLane.keys.sorted() }

    /// The update with this ID, if it is still queued.
    public subscript(id: Int64) -> QueuedUpdate? { updates[id] }

    /// The oldest updates after an ID.
    public func page(after id: Int64 = 0, limit: Int = Limits.updates) -> [QueuedUpdate] {
        order.ascending(after: id, limit: limit).compactMap { updates[$0] }
    }

    /// The oldest update of a lane after an ID.
    public func next(in lane: Int64, after id: Int64) -> QueuedUpdate? {
        byLane[lane]?.firstNotBefore(id + 1).flatMap { updates[$0] }
    }

    /// The ID to confirm so that only the newest `count` updates remain; 0 if there is none.
    public func id(beforeLast count: Int) -> Int64 {
        count < order.count ? order.descending(limit: count + 1).last ?? 0 : 0
    }

    /// The updates that hold a person's data, oldest first.
    public func updates(of user: TelegramID) -> [QueuedUpdate] {
        page().filter { $0.update.user == user }
    }

    func updates(in lane: Int64) -> [QueuedUpdate] {
        byLane[lane]?.ascending().compactMap { updates[$0] } ?? []
    }

    /// The update to drop while a bound is exceeded: the oldest, but payments last.
    var surplus: Int64? {
        count > Limits.updates || bytes > Limits.bytes ? expendable.first ?? order.first : nil
    }

    /// Adds an update, or replaces the one with its ID.
    mutating func put(_ queued: QueuedUpdate) {
        guard updates.updateValue(queued, forKey: queued.id) == nil else { return }
        order.insert(queued.id)
        if queued.update.role != .payment { expendable.insert(queued.id) }
        byLane[queued.update.lane, default: OrderedSet()].insert(queued.id)
        bytes += queued.update.fields.count
    }

    /// Returns false if the update is not queued.
    mutating func remove(_ id: Int64) -> Bool {
        guard let update = updates.removeValue(forKey: id)?.update else { return false }
        order.remove(id)
        expendable.remove(id)
        byLane[update.lane]?.remove(id)
        if byLane[update.lane]?.isEmpty == true { byLane[update.lane] = nil }
        bytes -= update.fields.count
        return true
    }
}
