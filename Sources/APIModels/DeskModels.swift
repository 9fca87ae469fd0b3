import Routing
import Wire

extension API {
    /// What a note or a remark is known by: the log index at which it was written.
    package struct Written: Encodable {
        package var index: String
        package init(index: String) {
            self.index = index
        }
    }

    /// A private note, as its author alone sees it.
    package struct NoteView: Encodable {
        var index: String
        var session: String
        var at: String
        var text: String
        /// The customer's name; absent once the author no longer sees the session.
        var customer: String?

        package init(_ note: PrivateNote, customer: Text?) {
            self.customer = customer?.string
            index = "\(note.index)"
            session = "\(note.session)"
            at = note.at.text
            text = note.text.string
        }
    }

    /// The last edit of a note, or its deletion.
    struct NoteChangeView: Encodable {
        var action: String
        var agent: Named
        var at: String

        init(_ change: NoteChange, by agent: Named) {
            action = change.isDeletion ? "deleted" : "edited"
            (self.agent, at) = (agent, change.at.text)
        }
    }

    /// `POST .../tags`.
    package struct TagsBody: Decodable {
        /// A project's tags, and those of the session that the project no longer has.
        package static let maxTags = DeskBook.Limits.tags + DeskBook.Limits.tagsPerSession
        package var add: [String]?
        package var remove: [String]?
    }

    /// A canned reply, with its placeholders or with what stands for them.
    package struct Canned: Encodable {
        var name: String
        var text: String
        /// Absent if it has none.
        var files: [StoredFileView]?
        /// True for one of the caller's own replies, and otherwise absent.
        package var isPersonal: Bool?

        package init(_ reply: CannedReply, text: Text, file: (StoredFileID) -> StoredFile?) {
            name = reply.name.string
            self.text = text.string
            files =
                reply.files.isEmpty ? nil : reply.files.compactMap(file).map(StoredFileView.init)
        }
    }

    /// A canned reply in a request.
    struct CannedBody: Decodable {
        var name: String
        var text: String
        /// If absent, the reply with this name keeps its files.
        var files: [StoredFileReference]?

        /// The IDs of `files`.
        func fileIDs(canUse: (StoredFileID) -> Bool) throws(Problem) -> [StoredFileID]? {
            guard let files else { return nil }
            try checkCount(files, "cannedReplies.files", most: DeskBook.Limits.files)
            return try files.map { file throws(Problem) in
                guard let id = Int64(file.id).map({ StoredFileID($0) }), canUse(id) else {
                    throw .invalidField(
                        "cannedReplies.files", .reference,
                        "must list stored files of this project. Upload a missing file again.")
                }
                return id
            }
        }
    }

    /// What a project's desk says and files by.
    package struct DeskView: Encodable {
        var tags: [String]
        var cannedReplies: [Canned]
        var welcome: String
        var privacyNotice: String
        var nobodyAvailable: String
        var outOfHours: String
        var translations: TranslationsView
        /// Absent if no message is formatted.
        var formatting: DeskFormatting?
        /// The median of the last 50 sessions that had to wait.
        @Null var expectedWaitSeconds: Int64?
        var etag: String?

        package init(
            _ book: DeskBook, waitMilliseconds: Int64?, etag: String?,
            file: (StoredFileID) -> StoredFile?
        ) {
            tags = book.tags.map(\.string)
            cannedReplies = book.canned.map { Canned($0, text: $0.text, file: file) }
            welcome = book.welcome.string
            privacyNotice = book.privacyNotice.string
            nobodyAvailable = book.nobodyAvailable.string
            outOfHours = book.outOfHours.string
            translations = TranslationsView(book: book)
            formatting = DeskFormatting(book)
            expectedWaitSeconds = waitMilliseconds.map { $0 / 1000 }
            self.etag = etag
        }
    }

    /// The versions of the automatic messages that have some, by language. ETags and exports need
    /// a fixed order, which a dictionary does not have.
    struct TranslationsView: Encodable {
        var book: DeskBook

        private struct Versions: Encodable {
            var versions: [Localized.Version]

            func encode(to encoder: any Encoder) throws {
                var fields = encoder.container(keyedBy: FieldKey.self)
                for version in versions {
                    try fields.encode(
                        version.text.string, forKey: FieldKey(stringValue: version.language.string))
                }
            }
        }

        func encode(to encoder: any Encoder) throws {
            var fields = encoder.container(keyedBy: FieldKey.self)
            for message in AutomaticMessage.allCases where !book[message].versions.isEmpty {
                try fields.encode(
                    Versions(versions: book[message].versions),
                    forKey: FieldKey(stringValue: message.rawValue))
            }
        }
    }

