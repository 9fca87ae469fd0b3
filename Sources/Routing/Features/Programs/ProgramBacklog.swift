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

    /// Lapsed updates are here and in `byLane`, but in none of the sets that deliveries use.
    private var updates: [Int64: QueuedUpdate] = [:]
    private var order = OrderedSet<Int64>()
    /// The updates that are not payments.
    private var expendable = OrderedSet<Int64>()
    private var failingIDs = OrderedSet<Int64>()
    private var lapsedIDs = OrderedSet<Int64>()
    /// No set in these three is empty.
    private var byLane: [Int64: OrderedSet<Int64>] = [:]
    private var byQueue: [Int64: OrderedSet<Int64>] = [:]
    private var byShortLifetime: [Int64: OrderedSet<Int64>] = [:]
    private var fleetingIDs = OrderedSet<Int64>()
    /// The size of the updates' JSON.
    public private(set) var bytes = 0

    /// The number of updates.
    public var count: Int { order.count }
    /// The oldest update.
    public var first: QueuedUpdate? { order.first.flatMap { updates[$0] } }
    /// The lanes that have updates, ascending.
    public var lanes: [Int64] { byLane.keys.sorted() }
    /// The queues that have updates, ascending.
    public var queues: [Int64] { byQueue.keys.sorted() }
    /// The number of updates that the webhook has failed to accept.
    public var failingCount: Int { failingIDs.count }
    /// Those updates, oldest first.
    var failing: [QueuedUpdate] { failingIDs.ascending().compactMap { updates[$0] } }
    /// The expired presses and dropped messages whose customers still wait, oldest first.
    public var lapsed: [QueuedUpdate] { lapsedIDs.ascending().compactMap { updates[$0] } }
    /// The first of them.
    var firstLapsed: QueuedUpdate? { lapsedIDs.first.flatMap { updates[$0] } }
    /// Whether another lapsed update can be kept.
    var hasRoomForLapsed: Bool { lapsedIDs.count < Limits.updates }

    /// The update with this ID, if it is still queued.
    public subscript(id: Int64) -> QueuedUpdate? { updates[id] }

    /// The oldest updates after an ID.
    public func page(after id: Int64 = 0, limit: Int = Limits.updates) -> [QueuedUpdate] {
        order.ascending(after: id, limit: limit).compactMap { updates[$0] }
    }

    /// The oldest update of a queue after an ID.
    public func next(in queue: Int64, after id: Int64) -> QueuedUpdate? {
        byQueue[queue]?.firstNotBefore(id + 1).flatMap { updates[$0] }
    }

    /// The ID to confirm so that only the newest `count` updates remain; 0 if there is none.
    public func id(beforeLast count: Int) -> Int64 {
        count < order.count ? order.descending(limit: count + 1).last ?? 0 : 0
    }

    /// The updates that hold a person's data, oldest first.
    public func updates(of user: TelegramID) -> [QueuedUpdate] {
        page().filter { $0.update.user == user }
    }

    /// A lane's updates, including lapsed ones, oldest first.
    func updates(in lane: Int64) -> [QueuedUpdate] {
        byLane[lane]?.ascending().compactMap { updates[$0] } ?? []
    }

    /// An update that has outlived its short lifetime at a time, if there is one.
    func outdated(at time: LogTime, level: FeatureLevel) -> QueuedUpdate? {
        for lifetime in ProgramUpdate.shortLifetimes {
            guard let oldest = byShortLifetime[lifetime]?.first.flatMap({ updates[$0] }) else {
                continue
            }
            if oldest.at.adding(milliseconds: lifetime) <= time { return oldest }
        }
        guard level.has(.widgetUpdates), let oldest = fleetingIDs.first.flatMap({ updates[$0] })
        else { return nil }
        return oldest.at.adding(milliseconds: ProgramUpdate.fleetingLifetime) <= time ? oldest : nil
    }

    /// The update to drop while a bound is exceeded: the oldest, but payments last.
    var surplus: Int64? {
        count > Limits.updates || bytes > Limits.bytes ? expendable.first ?? order.first : nil
    }

    /// Adds an update, or replaces the one with its ID.
    mutating func put(_ queued: QueuedUpdate) {
        let (id, update) = (queued.id, queued.update)
        _ = remove(id)
        updates[id] = queued
        byLane[update.lane, default: OrderedSet()].insert(id)
        guard !queued.isLapsed else {
            lapsedIDs.insert(id)
            return
        }
        order.insert(id)
        if update.role != .payment { expendable.insert(id) }
        if queued.failingSince != nil { failingIDs.insert(id) }
        byQueue[update.queue, default: OrderedSet()].insert(id)
        if let lifetime = update.shortLifetime {
            byShortLifetime[lifetime, default: OrderedSet()].insert(id)
        }
        if update.isFleeting { fleetingIDs.insert(id) }
        bytes += update.fields.count
    }

    /// Returns false if the update is not queued.
    mutating func remove(_ id: Int64) -> Bool {
        guard let update = updates.removeValue(forKey: id)?.update else { return false }
        order.remove(id)
        expendable.remove(id)
        failingIDs.remove(id)
        lapsedIDs.remove(id)
        fleetingIDs.remove(id)
        byLane.remove(id, under: update.lane)
        byQueue.remove(id, under: update.queue)
        if let lifetime = update.shortLifetime { byShortLifetime.remove(id, under: lifetime) }
        bytes -= update.fields.count
        return true
    }
}

extension [Int64: OrderedSet<Int64>] {
    fileprivate mutating func remove(_ id: Int64, under key: Int64) {
        self[key]?.remove(id)
        if self[key]?.isEmpty == true { self[key] = nil }
    }
}
