import Routing

/// Divides the events that wait for one outgoing webhook into lanes, which are sent side by side.
/// Each customer has a lane, and so has each click and ping.
///
/// Only the leader keeps it. The replicated queue says which events still wait, and a lane forgets
/// the others when it comes to them.
struct HookLanes {
    private struct Entry {
        let lane: Int64
        let session: SessionID?
    }

    /// The sequence numbers in each lane, ascending. No lane is empty.
    private var lanes: [Int64: ArraySlice<Int64>] = [:]
    private var entries: [Int64: Entry] = [:]
    /// A session keeps its lane if an erasure or retention hides its customer.
    private var sessions: [SessionID: (lane: Int64, newest: Int64)] = [:]
    private var newest: Int64 = 0

    /// Adds the events that are new in the queue, and returns their lanes.
    mutating func update(_ hook: HookID, in state: RoutingState) -> [Int64] {
        // A full queue drops events to which no lane comes while the receiver is down.
        if entries.count > 2 * Hook.Limits.pending { sweep(hook, in: state) }
        return state.deliveries(to: hook, after: newest, limit: .max).map { add($0, in: state) }
    }

    /// The lane of an event; nil if it is forgotten.
    func lane(of sequence: Int64) -> Int64? { entries[sequence]?.lane }

    /// A lane's oldest event after `sequence` that still waits.
    mutating func first(
        in lane: Int64, after sequence: Int64, of hook: HookID, in state: RoutingState
    ) -> HookDelivery? {
        trim(lane, of: hook, in: state)
        for each in lanes[lane] ?? [] where each > sequence {
            if let delivery = state.delivery(each, to: hook) { return delivery }
        }
        return nil
    }

    private mutating func add(_ delivery: HookDelivery, in state: RoutingState) -> Int64 {
        let (sequence, session) = (delivery.sequence, delivery.what.session)
        // If this is also an erased customer's key, the two merely share a lane.
        var lane = -sequence
        if case .customer(let event) = delivery.what { lane = event.customer.rawValue }
        if let session {
            lane = sessions[session]?.lane ?? state.session(session)?.user.rawValue ?? lane
            sessions[session] = (lane, sequence)
        }
        lanes[lane, default: []].append(sequence)
        entries[sequence] = Entry(lane: lane, session: session)
        newest = sequence
        return lane
    }

    /// Forgets the events at the head of a lane that wait no more.
    private mutating func trim(_ lane: Int64, of hook: HookID, in state: RoutingState) {
        while let head = lanes[lane]?.first, state.delivery(head, to: hook) == nil {
            lanes[lane]?.removeFirst()
            forget(head)
        }
        if lanes[lane]?.isEmpty == true { lanes[lane] = nil }
    }

    /// Forgets all events that wait no more.
    private mutating func sweep(_ hook: HookID, in state: RoutingState) {
        let waiting = Set(state.deliveries(to: hook, after: 0, limit: .max).map(\.sequence))
        for sequence in Array(entries.keys) where !waiting.contains(sequence) { forget(sequence) }
        lanes = lanes.compactMapValues { (lane: ArraySlice<Int64>) -> ArraySlice<Int64>? in
            let kept: [Int64] = lane.filter { waiting.contains($0) }
            return kept.isEmpty ? nil : kept[...]
        }
    }

    private mutating func forget(_ sequence: Int64) {
        guard let session = entries.removeValue(forKey: sequence)?.session else { return }
        if sessions[session]?.newest == sequence { sessions[session] = nil }
    }
}
