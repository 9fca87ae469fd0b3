import Wire

/// The deliveries that wait for one hook, oldest first.
///
/// Each priority has its own lane, so that a full queue can drop its oldest click or message event
/// without searching for it or moving the other deliveries.
struct HookQueue: Equatable, Sendable {
    /// A full queue drops the events of a lower priority first.
    fileprivate enum Priority: Int, CaseIterable {
        case clicks
        /// Blocks and subscriptions, of which one import or action can change thousands.
        case customers
        /// Events that customers can cause in any number, and all events with `HookContent`.
        case activity
        /// Changes of who has a session.
        case routing
        case erasures
    }

    private var lanes = Priority.allCases.map { _ in Lane() }
    var contents = HookContents()

    /// How many wait.
    var count: Int { lanes.reduce(0) { $0 + $1.waiting.count } }
    /// All that wait.
    var waiting: [HookDelivery] { page(after: .min, limit: .max) }

    /// The events of blocks and subscriptions.
    var customerChanges: ArraySlice<HookDelivery> { lanes[Priority.customers.rawValue].waiting }
    /// The oldest of those and of the erasures.
    var oldestCustomerEvent: HookDelivery? {
        let erasure = lanes[Priority.erasures.rawValue].waiting.first
        guard let change = customerChanges.first else { return erasure }
        return erasure?.sequence ?? .max < change.sequence ? erasure : change
    }

    /// The oldest after this number.
    func next(after sequence: Int64) -> HookDelivery? { page(after: sequence, limit: 1).first }

    /// The delivery with this number, if it waits.
    subscript(sequence: Int64) -> HookDelivery? {
        for lane in lanes where lane.contains(sequence) {
            return lane.waiting(after: sequence - 1).first
        }
        return nil
    }

    /// Whether one waits.
    func contains(_ sequence: Int64) -> Bool {
        lanes.contains { $0.contains(sequence) }
    }

    /// Those after this number, at most so many.
    func page(after sequence: Int64, limit: Int) -> [HookDelivery] {
        var rests = lanes.map { $0.waiting(after: sequence) }
        var page: [HookDelivery] = []
        while page.count < limit {
            let head = { (lane: Int) in rests[lane].first?.sequence ?? .max }
            let oldest = rests.indices.min { head($0) < head($1) }!
            guard let delivery = rests[oldest].popFirst() else { break }
            page.append(delivery)
        }
        return page
    }

    /// Adds the newest.
    mutating func append(_ delivery: HookDelivery) {
        lanes[delivery.what.kind.priority.rawValue].append(delivery)
    }

    /// Replaces the waiting delivery with the same number.
    mutating func replace(_ delivery: HookDelivery) {
        lanes[delivery.what.kind.priority.rawValue].replace(delivery)
    }

    /// The delivery to drop next; nil if the queue is within its limits. That is the oldest one,
    /// from level 3 on of the lowest priority.
    func excess(at level: FeatureLevel) -> Int64? {
        if contents.bytes > Hook.Limits.contentBytes {
            return lanes[Priority.activity.rawValue].waiting.first?.sequence
        }
        guard count > Hook.Limits.pending else { return nil }
        guard level.has(.webhookPriorities) else { return next(after: .min)?.sequence }
        return lanes.first { !$0.waiting.isEmpty }?.waiting.first?.sequence
    }

    /// Takes one out; false: it is not there any more.
    mutating func remove(_ sequence: Int64) -> Bool {
        guard let lane = lanes.firstIndex(where: { $0.contains(sequence) }) else { return false }
        return lanes[lane].remove(sequence)
    }
}

extension HookDelivery.Kind {
    fileprivate var priority: HookQueue.Priority {
        switch self {
        case .clicked, .ping: .clicks
        case .opened, .reopened, .tagged, .messageReceived, .messageSent, .messageFailed,
            .customerUpdated, .botCompleted:
            .activity
        case .rated: .activity
        case .customerUnsubscribed, .customerSubscribed, .customerBlocked, .customerUnblocked:
            .customers
        case .customerErased: .erasures
        case .ratedPoor: .routing
        case .outcomeRecorded, .outcomeCorrected: .routing
        case .assigned, .completed, .overdue, .unassigned, .handover, .returnedToBot: .routing
        }
    }
}

/// Deliveries in ascending order. Removing the oldest takes amortized constant time.
private struct Lane: Equatable, Sendable {
    /// Those before `first` are gone already.
    private var items: [HookDelivery] = []
    private var first = 0

    var waiting: ArraySlice<HookDelivery> { items[first...] }

    static func == (a: Lane, b: Lane) -> Bool { a.waiting == b.waiting }

    func waiting(after sequence: Int64) -> ArraySlice<HookDelivery> {
        items[(place(from: sequence) + (contains(sequence) ? 1 : 0))...]
    }

    func contains(_ sequence: Int64) -> Bool {
        let place = place(from: sequence)
        return place < items.count && items[place].sequence == sequence
    }

    mutating func append(_ delivery: HookDelivery) { items.append(delivery) }

    mutating func replace(_ delivery: HookDelivery) {
        let place = place(from: delivery.sequence)
        items[place] = delivery
    }

    mutating func remove(_ sequence: Int64) -> Bool {
        guard contains(sequence) else { return false }
        let place = place(from: sequence)
        if place == first { first += 1 } else { items.remove(at: place) }
        if first >= 256, first * 2 > items.count {
            items.removeFirst(first)
            first = 0
        }
        return true
    }

    private func place(from sequence: Int64) -> Int {
        items.partitionPoint(from: first) { $0.sequence < sequence }
    }
}