    /// The versions of all automatic messages by language. A message that is absent has none.
    struct Translations: Decodable {
        var welcome: [String: String]?
        var privacyNotice: [String: String]?
        var nobodyAvailable: [String: String]?
        var outOfHours: [String: String]?

        func apply(to book: inout DeskBook) throws(Problem) {
            for message in AutomaticMessage.allCases {
                let texts =
                    switch message {
                    case .welcome: welcome
                    case .privacyNotice: privacyNotice
                    case .nobodyAvailable: nobodyAvailable
                    case .outOfHours: outOfHours
                    }
                let versions = try LocalizedText.versions(
                    texts ?? [:], "translations.\(message.rawValue)", maxBytes: DeskBook.Limits.text
                )
                book[message] = Localized(book[message].standard, versions)
            }
        }
    }

    /// The formatting of all automatic messages. A message that is absent has none.
    struct DeskFormatting: Codable {
        var welcome, privacyNotice, nobodyAvailable, outOfHours: Formatting?

        init?(_ book: DeskBook) {
            guard AutomaticMessage.allCases.contains(where: { book[$0].isFormatted }) else {
                return nil
            }
            welcome = Formatting(book[.welcome])
            privacyNotice = Formatting(book[.privacyNotice])
            nobodyAvailable = Formatting(book[.nobodyAvailable])
            outOfHours = Formatting(book[.outOfHours])
        }

        func of(_ message: AutomaticMessage) -> Formatting? {
            switch message {
            case .welcome: welcome
            case .privacyNotice: privacyNotice
            case .nobodyAvailable: nobodyAvailable
            case .outOfHours: outOfHours
            }
        }
    }

    /// Fields to set; absent ones stay.
    package struct DeskBody: Decodable {
        var tags: [String]?
        var cannedReplies: [CannedBody]?
        var welcome: String?
        var privacyNotice: String?
        var nobodyAvailable: String?
        var outOfHours: String?
        var translations: Translations?
        var formatting: DeskFormatting?
        /// Whether the change may drop a canned reply with its files.
        var confirm: Bool?

        package func apply(to book: inout DeskBook, canUse: (StoredFileID) -> Bool) throws(Problem)
        {
            try checkCount(tags, "tags", most: DeskBook.Limits.tags)
            try checkCount(cannedReplies, "cannedReplies", most: DeskBook.Limits.canned)
            if let tags { book.tags = tags.map { Text($0) } }
            if let cannedReplies {
                let old = book.canned
                book.canned = try checkEach(of: cannedReplies, "cannedReplies") {
                    reply throws(Problem) in
                    let name = try checked(
                        reply.name, "cannedReplies.name", 1...DeskBook.Limits.name)
                    try checkLength(reply.text, "cannedReplies.text", most: DeskBook.Limits.text)
                    try TelegramText.checkVisible(Text(reply.text), field: "cannedReplies.text")
                    let files =
                        try reply.fileIDs(canUse: canUse) ?? old.first { $0.name == name }?.files
                    return CannedReply(name: name, text: Text(reply.text), files: files ?? [])
                }
                let names = book.canned.map(\.name)
                for (place, name) in names.enumerated() where names[..<place].contains(name) {
                    throw .invalid(
                        "Two canned replies have the name \(name).", .unique,
                        field: "cannedReplies[\(place)].name")
                }
                let kept = Set(book.canned.flatMap(\.files))
                let lost = old.filter { !names.contains($0.name) && !kept.isSuperset(of: $0.files) }
                if let reply = lost.first, confirm != true {
                    let others = lost.count > 1 ? " and of \(lost.count - 1) more" : ""
                    throw .deletes("the files of the canned reply \(reply.name)\(others)")
                }
            }
            func message(_ typed: String?, _ field: String) throws(Problem) -> Text? {
                guard let typed else { return nil }
                return try LocalizedText.text(typed, field, maxBytes: DeskBook.Limits.text)
            }
            let formatting = formatting ?? DeskFormatting(book)
            book.welcome = try message(welcome, "welcome") ?? book.welcome
            book.privacyNotice = try message(privacyNotice, "privacyNotice") ?? book.privacyNotice
            book.nobodyAvailable =
                try message(nobodyAvailable, "nobodyAvailable") ?? book.nobodyAvailable
            book.outOfHours = try message(outOfHours, "outOfHours") ?? book.outOfHours
            try translations?.apply(to: &book)
            for each in AutomaticMessage.allCases {
                book[each] = try book[each].with(
                    formatting?.of(each), "formatting.\(each.rawValue)")
            }
        }
    }
}
