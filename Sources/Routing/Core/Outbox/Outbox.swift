import Wire

/// Messages not known to be delivered, in order for each chat.
struct Outbox: Equatable, Sendable {
    /// A chat's first queued message and when it may go; by project, then lane, then that.
    private struct Ready: Hashable, Comparable, Sendable {
        var project: ProjectID
        var lane = OutboxLane.agent
        var time = LogTime(milliseconds: .min)
        var id = OutboxID(.min)
        static func < (a: Ready, b: Ready) -> Bool {
            if a.project != b.project { return a.project < b.project }
            if a.lane != b.lane { return a.lane < b.lane }
            return a.time != b.time ? a.time < b.time : a.id < b.id
        }
        /// The order without regard to lanes.
        static func isEarlier(_ a: Ready, _ b: Ready) -> Bool {
            (a.project, a.time, a.id) < (b.project, b.time, b.id)
        }
    }
    /// A message that failed or may have arrived; by project, then message.
    private struct Stuck: Hashable, Comparable, Sendable {
        var project: ProjectID
        var id: OutboxID
        static func < (a: Stuck, b: Stuck) -> Bool {
            a.project != b.project ? a.project < b.project : a.id < b.id
        }
    }
    /// The messages of one chat.
    private struct Line: Equatable, Sendable {
        /// Ascending, whatever their state.
        var ids: [OutboxID] = []
        /// The one with a call under way.
        var sending: OutboxID?
        /// Its entry in `ready`.
        var ready: Ready?
    }
    /// Messages of one chat beyond which no more is accepted.
    static let chatLimit = 256
    /// The same for the pending messages of a group, over all its topics. They take five minutes.
    static let groupLimit = 100
    /// An interrupted message is kept for at least this long, which exceeds the longest call.
    static let confirmationMilliseconds: Int64 = 300_000

    private var messages = ShardedDictionary<OutboxID, OutboxMessage>(shards: 256)
    private var lines = ShardedDictionary<Chat, Line>(shards: 256)
    private var ready = OrderedSet<Ready>()
    /// Messages with a call under way.
    private(set) var sending = OrderedSet<OutboxID>()
    /// Messages with an `interruptedAt`, which are not in `stuck`.
    private(set) var interrupted = OrderedSet<OutboxID>()
    private var stuck = OrderedSet<Stuck>()
    /// Messages with files that wait or are being sent, by the node that has the bytes.
    private var held: [UInt64: OrderedSet<OutboxID>] = [:]
    /// Messages that are queued or being sent; no set is empty.
    private var pending: [ProjectID: OrderedSet<OutboxID>] = [:]
    /// The same for the messages of broadcasts, which are not in `pending`.
    private var ofBroadcasts: [BroadcastID: OrderedSet<OutboxID>] = [:]
    /// The messages of `pending` that go through a Business account or to a group.
    private var ofConnectedChats: [ConnectedChatID: OrderedSet<OutboxID>] = [:]

    /// A message.
    subscript(id: OutboxID) -> OutboxMessage? { messages[id] }

    /// The messages of a chat, in order.
    func messages(of chat: Chat) -> [OutboxMessage] {
        (lines[chat]?.ids ?? []).map { messages[$0]! }
    }

    /// The queued messages of all chats, ascending.
    var queuedIDs: [OutboxID] {
        (Array(pending.values) + ofBroadcasts.values).flatMap { $0.ascending() }
            .filter { messages[$0]!.state == .queued }.sorted()
    }

    /// Whether every message meets a condition.
    func allSatisfy(_ condition: (OutboxMessage) -> Bool) -> Bool {
        messages.allSatisfy { _, message in condition(message) }
    }

    /// Whether a chat has reached this share of its limit.
    func isFull(_ chat: Chat, percent: Int = 100) -> Bool {
        (lines[chat]?.ids.count ?? 0) >= Self.chatLimit * percent / 100
    }

    /// Whether a message is its chat's next: nothing queued before it, no call under way.
    func isNext(_ id: OutboxID) -> Bool {
        guard let message = messages[id] else { return false }
        return lines[message.address]?.ready?.id == id
    }

