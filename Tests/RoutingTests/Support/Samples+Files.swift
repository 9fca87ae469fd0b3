import Wire

@testable import Routing
@testable import RoutingModel

extension Samples {
    static func offer(
        _ kind: FileOffer.Kind = .photo, name: Text = "a.jpg", type: Text = "image/jpeg",
        size: Int64 = 300, holder: UInt64 = 2, incarnation: UInt64 = 0xfeed, key: UInt64 = 7
    ) -> FileOffer {
        FileOffer(
            kind: kind, name: name, mimeType: type, size: size, holder: holder,
            incarnation: incarnation, key: key)
    }

    static var sends: [Command] {
        let plain = OutgoingMessage(SessionID(40), by: AgentID(2), text: "hi")
        var (quoting, file) = (plain, plain)
        (quoting.entities, quoting.verdict) = ([TextEntity(.bold, 0, 2)], verdict)
        (quoting.quote, quoting.topic) = (SentMessage(ordinal: 3, messageID: 12, at: time), 0)
        file.file = offer()
        return [.send(plain), .send(quoting), .send(file)]
    }

    static var albumsAndStoredFiles: [Command] {
        var album = OutgoingMessage(SessionID(40), by: AgentID(2), text: "")
        var video = offer(.video, name: "v", type: "v/4")
        (video.playback.seconds, video.playback.width, video.playback.height) = (3, 4, 5)
        (album.file, album.moreFiles) = (offer(name: "p", type: "i/j"), [video])
        let (project, file) = (ProjectID(8), StoredFileID(9))
        var book = DeskBook()
        book.canned = [CannedReply(name: "a", text: "", files: [file])]
        let part = Album.SentPart(OutboxID(16), messageID: 12, SentFile(fileID: "F"))
        return [
            .send(album), .finishSending(OutboxID(16), epoch: 9, .sentAlbum([part])),
            .files(.create(in: project, by: AgentID(2), name: "a", mimeType: "t/p", size: 2)),
            .files(.storeChunk(0, of: file, in: project, [1, 2])),
            .files(.delete(file, of: project, by: nil)), .setDeskBook(project, by: nil, book),
        ]
    }

    static var files: [Command] {
        let sent = SentMessage(ordinal: 3, messageID: 12, at: time)
        let (session, ana) = (SessionID(40), AgentID(2))
        return [
            .replyWithFile(
                session, by: ana, caption: "hi", [TextEntity(.bold, 0, 2)], nil, offer()),
            .replyWithFile(
                session, by: ana, caption: "", [], verdict,
                offer(.document, name: "b.pdf", type: "application/pdf")),
            .forgetFiles(holder: 2, but: 0xfeed), .forgetFiles(holder: 2, but: nil),
            .finishSending(
                OutboxID(160), epoch: 9,
                .sentFile(messageID: 12, SentFile(fileID: "F1", thumbnailID: "T1"))),
            .revise(session, by: ana, sent, .caption("new", []), nil),
        ]
    }
}
