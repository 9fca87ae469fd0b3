import Wire

/// Files that Telegram shows as one group. Each file is a message of its own in the outbox and in
/// the history, so it can be quoted, edited and deleted alone. The call for the first queued one
/// carries the other queued ones, and all of them get its result.
public enum Album {
    /// The number of files in an album.
    public static let sizes = 2...10

    /// One message of an album that Telegram has accepted.
    public struct SentPart: Hashable, Sendable {
        /// The message in the outbox.
        public var id: OutboxID
        /// Its ID at Telegram.
        public var messageID: Int64
        /// Its file at Telegram.
        public var file: SentFile

        /// A part with these values.
        public init(_ id: OutboxID, messageID: Int64, _ file: SentFile) {
            self.id = id
            self.messageID = messageID
            self.file = file
        }
    }

    /// Whether Telegram groups these: photos and videos, or only documents.
    public static func canGroup(_ kinds: [FileOffer.Kind]) -> Bool {
        sizes.contains(kinds.count)
            && (kinds.allSatisfy { $0 == .photo || $0 == .video }
                || kinds.allSatisfy { $0 == .document })
    }

    /// Why the files cannot be sent as an album; nil if they can.
    package static func objection(to first: FileOffer?, _ others: [FileOffer]) -> Text? {
        guard let first, canGroup([first.kind] + others.map(\.kind)),
            others.allSatisfy({ $0.holder == first.holder && $0.incarnation == first.incarnation })
        else { return "album" }
        return others.compactMap { $0.objection(to: "") }.first
    }
}

extension Album.SentPart: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(id)
        writer.put(messageID)
        writer.put(file)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(try reader.take(), messageID: try reader.take(), try reader.take())
    }
}