    /// The first accepted message of a lane that is due: retries, then the oldest.
    func first(
        of project: ProjectID, in lane: OutboxLane, at time: LogTime,
        where accepts: (OutboxMessage) -> Bool
    ) -> OutboxMessage? {
        func search(from earliest: Int64, through latest: Int64) -> OutboxMessage? {
            var from = Ready(project: project, lane: lane, time: LogTime(milliseconds: earliest))
            while let entry = firstInLane(notBefore: from), entry.time.milliseconds <= latest {
                let message = messages[entry.id]!
                if accepts(message) { return message }
                (from.time, from.id) = (entry.time, OutboxID(entry.id.rawValue + 1))
            }
            return nil
        }
        return search(from: .min + 1, through: time.milliseconds)
            ?? search(from: .min, through: .min)
    }

    private func firstInLane(notBefore from: Ready) -> Ready? {
        guard let entry = ready.firstNotBefore(from) else { return nil }
        return entry.project == from.project && entry.lane == from.lane ? entry : nil
    }

    /// Whether a project has a chat whose next message is queued.
    func hasQueued(_ project: ProjectID) -> Bool {
        ready.firstNotBefore(Ready(project: project))?.project == project
    }

    /// Projects with queued messages.
    var projects: some Sequence<ProjectID> {
        sequence(
            state: ProjectID(.min),
            next: { from -> ProjectID? in
                let found = ready.firstNotBefore(Ready(project: from))?.project
                if let found { from = ProjectID(found.rawValue + 1) }
                return found
            })
    }

    /// The first messages of a project that failed or may have arrived.
    func stuck(of project: ProjectID, limit: Int) -> [OutboxMessage] {
        stuck.ascending(after: Stuck(project: project, id: OutboxID(.min)), limit: limit)
            .prefix { $0.project == project }.map { messages[$0.id]! }
    }

    /// How many of a project's messages are queued or being sent, and the oldest; nil if none.
    func backlog(of project: ProjectID) -> (count: Int, oldest: OutboxMessage)? {
        pending[project].map { ($0.count, messages[$0.first!]!) }
    }

    /// How many of a project's messages are queued or being sent.
    func count(of project: ProjectID) -> Int { pending[project]?.count ?? 0 }

    /// A project's messages that are queued or being sent, oldest first.
    func pendingIDs(of project: ProjectID) -> [OutboxID] { pending[project]?.ascending() ?? [] }

    /// How many messages of a connected chat are queued or being sent.
    func count(of chat: ConnectedChatID) -> Int { ofConnectedChats[chat]?.count ?? 0 }

    /// How many messages a broadcast has here.
    func count(of broadcast: BroadcastID) -> Int { ofBroadcasts[broadcast]?.count ?? 0 }

    /// The messages of a broadcast, in order.
    func messages(of broadcast: BroadcastID) -> [OutboxMessage] {
        (ofBroadcasts[broadcast]?.ascending() ?? []).map { messages[$0]! }
    }

    /// The messages with files of a node that wait or are being sent, in order.
    func held(by holder: UInt64) -> [OutboxID] { held[holder]?.ascending() ?? [] }

    /// When a project's first message may go that may not yet.
    func next(of project: ProjectID, after time: LogTime) -> LogTime? {
        let later = time.adding(milliseconds: 1)
        return OutboxLane.allCases.compactMap { lane in
            firstInLane(notBefore: Ready(project: project, lane: lane, time: later))?.time
        }.min()
    }

    /// The messages that wait for a retry after `time`.
    func delayed(beyond time: LogTime) -> [OutboxMessage] {
        ready.ascending().filter { $0.time > time }.sorted(by: Ready.isEarlier)
            .map { messages[$0.id]! }
    }

