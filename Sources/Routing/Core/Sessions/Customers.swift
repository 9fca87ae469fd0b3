import Wire

// The flood limit: how many messages of each customer a project accepts per minute.
extension RoutingState {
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
        _ session: inout Session, _ extras: MessageExtras, album: Text = "", in slot: Int
    ) -> Bool {
        let asides = Self.counter(\.asides, of: extras)
        return isTooMuch(&session, asides, album, extras.context?.writtenAt, in: slot)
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
