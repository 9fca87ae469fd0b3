import Routing

extension StateReader {
    /// The history items that `newestVersion` reads at once, and the most such reads.
    private static let searchedItems = 50
    private static let searchedPages = 100

    /// The content that a message from Telegram had after its last recorded edit. The search goes
    /// back from a session through the customer's earlier ones. Nil if it does not find one.
    /// `isSent` tells that the bot wrote this version for a Business account.
    public func newestVersion(of messageID: Int64, from latest: Session) throws(StorageError)
        -> (content: HistoryItem.Edited, isSent: Bool)?
    {
        var (session, end) = (latest, Int64.max)
        for _ in 0..<Self.searchedPages {
            let page = try history(
                of: session.id, in: 0...end, descending: true, limit: Self.searchedItems)
            for row in page {
                // An item that cannot be read may be the newest version.
                guard let item = try? HistoryItem(value: row.value) else { return nil }
                if let found = item.messageVersion, found.messageID == messageID {
                    return (found, false)
                }
                if session.chatKind == .business, let found = item.sentVersion,
                    found.messageID == messageID
                {
                    return (found, true)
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
    fileprivate var sentVersion: Edited? {
        func version(of reply: Outbound) -> Edited? {
            guard case .sent(let id) = reply.state else { return nil }
            var version = Edited(messageID: id, text: reply.text)
            (version.fileID, version.extras.entities) = (reply.file?.fileID ?? "", reply.entities)
            return version
        }
        if case .outbound(let reply) = what { return version(of: reply) }
        if case .revised(let reply, _, false) = what { return version(of: reply) }
        guard case .bot(let message) = what, message.action != .deleted else { return nil }
        return Edited(
            messageID: message.messageID, text: message.text, kind: message.kind,
            fileID: message.fileID, extras: message.extras)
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