    /// Adds a message, or replaces it in another state.
    mutating func put(_ message: OutboxMessage) {
        var line = lines[message.address] ?? Line()
        if messages.updateValue(message, forKey: message.id) == nil {
            let place = line.ids.firstIndex { $0 > message.id } ?? line.ids.count
            line.ids.insert(message.id, at: place)
        }
        if case .sending = message.state {
            line.sending = message.id
            sending.insert(message.id)
        } else if line.sending == message.id {
            line.sending = nil
            sending.remove(message.id)
        }
        let mark = Stuck(project: message.project, id: message.id)
        if message.interruptedAt != nil {
            interrupted.insert(message.id)
        } else if message.state.isStuck {
            stuck.insert(mark)
        } else {
            stuck.remove(mark)
        }
        setPending(message, !message.state.isStuck)
        if let file = message.file { hold(message.id, file.holder, message.isHeld) }
        refresh(&line, message.address)
    }

    /// Removes a message that was delivered or given up.
    mutating func remove(_ id: OutboxID) {
        guard let message = messages.removeValue(forKey: id) else { return }
        var line = lines[message.address]!
        line.ids.removeAll { $0 == id }
        if line.sending == id {
            line.sending = nil
            sending.remove(id)
        }
        stuck.remove(Stuck(project: message.project, id: id))
        if message.interruptedAt != nil { interrupted.remove(id) }
        setPending(message, false)
        if let file = message.file { hold(id, file.holder, false) }
        refresh(&line, message.address)
    }

    private mutating func setPending(_ message: OutboxMessage, _ isPending: Bool) {
        if let chat = message.connectedChat {
            var ids = ofConnectedChats.removeValue(forKey: chat) ?? OrderedSet()
            if isPending { ids.insert(message.id) } else { ids.remove(message.id) }
            if !ids.isEmpty { ofConnectedChats[chat] = ids }
        }
        if let broadcast = message.broadcast {
            var ids = ofBroadcasts.removeValue(forKey: broadcast) ?? OrderedSet()
            if isPending { ids.insert(message.id) } else { ids.remove(message.id) }
            if !ids.isEmpty { ofBroadcasts[broadcast] = ids }
        } else if isPending {
            pending[message.project, default: OrderedSet()].insert(message.id)
        } else {
            pending[message.project]?.remove(message.id)
            if pending[message.project]?.isEmpty == true { pending[message.project] = nil }
        }
    }

    private mutating func hold(_ id: OutboxID, _ holder: UInt64, _ isHeld: Bool) {
        if isHeld {
            held[holder, default: OrderedSet()].insert(id)
        } else {
            held[holder]?.remove(id)
            if held[holder]?.isEmpty == true { held[holder] = nil }
        }
    }

    /// A chat's first queued message. Trials and then broadcasts come after all others.
    private func next(in line: Line) -> OutboxID? {
        var (trial, broadcast): (OutboxID?, OutboxID?)
        for id in line.ids {
            let message = messages[id]!
            guard message.state == .queued, !message.isPaused else { continue }
            guard let origin = message.origin else { return id }
            if origin.isTrial { trial = trial ?? id } else { broadcast = broadcast ?? id }
        }
        return trial ?? broadcast
    }

    private mutating func refresh(_ line: inout Line, _ chat: Chat) {
        var head: Ready?
        if line.sending == nil, let id = next(in: line) {
            let hasAgent = line.ids.contains {
                let message = messages[$0]!
                return message.agent != .automatic && message.state == .queued
            }
            let lane: OutboxLane =
                hasAgent ? .agent : messages[id]!.broadcast == nil ? .automatic : .broadcast
            head = Ready(
                project: chat.project, lane: lane,
                time: messages[id]!.notBefore ?? LogTime(milliseconds: .min), id: id)
        }
        if head != line.ready {
            if let old = line.ready { ready.remove(old) }
            if let head { ready.insert(head) }
            line.ready = head
        }
        lines[chat] = line.ids.isEmpty ? nil : line
    }
}

extension OutboxMessage {
    /// The chat it goes to.
    public var address: Chat { Chat(project: project, user: chat) }
}

extension DeliveryState {
    /// Whether only a person can help.
    var isStuck: Bool {
        switch self {
        case .failed, .uncertain: true
        case .queued, .sending, .sent, .withdrawn: false
        }
    }
}
