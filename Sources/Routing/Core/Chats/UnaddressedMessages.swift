import Wire

// A group with `ChatOptions.mentionsOnly` opens a session only for a message that addresses the
// team (level 6). While a session is open, every message of a client belongs to its request.
extension RoutingState {
    /// How long a completed session collects other messages, unless it can be reopened for longer.
    /// Retention counts from its completion, so later messages begin another one.
    private static let collectingMilliseconds: Int64 = 86_400_000

    /// Stores a message in a completed session. Nil if the message opens or joins an open one.
    mutating func keepAside(_ message: InboundMessage, of update: InboundUpdate, in slot: Int)
        -> Outcome?
    {
        guard message.extras.addressing == .aside, let chat = update.chat, !isWithPerson(chat)
        else { return nil }
        var known = latest[chat].flatMap { sessions[$0] }
        if let id = known?.id,
            isFloodingAside(&known!, message.extras, album: message.extras.album, in: slot)
        {
            return .done(id: id.rawValue)
        }
        let span = max(Self.collectingMilliseconds, rooms[slot].project.settings.reopenMilliseconds)
        let collecting = known.flatMap {
            now.time < $0.completedAt!.adding(milliseconds: span) ? $0 : nil
        }
        var session = collecting ?? holder(for: message, chat, after: known, in: slot)
        if session.precedesFirstRequest, session.last?.from != .agent {
            session.last = Session.Preview(of: message, update.verdict, at: now.time, level: level)
            session.lastKey = message.messageID
        }
        let arrival = Arrival(
            message: message, verdict: update.verdict, update: update.updateID,
            skipsFloodLimit: false, reading: nil)
        willRecord(arrival, in: &session, slot)
        let item = HistoryItem.Inbound(
            opening: .none, messageID: message.messageID, kind: message.kind, text: message.text,
            fileID: message.fileID, payload: "", extras: message.extras)
        record(.inbound(item), in: &session)
        record(verdict: update.verdict, in: &session)
        store(session)
        return .done(id: session.id.rawValue)
    }
}
