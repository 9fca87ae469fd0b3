import Wire

/// Broadcasts: one message to each customer of an audience, and the customers who unsubscribed.
///
/// Uses: Moderation, Profiles, Programs.
struct BroadcastFeature: Feature {
    /// The pages that this entry has changed, by their project and first key.
    typealias ChangedPages = [ProjectID: [Int64: [UInt8]?]]

    var all: [BroadcastID: Broadcast] = [:]
    /// The size of `all` by project, only for the projects that have any.
    var counts: [ProjectID: Int] = [:]
    /// Pairs of an unsubscribed customer and a broadcast or an `Unsubscriber`, for the projects
    /// that have some.
    var unsubscribed: [ProjectID: PackedPairs] = [:]
    var changedPages: ChangedPages = [:]
    /// For the projects that have ever erased an unsubscribed customer.
    var erased: [ProjectID: ErasedOptOuts] = [:]
    var changedErasedPages: ChangedPages = [:]
    /// Erasure and retention restore a session first, which takes its results out of this.
    var evicted = EvictedResults()
    /// Pairs of a recipient and the bits of their lists, for the broadcasts that have some.
    var recipients: [BroadcastID: PackedPairs] = [:]

    mutating func put(_ broadcast: Broadcast) {
        guard all.updateValue(broadcast, forKey: broadcast.id) == nil else { return }
        counts[broadcast.project, default: 0] += 1
    }

    mutating func remove(_ id: BroadcastID) -> Broadcast {
        let broadcast = all.removeValue(forKey: id)!
        let left = counts[broadcast.project]! - 1
        counts[broadcast.project] = left == 0 ? nil : left
        return broadcast
    }

    static let commands: [any CommandFamily.Type] = [
        BroadcastCommand.self, SubscriptionCommand.self,
    ]
    static let tables: [RowTable: TableDefinition] = [
        .broadcast: .loaded(.major, journal: .redact(JournalBase.broadcast), customerData: false) {
            state, row throws(WireError) in
            let id = BroadcastID(row.major)
            state.features.broadcasts.put(try Broadcast(id: id, value: row.value))
        },
        .broadcastProgress: .owned(.major, journal: .omit, customerData: false) {
            state, row throws(WireError) in
            let progress = try BroadcastProgress(alone: row.value)
            state.features.broadcasts.all[BroadcastID(row.major)]?.progress = progress
        },
        .unsubscribed: .loaded(.majorAndMinor, journal: .omit, customerData: true) {
            state, row throws(WireError) in
            try state.features.broadcasts.unsubscribed[ProjectID(row.major), default: PackedPairs()]
                .load(firstKey: row.minor, bytes: row.value)
        },
        // These two hold what an erasure leaves, so no erasure or export reaches them.
        .erasedOptOuts: .loaded(.majorAndMinor, journal: .omit, customerData: false) {
            state, row throws(WireError) in
            try state.features.broadcasts.erased[ProjectID(row.major), default: ErasedOptOuts()]
                .hashes.load(firstKey: row.minor, bytes: row.value)
        },
        .optOutKeys: .loaded(.major, journal: .omit, customerData: false) {
            state, row throws(WireError) in
            let keys = try [SipHash](alone: row.value)
            state.features.broadcasts.erased[ProjectID(row.major), default: ErasedOptOuts()].keys =
                keys
        },
        .evictedResults: .loaded(.majorAndMinor, journal: .omit, customerData: true) {
            state, row throws(WireError) in try state.features.broadcasts.evicted.load(row)
        },
        .broadcastRecipients: .loaded(.majorAndMinor, journal: .omit, customerData: true) {
            state, row throws(WireError) in
            try state.features.broadcasts.recipients[BroadcastID(row.major), default: PackedPairs()]
                .load(firstKey: row.minor, bytes: row.value)
        },
    ]

    static func hasData(of chat: Chat, in state: RoutingState) -> Bool {
        state.unsubscribedCustomers(of: chat.project).lists(chat.user)
    }
    static func erase(_ chat: Chat, latest: Session?, in state: inout RoutingState) {
        state.eraseUnsubscribed(chat)
        state.unlistRecipient(chat)
    }
    static func erase(_ session: inout Session, in state: inout RoutingState) {}
    static func delete(_ session: Session, in state: inout RoutingState) {
        state.withdrawBroadcasts(to: session.chat, in: session.id)
        if state.latest[session.chat] == session.id { state.unlistRecipient(session.chat) }
    }
    static func sessionsInUse(of project: ProjectID, in state: RoutingState) -> Set<SessionID> {
        []
    }
    static func archive(_ project: ProjectID, in state: inout RoutingState) {
        state.haltBroadcasts(of: project)
    }
    static func delete(_ project: ProjectID, in state: inout RoutingState) {
        state.removeBroadcasts(of: project)
    }
    static func restoreBackup(lost: Int64, in state: inout RoutingState) {
        state.holdUnfinishedBroadcasts()
    }
    static func resetTime(in state: inout RoutingState) {}
    static func reseal(_ secret: Resealing, in state: inout RoutingState) {}
    static func checkInvariants(of state: RoutingState) {
        state.checkBroadcasts()
        state.checkRecipientLists()
    }
}
