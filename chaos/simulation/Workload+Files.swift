import Routing
import Wire

extension Workload {
    /// An agent sends a file, or a node has lost those that it held.
    func file(in session: SessionID, by agent: AgentID) -> Command {
        let holder = UInt64(cluster.chance.number(1...3))
        if cluster.chance.happens(permille: 100) { return .forgetFiles(holder: holder, but: nil) }
        var message = OutgoingMessage(session, by: agent, text: "see")
        message.file = FileOffer(
            kind: .photo, name: "a.jpg", mimeType: "image/jpeg", size: 300, holder: holder,
            incarnation: 1, key: 7)
        if let file = message.file, cluster.chance.happens(permille: 400) {
            message.moreFiles = [file, file]
        }
        return .send(message)
    }

    /// The next step in the life of a stored file: creation, content, use or deletion.
    func storing(in project: ProjectID, _ state: RoutingState) -> Command {
        guard let file = state.storedFiles(of: project).last, cluster.chance.happens(permille: 800)
        else { return .files(.create(in: project, by: nil, name: "a", mimeType: "t/p", size: 2)) }
        guard file.isComplete else {
            return .files(.storeChunk(0, of: file.id, in: project, [1, 2]))
        }
        if cluster.chance.happens(permille: 300) {
            return .files(.delete(file.id, of: project, by: nil))
        }
        var book = state.deskBook(of: project)
        book.canned = [CannedReply(name: "a", text: "", files: [file.id])]
        return .setDeskBook(project, by: nil, book)
    }

    /// Telegram accepts a message, and tells the sender so.
    func result(of message: OutboxMessage) -> DeliveryResult {
        let number = show(message)
        guard message.file != nil else { return .sent(messageID: number) }
        guard message.companions.isEmpty else {
            return .sentAlbum(
                ([message.id] + message.companions).map {
                    Album.SentPart($0, messageID: show(message, part: $0), SentFile(fileID: "F1"))
                })
        }
        return .sentFile(messageID: number, SentFile(fileID: "F1", thumbnailID: "T1"))
    }
}
