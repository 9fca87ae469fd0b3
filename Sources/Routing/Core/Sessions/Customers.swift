import Wire

// What a desk does about a customer who is a nuisance: bars them, or lets only so many messages of
// each in.
extension RoutingState {
    /// A manager, or the agent who has the session, bars a customer or lets them in again. What a
    /// barred customer writes is kept in their last session; nothing is opened by it.
    ///
    /// It is about the customer, whatever becomes of a session; who saw one says which version, and
    /// is refused when an open one has another owner since.
    mutating func bar(
        _ user: TelegramID, of project: ProjectID, by agent: AgentID, _ isBarred: Bool,
        _ version: UInt64?
    ) -> Outcome {
        guard let slot = roomSlots[project] else { return .refused(.notFound) }
        let chat = Chat(project: project, user: user)
        let session = latest[chat].flatMap { sessions[$0] }
        guard isManager(agent, of: project) || session?.owner == agent else {
            return .refused(.forbidden)
        }
        if let version, let session, session.state != .completed,
            let conflict = conflict(session, version)
        {
            return .refused(conflict)
        }
        guard rooms[slot].barred.contains(user) != isBarred else { return .done(id: 0) }
        if isBarred { rooms[slot].barred.insert(user) } else { rooms[slot].barred.remove(user) }
        draft.applied.write(
            .customer, project.rawValue, user.rawValue, as: isBarred ? [Self.barredMark] : nil)
        if isBarred { didBar(chat) }
        guard var session else { return .done(id: 0) }
        if isBarred, session.state != .completed { closeOpen(&session, in: slot) }
        record(.barred(by: agent, isBarred), in: &session)
        store(session)
        return .done(id: session.id.rawValue)
    }

    /// The value of a barred customer's row.
    private static let barredMark: UInt8 = 1

    /// Takes back a stored customer.
    mutating func loadCustomer(_ slot: Int, _ user: TelegramID, value: [UInt8]) throws(WireError) {
        guard value == [Self.barredMark] else { throw WireError(.badValue("customer"), offset: 0) }
        rooms[slot].barred.insert(user)
    }

    /// Whether a customer of a project is barred.
    public func isBarred(_ user: TelegramID, of project: ProjectID) -> Bool {
        roomSlots[project].map { rooms[$0].barred.contains(user) } ?? false
    }

    /// Whether one message more is too much for a minute. The first such message is recorded, and
    /// the others change nothing. The parts of an album count as one message.
    mutating func isFlooding(
        _ session: inout Session, _ extras: MessageExtras, in slot: Int
    ) -> Bool {
        if extras.isEmpty { return isTooMuch(&session, \.flood, "", nil, in: slot) }
        let flood = Self.counter(\.flood, of: extras)
        return isTooMuch(&session, flood, extras.album, extras.context?.writtenAt, in: slot)
    }

    /// The same for what joins a history and opens no session: changes of messages and pressed
    /// buttons. They are counted apart, so that they take no message's place.
    mutating func isFloodingAside(
        _ session: inout Session, writtenAt: LogTime?, in slot: Int
    ) -> Bool {
        isTooMuch(&session, \.asides, "", writtenAt, in: slot)
    }

    /// The same for an edit or a reaction with these extras.
    mutating func isFloodingAside(
        _ session: inout Session, _ extras: MessageExtras, in slot: Int
    ) -> Bool {
        let asides = Self.counter(\.asides, of: extras)
        return isTooMuch(&session, asides, "", extras.context?.writtenAt, in: slot)
    }

    /// In a group each author has a counter, so that one cannot silence the others.
    private static func counter(_ flood: WritableKeyPath<Session, Flood>, of extras: MessageExtras)
        -> WritableKeyPath<Session, Flood>
    {
        guard extras.chatKind == .group, let key = extras.author?.floodKey else { return flood }
        return flood.appending(path: \Flood.[author: key])
    }

    private mutating func isTooMuch(
        _ session: inout Session, _ flood: WritableKeyPath<Session, Flood>, _ album: Text,
        _ writtenAt: LogTime?, in slot: Int
    ) -> Bool {
        let limit = rooms[slot].project.settings.messagesPerMinute
        guard limit > 0 else { return false }
        let before = session[keyPath: flood]
        let time = writtenAt.map { before.countingTime(writtenAt: $0, now: now.time) } ?? now.time
        session[keyPath: flood].note(at: time, limit: limit, album: album)
        guard session[keyPath: flood].count > limit else { return false }
        if !session[keyPath: flood].isRecorded {
            session[keyPath: flood].isRecorded = true
            record(.flooded, in: &session)
            store(session)
        } else if session[keyPath: flood].album != before.album {
            // The further parts of an album fare as its first.
            store(session)
        }
        return true
    }
}
