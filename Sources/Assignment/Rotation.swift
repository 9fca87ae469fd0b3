import RoutingModel
import Wire

/// The state of a project's round robin: the agent who was picked last.
///
/// Each pool and tier has a cursor of its own, so German customers do not affect which
/// French-speaking agent is next. The rotation is replicated, so it continues after a failover.
package struct Rotation: Equatable, Sendable {
    /// The agent who was picked last in one pool and tier.
    package struct Cursor: Equatable, Sendable {
        /// A hash of the pool and the tier. Two that collide only share their turns.
        package var key: Int64
        package var pool: PoolID?
        package var agent: AgentID
    }

    /// The key of the project's own cursor, which serves sessions without a pool or a preference.
    package static let projectKey: Int64 = 0
    /// Further pools and tiers share the project's own cursor.
    private static let maxCursors = 512

    /// The project's own cursor; nil if the first member is next.
    package var lastAgent: AgentID?
    /// The other cursors, ascending by key.
    package private(set) var cursors: [Cursor] = []

    package init() {}

    /// The key of a cursor. Agents on phones have their own, because with a shared one, each
    /// assignment at a console would give the turn back to the same phone.
    package func key(pool: PoolID?, tier: Preference.Tier? = nil, isForPhones: Bool = false)
        -> Int64
    {
        guard pool != nil || tier != nil || isForPhones else { return Self.projectKey }
        var digest = tier?.preference ?? Digest64()
        if isForPhones { digest.absorb(UInt64.max) }
        digest.absorb(UInt64(bitPattern: pool?.rawValue ?? 0))
        digest.absorb(tier.map { UInt64($0.rank) + 1 } ?? 0)
        let key = Int64(bitPattern: digest.value)
        if cursors.count >= Self.maxCursors, cursor(at: key) == nil { return Self.projectKey }
        return key == Self.projectKey ? 1 : key
    }

    /// A pool or tier that has never had a turn starts from the project's own cursor.
    func lastAgent(at key: Int64) -> AgentID? { cursor(at: key)?.agent ?? lastAgent }

    func hasCursor(at key: Int64) -> Bool { key == Self.projectKey || cursor(at: key) != nil }

    package mutating func move(_ cursor: Cursor) {
        guard cursor.key != Self.projectKey else { return lastAgent = cursor.agent }
        let index = index(of: cursor.key)
        if index < cursors.count, cursors[index].key == cursor.key {
            cursors[index] = cursor
        } else {
            cursors.insert(cursor, at: index)
        }
    }

    /// Deletes the cursors of a pool, and returns their keys.
    package mutating func removeCursors(of pool: PoolID) -> [Int64] {
        defer { cursors.removeAll { $0.pool == pool } }
        return cursors.filter { $0.pool == pool }.map(\.key)
    }

    /// Moves the cursors off the agents who leave the member list, so that the next of the
    /// remaining members keeps their turn. Returns the keys of the cursors that changed.
    package mutating func keepTurns(from old: [AgentID], to new: [AgentID]) -> [Int64] {
        let positions = Dictionary(zip(new, new.indices)) { first, _ in first }
        let newPositions = old.map { positions[$0] }
        /// The agent before the leaver's successor in the new list; nil if no old member remains.
        func replacement(for leaver: AgentID) -> AgentID? {
            let start = old.firstIndex(of: leaver)!
            for step in 1...old.count {
                guard let next = newPositions[(start + step) % old.count] else { continue }
                return new[(next + new.count - 1) % new.count]
            }
            return nil
        }
        var changed: [Int64] = []
        if let agent = lastAgent, positions[agent] == nil {
            lastAgent = replacement(for: agent)
            changed.append(Self.projectKey)
        }
        cursors = cursors.compactMap { cursor in
            guard positions[cursor.agent] == nil else { return cursor }
            changed.append(cursor.key)
            return replacement(for: cursor.agent).map {
                Cursor(key: cursor.key, pool: cursor.pool, agent: $0)
            }
        }
        return changed
    }

    private func cursor(at key: Int64) -> Cursor? {
        let index = index(of: key)
        return index < cursors.count && cursors[index].key == key ? cursors[index] : nil
    }

    private func index(of key: Int64) -> Int { cursors.partitionPoint { $0.key < key } }
}

// MARK: Each cursor is stored as one row

extension Rotation {
    /// Nil if there is no such cursor.
    package func encodedCursor(at key: Int64) -> [UInt8]? {
        guard key != Self.projectKey else { return lastAgent.map { $0.encodedAlone() } }
        guard let cursor = cursor(at: key) else { return nil }
        var writer = ByteWriter(capacity: 16)
        writer.put(cursor.agent)
        writer.put(cursor.pool)
        return writer.bytes
    }

    package mutating func loadCursor(at key: Int64, value: [UInt8]) throws(WireError) {
        var reader = ByteReader(value)
        let agent: AgentID = try reader.take()
        move(Cursor(key: key, pool: key == Self.projectKey ? nil : try reader.take(), agent: agent))
        try reader.expectEnd()
    }
}
