import Wire

/// The erasure of what is kept of a project's customer.
public struct ErasureID: Identifier {
    /// The log index that began it.
    public let rawValue: Int64
    /// The erasure with this number.
    @inlinable public init(_ rawValue: Int64) { self.rawValue = rawValue }
}

extension ErasureID: Coded {}

/// How far the erasure of a customer is, in the replicated rows. What is erased is in older entries
/// of the log until each node has cut them; see `RoutingState.erasedThrough`.
public struct Erasure: Hashable, Sendable {
    /// The log index that began it.
    public let id: ErasureID
    /// Whose customer it was.
    public let project: ProjectID
    /// Who asked for it.
    public let by: AgentID
    /// When.
    public let askedAt: LogTime
    /// Who it is, while the erasure is under way; nobody knows any more afterwards.
    public internal(set) var user: TelegramID?
    /// Sessions that say nothing of the customer any more.
    public internal(set) var sessions: UInt32 = 0
    /// When the last row was done; nil while it is under way.
    public internal(set) var finishedAt: LogTime?
    /// The log index of that; 0 while it is under way.
    public internal(set) var finishedIndex: Int64 = 0
    /// The person's erasure, if this one covers one of their Business chats (level 5).
    public internal(set) var parent: ErasureID?
    /// The lowest and the highest log index of the items that it redacted in other customers'
    /// histories; 0 without such items (level 5).
    var firstRedacted: Int64 = 0
    var lastRedacted: Int64 = 0
    /// The person's names and usernames from the rows that it has erased. They are kept until it
    /// finishes, so that any leader can find them in other customers' histories (level 6).
    var names: [Text] = []
    var usernames: [Text] = []

    /// The log indexes between which the search index must be rewritten; nil if there are none.
    public var redactedIndexes: ClosedRange<Int64>? {
        firstRedacted > 0 && firstRedacted <= lastRedacted ? firstRedacted...lastRedacted : nil
    }

    /// Stands for the customer from here on: no number of Telegram's, and made of none.
    public var pseudonym: TelegramID { TelegramID(-id.rawValue) }

    /// Bounds.
    public enum Limits {
        /// Erasures under way at one time.
        public static let underWay = 100
        /// Finished ones that are remembered; older ones stay in the audit log alone.
        public static let finished = 1000
        /// Nodes that told how far they are, those that left included.
        public static let nodes = 256
    }
}

extension Erasure {
    private static let extras = ExtraFields<Erasure>([
        .init(1, \.parent), .init(2, \.firstRedacted, default: 0),
        .init(3, \.lastRedacted, default: 0), .init(4, \.names, default: []),
        .init(5, \.usernames, default: []),
    ])

    func encoded() -> [UInt8] {
        var writer = ByteWriter(capacity: 48)
        writer.put(project)
        writer.put(by)
        writer.put(askedAt)
        writer.put(user)
        writer.put(sessions)
        writer.put(finishedAt)
        writer.put(finishedIndex)
        if !Self.extras.areDefault(in: self) { Self.extras.encode(self, into: &writer) }
        return writer.bytes
    }

    /// Decodes a stored row.
    package init(id: ErasureID, value: [UInt8]) throws(WireError) {
        var reader = ByteReader(value)
        self.init(
            id: id, project: try reader.take(), by: try reader.take(), askedAt: try reader.take(),
            user: try reader.take())
        sessions = try reader.take()
        finishedAt = try reader.take()
        finishedIndex = try reader.take()
        if !reader.isAtEnd { try Self.extras.decode(into: &self, from: &reader) }
        try reader.expectEnd()
    }
}

/// What the state keeps of erasures.
struct Erasures: Equatable, Sendable {
    /// From the oldest on.
    var list: [Erasure] = []
    /// The log index of the entry that finished one last; 0: none was.
    var finished: Int64 = 0
    /// Up to which log index each node says that nothing erased is in its files any more.
    var told: [UInt64: Int64] = [:]
    var sessions = ErasedSessions()

    /// The place of one.
    func place(of id: ErasureID) -> Int? { list.lastIndex { $0.id == id } }

    /// The first that is under way. Those of a person's Business chats precede the person's own.
    var underWay: Erasure? {
        guard let first = list.first(where: { $0.finishedAt == nil }) else { return nil }
        return partUnderWay(of: first.id) ?? first
    }

    func partUnderWay(of id: ErasureID) -> Erasure? {
        list.first { $0.parent == id && $0.finishedAt == nil }
    }

    /// The key of the only row that says which entry finished an erasure last.
    static let markKey: Int64 = 1
}

