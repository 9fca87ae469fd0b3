import Wire

/// A notification that was left to an agent's visible page, which has not yet confirmed it.
struct HeldNotice: Equatable, Sendable {
    /// The most that one agent has. A further one replaces the oldest.
    static let limit = 40

    let kind: Notice
    let session: SessionID?
    var entry: PageEntry
}

extension HeldNotice: Coded {
    func encode(into writer: inout ByteWriter) {
        writer.put(kind)
        writer.put(session)
        writer.put(entry)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        self.init(kind: try reader.takeCase(), session: try reader.take(), entry: try reader.take())
    }
}

// A visible page may have lost its connection without anybody knowing yet. From level 5, the
// notifications that it should show are held until it confirms them, and are pushed if it cannot.
extension RoutingState {
    /// Holds a notification in place of an equal one.
    mutating func hold(_ kind: Notice, _ session: SessionID?, for agent: AgentID) {
        var held = features.push.held[agent, default: []]
        held.removeAll { $0.kind == kind && $0.session == session }
        if held.count == HeldNotice.limit { held.removeFirst() }
        held.append(HeldNotice(kind: kind, session: session, entry: PageEntry(now)))
        keep(held, of: agent)
    }

    /// Whether any agent has a held notification.
    var hasHeldNotices: Bool { !features.push.held.isEmpty }

    /// Whether an agent has a held notification that a page with this progress has shown.
    func hasHeldNotices(for agent: AgentID, in progress: PageProgress) -> Bool {
        features.push.held[agent]?.contains { progress.includes($0.entry) } == true
    }

    /// Forgets the held notifications that a page has shown.
    mutating func forgetHeldNotices(of agent: AgentID, shown progress: PageProgress) {
        guard let held = features.push.held[agent] else { return }
        keep(held.filter { !progress.includes($0.entry) }, of: agent)
    }

    /// Queues the held notifications that still matter for each of the agent's devices.
    mutating func pushHeldNotices(of agent: AgentID) {
        guard let held = features.push.held[agent] else { return }
        keep([HeldNotice](), of: agent)
        for notice in held where matters(notice.kind, notice.session, to: agent, at: now.time) {
            queuePush(notice.kind, notice.session, forDevicesOf: agent)
        }
    }

    /// Stores an agent's held notifications. Their row is in `RowTable.pushQueue`, under the
    /// negated ID of the agent.
    mutating func keep(_ held: [HeldNotice], of agent: AgentID) {
        let kept = held.isEmpty ? nil : held
        guard kept != features.push.held[agent] else { return }
        features.push.held[agent] = kept
        features.push.changed.note(PushDeviceID(-agent.rawValue))
    }

    /// The value of a row of `RowTable.pushQueue`; nil if the row is to be deleted.
    func pushQueueRow(_ key: Int64) -> [UInt8]? {
        key < 0
            ? features.push.held[AgentID(-key)]?.encodedAlone()
            : features.push.queues[PushDeviceID(key)]?.encodedAlone()
    }

    /// Loads a row of `RowTable.pushQueue`.
    mutating func loadPushQueue(_ row: LoadedRow) throws(WireError) {
        if row.major < 0 {
            features.push.held[AgentID(0 &- row.major)] = try [HeldNotice](alone: row.value)
        } else {
            features.push.queues[PushDeviceID(row.major)] = try PushQueue(alone: row.value)
        }
    }
}
