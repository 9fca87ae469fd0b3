import Wire

/// The deliveries that wait for one hook, oldest first.
///
/// Session events are stored apart from clicks and pings, so that a full queue can drop its oldest
/// click without searching for it or moving the other deliveries.
struct HookQueue: Equatable, Sendable {
    private var sessions = Lane()
    private var others = Lane()

    /// How many wait.
    var count: Int { sessions.waiting.count + others.waiting.count }
    /// All that wait.
    var waiting: [HookDelivery] { page(after: .min, limit: .max) }

    /// The oldest after this number.
    func next(after sequence: Int64) -> HookDelivery? { page(after: sequence, limit: 1).first }

    /// The delivery with this number, if it waits.
    subscript(sequence: Int64) -> HookDelivery? {
        contains(sequence) ? next(after: sequence - 1) : nil
    }

    /// Whether one waits.
    func contains(_ sequence: Int64) -> Bool {
        sessions.contains(sequence) || others.contains(sequence)
    }

    /// Those after this number, at most so many.
    func page(after sequence: Int64, limit: Int) -> [HookDelivery] {
        var (left, right) = (sessions.waiting(after: sequence), others.waiting(after: sequence))
        var page: [HookDelivery] = []
        while page.count < limit, !(left.isEmpty && right.isEmpty) {
            let isLeftOlder = (left.first?.sequence ?? .max) < (right.first?.sequence ?? .max)
            page.append(isLeftOlder ? left.removeFirst() : right.removeFirst())
        }
        return page
    }

    /// Adds the newest.
    mutating func append(_ delivery: HookDelivery) {
        switch delivery.what {
        case .assigned, .completed, .overdue: sessions.append(delivery)
        case .clicked, .ping: others.append(delivery)
        }
    }

    /// Removes the delivery that a full queue gives up and returns its number. That is the oldest
    /// one, except that from level 3 on every click and ping goes before any session event.
    mutating func evict(at level: FeatureLevel) -> Int64 {
        let preferred = level >= .third ? others.waiting.first : nil
        let sequence = (preferred ?? next(after: .min)!).sequence
        _ = remove(sequence)
        return sequence
    }

    /// Takes one out; false: it is not there any more.
    mutating func remove(_ sequence: Int64) -> Bool {
        sessions.remove(sequence) || others.remove(sequence)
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
        var (low, high) = (first, items.count)
        while low < high {
            let middle = (low + high) / 2
            if items[middle].sequence < sequence { low = middle + 1 } else { high = middle }
        }
        return low
    }
}