// What is erased goes in steps, since histories and clicks are on disk alone: the leader's node
// reads them and puts what may stay of them into the log; here it is seen to that it says nothing.
extension RoutingState {
    /// All erasures that are remembered, from the oldest on.
    public var erasureList: [Erasure] { erasures.list }
    /// The finished erasures, in the order in which they finished: a person's after its parts.
    public var finishedErasures: [Erasure] {
        erasures.list.filter { $0.finishedAt != nil }.sorted { $0.finishedIndex < $1.finishedIndex }
    }
    /// An erasure.
    public func erasure(_ id: ErasureID) -> Erasure? {
        erasures.place(of: id).map { erasures.list[$0] }
    }
    /// The first erasure that is under way.
    public var erasureUnderWay: Erasure? { erasures.underWay }
    /// The log index of the entry that finished an erasure last; 0: none was.
    public var lastErasure: Int64 { erasures.finished }
    /// Whether a session's customer was erased or is being erased: nothing new is said in it.
    public func isForgotten(_ session: Session) -> Bool {
        session.isErased
            || erasures.list.contains {
                $0.user == session.user && $0.project == session.project
                    && session.id.rawValue < $0.id.rawValue
            }
    }
    /// Whether a session's customer was erased; nil if there is no such session.
    public func isErased(_ id: SessionID) -> Bool? {
        sessions[id]?.isErased ?? sessions.evicted.stub(of: id)?.isErased
    }
    /// Up to which log index a node has told that what was erased before is in none of its files.
    public func erasedThrough(at node: UInt64) -> Int64 { erasures.told[node] ?? 0 }

    /// A manager has a customer erased: an open session is completed, nothing more is sent, and
    /// whatever the customer writes from here on comes from somebody new.
    mutating func eraseCustomer(
        _ user: TelegramID, of project: ProjectID, by agent: AgentID
    ) -> Outcome {
        guard let slot = roomSlots[project] else { return .refused(.notFound) }
        guard draft.isReissued || isManager(agent, of: project) else { return .refused(.forbidden) }
        let chat = Chat(project: project, user: user)
        guard user.rawValue > 0,
            latest[chat].flatMap({ sessions[$0] }) != nil || hasParkedUpdates(of: chat)
                || hasChatData(of: chat) || hasSharedHistories(naming: chat)
                || Features.all.contains(where: { $0.hasData(of: chat, in: self) })
        else {
            return .refused(.notFound)
        }
        let underWay = erasures.list.count { $0.finishedAt == nil && $0.parent == nil }
        guard draft.isReissued || underWay < Erasure.Limits.underWay else {
            return .refused(.invalid("too many erasures are under way"))
        }
        let erasure = Erasure(
            id: ErasureID(now.index), project: project, by: agent, askedAt: now.time, user: user)
        begin(erasure, of: chat, in: slot)
        return .done(id: now.index)
    }

    /// Removes what is in memory. The customer's sessions must not be evicted.
    mutating func begin(_ erasure: Erasure, of chat: Chat, in slot: Int) {
        let (project, agent) = (erasure.project, erasure.by)
        let last = latest[chat].flatMap { sessions[$0] }
        defer {
            if level.has(.connectedChatErasure) { eraseChatData(of: chat, in: slot, for: erasure) }
        }
        announceErasure(of: chat, latest: last, .early)
        eraseFromParkedUpdates(chat, last)
        announceErasure(of: chat, latest: last, .late)
        guard var session = last else {
            erasures.list.append(erasure)
            return writeErasure(erasures.list.count - 1)
        }
        unmarkForErasure(latest: &session)
        if session.state != .completed {
            complete(&session, by: agent, in: slot)
            didCompleteForErasure(chat)
        }
        for message in outgoing.messages(of: chat) {
            willDiscard(message)
            outgoing.remove(message.id)
            draft.messages.note(message.id)
        }
        setBlock(false, of: chat.user, in: slot)
        listSessionsToErase(before: session)
        _ = latest.removeValue(forKey: chat)
        latest[Chat(project: project, user: erasure.pseudonym)] = session.id
        erasures.list.append(erasure)
        let place = erasures.list.count - 1
        forgetHead(&session, place)
        store(session)
    }

    /// A session says no more whose it was, and is filed under no tags.
    private mutating func forgetHead(_ session: inout Session, _ place: Int) {
        if !session.isErased { erasures.list[place].sessions += 1 }
        keepName(session.name, username: session.username, for: erasures.list[place])
        erasures.sessions.remove(session.id, of: session.chat)
        announceErasure(of: &session, .early)
        session.forget(erasures.list[place].pseudonym)
        erasures.sessions.insert(session.id, of: session.chat)
        removeMentions(in: session.id)
        announceErasure(of: &session, .late)
        if records.tags[session.id] != nil {
            records.tags[session.id] = nil
            draft.applied.write(.tags, session.id.rawValue, as: nil)
        }
        writeErasure(place)
    }

