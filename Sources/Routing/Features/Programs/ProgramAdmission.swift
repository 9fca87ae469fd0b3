import Wire

/// How many updates of each kind people have sent to a program in the present minute (level 5).
///
/// Sessions count only what joins a history. These counters also cover inline queries, a moving
/// location and people without a session.
struct UpdateRates: Equatable, Sendable {
    fileprivate struct Counter: Equatable, Sendable {
        /// A hash of the person and the kind. It is too short to identify the person.
        var key: UInt32
        var flood = Flood()
    }

    /// The most counters. A new one replaces the lowest.
    static let limit = 128
    /// A prime of 20 bits.
    private static let keys: UInt64 = 1_048_573

    private var counters: [Counter] = []

    /// Counts an update, and returns whether it is within the limit.
    mutating func admit(
        _ kind: Text, from user: TelegramID, writtenAt: LogTime?, now: LogTime, limit: UInt32
    ) -> Bool {
        let key = kind.utf8.reduce(user.rawValue.magnitude % Self.keys) {
            ($0 * 31 + UInt64($1)) % Self.keys
        }
        var counter = Counter(key: UInt32(key))
        if let place = counters.firstIndex(where: { $0.key == counter.key }) {
            counter = counters.remove(at: place)
        }
        counters.removeAll { !$0.flood.isRunning(at: now) }
        if counters.count >= Self.limit,
            let lowest = counters.indices.min(by: {
                counters[$0].flood.count < counters[$1].flood.count
            })
        {
            counters.remove(at: lowest)
        }
        let time = writtenAt.map { counter.flood.countingTime(writtenAt: $0, now: now) } ?? now
        counter.flood.note(at: time, limit: limit, album: "")
        counters.append(counter)
        return counter.flood.count <= limit
    }
}

extension UpdateRates: Coded {
    func encode(into writer: inout ByteWriter) {
        writer.varint(UInt64(counters.count))
        for counter in counters {
            writer.put(counter.key)
            writer.put(counter.flood)
        }
    }

    init(from reader: inout ByteReader) throws(WireError) {
        for _ in 0..<(try reader.count(limit: Self.limit)) {
            counters.append(Counter(key: try reader.take(), flood: try reader.take()))
        }
    }
}

extension Flood {
    /// Whether a time lies in the minute that is being counted.
    fileprivate func isRunning(at time: LogTime) -> Bool {
        guard let since else { return false }
        return since <= time && time < since.adding(milliseconds: Self.windowMilliseconds)
    }
}

extension ProgramUpdate {
    /// Whether money has changed hands. If a checkout's query gets no answer, nobody is charged.
    fileprivate var reportsMoney: Bool {
        role == .payment && kind != "shipping_query" && kind != "pre_checkout_query"
    }

    /// Whether it happened in a group, a channel or a business account's chat, where a program may
    /// need every update to moderate or to keep records. A press is addressed to the bot anywhere.
    fileprivate var isOfOtherChat: Bool {
        (lane < 0 && kind != "callback_query") || Self.businessKinds.contains(kind)
    }

    private static let businessKinds: [Text] = [
        "business_connection", "business_message", "edited_business_message",
        "deleted_business_messages",
    ]
}

extension RoutingState {
    /// Whether the team's blocks and `messagesPerMinute` let an update through to the program. It
    /// is counted against the limit, so ask once, after `inbound` was applied.
    mutating func admit(_ update: ProgramUpdate, of inbound: InboundUpdate) -> Bool {
        guard level.has(.programAdmission), !update.reportsMoney, let user = update.user,
            let slot = roomSlots[inbound.project]
        else { return true }
        guard !rooms[slot].barred.contains(user) else { return false }
        let limit = rooms[slot].project.settings.messagesPerMinute
        // `receiveForBot` has limited the messages.
        guard limit > 0, update.role != .message, update.role != .payment, !update.isOfOtherChat
        else { return true }
        let session = inbound.chat.flatMap { latest[$0] }.flatMap { sessions[$0] }
        let counted: Flood?
        let writtenAt: LogTime?
        switch inbound.content {
        case .message(let message):
            (counted, writtenAt) = (session?.flood, message.extras.context?.writtenAt)
        case .edit(let message):
            (counted, writtenAt) = (session?.asides, message.extras.context?.writtenAt)
        case .callback: (counted, writtenAt) = (session?.asides, nil)
        case .blocked, .unsupported, .staff, .deletion: (counted, writtenAt) = (nil, nil)
        }
        if let counted, counted.count > limit, counted.isRunning(at: now.time) { return false }
        var rates = program(of: inbound.project).rates
        // Edits, reactions and presses in the private chat share a counter, as in a session.
        let isAside =
            update.role == .change || (update.role == .press && update.kind == "callback_query")
        let isAdmitted = rates.admit(
            isAside ? "" : update.kind, from: user, writtenAt: writtenAt, now: now.time,
            limit: limit)
        changeProgram(of: inbound.project) { $0.rates = rates }
        return isAdmitted
    }
}
