import Routing

/// A message's content as a history has it.
public enum MessageVersion: Sendable {
    /// As Telegram reported it.
    case received(HistoryItem.Edited)
    /// As it was sent for a Business account, without a signature. A bot program is no agent.
    case sent(HistoryItem.Edited, by: AgentID?)
}

extension StateReader {
    /// The history items that `newestVersion` reads at once, and the most such reads.
    private static let searchedItems = 50
    private static let searchedPages = 100

    /// The content that a message from Telegram had after its last recorded edit. The search goes
    /// back from a session through the customer's earlier ones. Nil if it does not find one.
    public func newestVersion(of messageID: Int64, from latest: Session) throws(StorageError)
        -> MessageVersion?
    {
        var (session, end) = (latest, Int64.max)
        for _ in 0..<Self.searchedPages {
            let page = try history(
                of: session.id, in: 0...end, descending: true, limit: Self.searchedItems)
            for row in page {
                // An item that cannot be read may be the newest version.
                guard let item = try? HistoryItem(value: row.value) else { return nil }
                if let found = item.messageVersion, found.messageID == messageID {
                    return .received(found)
                }
                if session.chatKind == .business, let found = item.sentVersion(of: messageID) {
                    return found
                }
            }
            if let first = page.last?.minor, first > 0 {
                end = first - 1
            } else if let id = session.previous, let earlier = try storedSession(id) {
                (session, end) = (earlier, .max)
            } else {
                break
            }
        }
        return nil
    }
}

extension HistoryItem {
    /// The text, formatting and file of a delivered reply or its edit.
    fileprivate func sentVersion(of id: Int64) -> MessageVersion? {
        func version(of reply: Outbound) -> MessageVersion? {
            guard reply.state == .sent(messageID: id) else { return nil }
            var version = Edited(messageID: id, text: reply.text)
            (version.fileID, version.extras.entities) = (reply.file?.fileID ?? "", reply.entities)
            return .sent(version, by: reply.agent)
        }
        if case .outbound(let reply) = what { return version(of: reply) }
        if case .revised(let reply, _, false) = what { return version(of: reply) }
        guard case .bot(let message) = what, message.action != .deleted, message.messageID == id
        else { return nil }
        let content = Edited(
            messageID: id, text: message.text, fileID: message.fileID, extras: message.extras)
        return .sent(content, by: nil)
    }

    /// The content of a message or an edit.
    fileprivate var messageVersion: Edited? {
        if case .edited(let edit) = content { return edit.kind == Edited.reactionKind ? nil : edit }
        guard case .inbound(let message) = content else { return nil }
        return Edited(
            messageID: message.messageID, text: message.text, kind: message.kind,
            fileID: message.fileID, extras: message.extras)
    }
}