    /// What may stay of some of a session's history, in place of what is there.
    mutating func eraseSession(
        _ id: ErasureID, _ session: SessionID, from: Int64, _ items: [HistoryItem]
    ) -> Outcome {
        guard let place = erasures.place(of: id), let user = erasures.list[place].user,
            var session = sessions[session], session.project == erasures.list[place].project,
            session.user == user || session.user == erasures.list[place].pseudonym,
            session.id.rawValue < id.rawValue, session.state == .completed
        else { return .refused(.notFound) }
        guard from >= 0, from <= session.historyCount - Int64(items.count),
            items.allSatisfy({ $0 == $0.withoutWords })
        else { return .refused(.invalid("items")) }
        for (number, item) in items.enumerated() {
            if case .noted(let author, _) = item.what {
                draft.applied.write(.note, author.rawValue, item.index, as: nil)
            }
            forgetClick(of: item)
            write(item, session.id, ordinal: from + Int64(number))
        }
        forgetHead(&session, place)
        store(session)
        return .done(id: session.id.rawValue)
    }

    /// A link that came when the session kept enough of them started nothing by which its click is
    /// found (see `attach`): the click goes as a whole.
    private mutating func forgetClick(of item: HistoryItem) {
        guard case .inbound(let message) = item.what, let touch = message.touch,
            touch.via == .own, session(startedBy: touch.key) == nil
        else { return }
        draft.applied.write(
            .click, Int64(bitPattern: touch.key.epoch), Int64(bitPattern: touch.key.sequence),
            as: nil)
        // A click that is still in a node's spool is counted now, and is a duplicate when it comes.
        let horizon = now.time.adding(milliseconds: -SeenClicks.lifetimeMilliseconds)
        guard level.has(.lateClickErasure), touch.isPending, touch.clickedAt >= horizon,
            !hasSeen(touch.key)
        else { return }
        _ = noteSeen(touch.key)
        guard let slot = linkSlots[touch.link] else { return }
        linkList[slot].humanClicks += 1
        draft.links.note(slot)
    }

    /// No row says anything of the customer any more.
    mutating func finishErasure(_ id: ErasureID) -> Outcome {
        guard let place = erasures.place(of: id) else { return .refused(.notFound) }
        guard erasures.list[place].finishedAt == nil else { return .done(id: id.rawValue) }
        let erasure = erasures.list[place]
        if level.has(.erasureCompletionCheck), hasSessionsLeft(erasure) {
            return .refused(.wrongState)
        }
        guard businessChats(leftBy: erasure).isEmpty, erasures.partUnderWay(of: id) == nil else {
            return .refused(.wrongState)
        }
        erasures.list[place].user = nil
        erasures.list[place].names = []
        erasures.list[place].usernames = []
        unlistSessionsLeft(by: erasure)
        erasures.list[place].finishedAt = now.time
        erasures.list[place].finishedIndex = now.index
        erasures.finished = now.index
        draft.applied.write(.erasureMark, Erasures.markKey, as: now.index.encodedAlone())
        writeErasure(place)
        let done =
            level.has(.connectedChatErasure)
            ? finishedErasures : erasures.list.filter { $0.finishedAt != nil }
        if done.count > Erasure.Limits.finished, let oldest = done.first {
            erasures.list.removeAll { $0.id == oldest.id }
            draft.applied.write(.erasure, oldest.id.rawValue, as: nil)
        }
        return .done(id: id.rawValue)
    }

    mutating func writeErasure(_ place: Int) {
        let erasure = erasures.list[place]
        draft.applied.write(.erasure, erasure.id.rawValue, as: erasure.encoded())
    }

    /// A node has nothing any more, in any of its files, of what was erased up to an index.
    mutating func tellErased(_ node: UInt64, _ index: Int64) -> Outcome {
        let known = erasures.told[node]
        guard known != nil || erasures.told.count < Erasure.Limits.nodes, index >= 0 else {
            return .refused(.invalid("index"))
        }
        guard index > known ?? 0 else { return .done(id: known ?? 0) }
        erasures.told[node] = index
        draft.applied.write(.erasureTold, Int64(bitPattern: node), as: index.encodedAlone())
        return .done(id: index)
    }

    /// After loading: sessions of a customer who is being erased are nobody's latest.
    mutating func forgetLatestOfErased() {
        for erasure in erasures.list {
            guard let user = erasure.user else { continue }
            let chat = Chat(project: erasure.project, user: user)
            if let id = latest[chat], id.rawValue < erasure.id.rawValue {
                _ = latest.removeValue(forKey: chat)
            }
        }
    }
}
