import Wire

/// A message to a customer on its way.
public struct OutboxMessage: Hashable, Sendable {
    /// The log index that queued it times `partsPerReply`, plus the part's number.
    public let id: OutboxID
    /// In which session.
    public let session: SessionID
    /// Its item in the session's history, or `noOrdinal`.
    public let ordinal: Int64
    /// Whose bot.
    public let project: ProjectID
    /// To whom.
    public package(set) var chat: TelegramID
    /// Who wrote it.
    public let agent: AgentID
    /// When.
    public let at: LogTime
    /// At most 4,096 code points, 1,024 of a caption; empty where something is deleted.
    public package(set) var text: Text
    /// How the text is to look.
    public package(set) var entities: [TextEntity] = []
    /// What is to be done at Telegram.
    public package(set) var act = Act.send
    /// The log index at which its text was changed last before it went; nil: it never was.
    public package(set) var changedAt: Int64?
    /// The message of the chat that it answers; nil: none.
    public package(set) var replyTo: SentMessage?
    /// The topic of the private chat that it goes to; 0 outside topics.
    public package(set) var topic: Int64 = 0
    /// Where it stands.
    public package(set) var state: DeliveryState = .queued
    /// How often a call was begun.
    public package(set) var attempts: UInt32 = 0
    /// Not to be tried before this moment.
    public package(set) var notBefore: LogTime?
    /// What Telegram calls its file once it was sent; then the outbox has it no more.
    package var sentFile: SentFile?
    /// The first message of its album; nil outside albums.
    public package(set) var album: OutboxID?
    /// The other messages of its album that its latest call carries. They stay `queued` meanwhile.
    public package(set) var companions: [OutboxID] = []
    /// The controls of a prompt.
    public package(set) var keyboard: Keyboard?
    /// The picture of a prompt, with `text` as its caption. The leader sends it.
    public package(set) var picture: StoredFileID?
    /// The feature that waits for the result of the delivery.
    package var feature: ButtonPress.Feature?
    /// The broadcast that it is a message or a trial of.
    public package(set) var origin: BroadcastOrigin?
    /// Whether `picture` is sent as a document.
    public package(set) var isDocument = false
    /// Whether it is kept back because its broadcast is paused.
    package var isPaused = false
    /// The agent's own words, if `text` is their translation. Only the history shows them.
    package var original: OriginalText?
    /// The Business account or group that it goes through; nil in a private chat.
    public package(set) var connectedChat: ConnectedChatID?
    /// Whether `notBefore` comes from Telegram's rate limit for `connectedChat`.
    package var isPostponed = false
    /// The account that sent it, if it is a notice. `agent` is then `.automatic` (level 6).
    public package(set) var noticeSender: AgentID?
    /// When its delivery broke off, if nobody can resend it and it is kept only for a former
    /// leader's confirmation or for a handover (level 6).
    public package(set) var interruptedAt: LogTime?

    package init(
        id: OutboxID, session: SessionID, ordinal: Int64, project: ProjectID, chat: TelegramID,
        agent: AgentID, at: LogTime, text: Text
    ) {
        (self.id, self.session, self.ordinal, self.project) = (id, session, ordinal, project)
        (self.chat, self.agent, self.at, self.text) = (chat, agent, at, text)
    }

    /// What is done at Telegram.
    public enum Act: Hashable, Sendable {
        /// It is sent.
        case send
        /// A file is sent with it as its caption.
        case sendFile(FileOffer)
        /// Its text takes the place of an older message's.
        case edit(SentMessage)
        /// It takes the place of an older message's caption.
        case editCaption(SentMessage)
        /// An older message is deleted.
        case delete(SentMessage)

        /// The older message.
        public var target: SentMessage? {
            switch self {
            case .send, .sendFile: nil
            case .edit(let target), .editCaption(let target), .delete(let target): target
            }
        }
    }

    /// The file that it sends.
    public var file: FileOffer? {
        if case .sendFile(let file) = act { return file }
        return nil
    }

    /// Whether it is one of the project's own texts, such as a welcome or a step of a menu.
    public var isProjectText: Bool { agent == .automatic && origin == nil && noticeSender == nil }

    /// Whether it has a file that its holder still needs.
    public var isHeld: Bool {
        switch state {
        case .queued, .sending: file != nil
        case .sent, .failed, .uncertain, .withdrawn: false
        }
    }

    /// Whether its session has an item for it. Only then is that session certain to be in memory.
    public var isInHistory: Bool { ordinal != Self.noOrdinal }

    /// The ordinal of a broadcast's message that was queued while its session was evicted.
    package static let noOrdinal: Int64 = -1
    /// How many messages one reply may be split into.
    public static let partsPerReply: Int64 = 16
    /// What Telegram takes in one message, in code points.
    public static let codePointLimit = 4096
}

/// Where a message to a customer stands.
public enum DeliveryState: Hashable, Sendable {
    /// It waits to be sent.
    case queued
    /// A call was begun, in this epoch.
    case sending(epoch: UInt64)
    /// Telegram's number of the message.
    case sent(messageID: Int64)
    /// It can't be delivered; why.
    case failed(reason: Text)
    /// It may have been delivered; a person decides whether to repeat it.
    case uncertain(reason: Text)
    /// Its author took it back before it went.
    case withdrawn
}

/// What became of a call to the Bot API.
public enum DeliveryResult: Hashable, Sendable {
    /// Telegram's number of the message.
    case sent(messageID: Int64)
    /// The same of a message with a file, and what Telegram calls that.
    case sentFile(messageID: Int64, SentFile)
    /// The same for each message of an album.
    case sentAlbum([Album.SentPart])
    /// Not sent, and repeating would not help; the reason for people, and what it says of the
    /// customer, if anything.
    case failed(reason: Text, unreachable: Unreachable?)
    /// Not sent; may be tried again after this moment.
    case retry(notBefore: LogTime, reason: Text)
    /// The answer was lost; it may have been sent.
    case uncertain(reason: Text)
}

extension DeliveryResult {
    package var level: FeatureLevel {
        switch self {
        case .sent, .retry, .uncertain: .first
        case .failed(_, let unreachable):
            unreachable == nil || unreachable == .blockedBot ? .first : .second
        case .sentFile: .second
        case .sentAlbum: .fourth
        }
    }
}

extension AgentID {
    /// Stands where an agent would: the project says it by itself.
    public static let automatic = AgentID(0)
}

extension OutboxMessage {
    /// Its item in the session's history, as it stands now.
    public var historyItem: HistoryItem {
        HistoryItem(
            index: id.rawValue / OutboxMessage.partsPerReply, at: at, what: historyWhat,
            decision: nil)
    }
    /// The history's form of `picture`; nil if the text had to be sent without it.
    private var sentPicture: OutboundFile? {
        if case .sent = state, sentFile == nil { return nil }
        return OutboundFile(
            kind: isDocument ? .document : .photo, fileID: sentFile?.fileID ?? "",
            attachment: Attachment(thumbnailID: sentFile?.thumbnailID ?? ""))
    }
    /// The message as its session's history shows it.
    package var historyWhat: HistoryItem.What {
        var outbound = HistoryItem.Outbound(
            agent: agent, text: text, outbox: id, state: state, attempts: attempts)
        outbound.entities = entities
        outbound.changedAt = changedAt
        outbound.file = file.map { OutboundFile($0, sentFile) }
        outbound.replyTo = replyTo?.ordinal
        outbound.album = album
        outbound.keyboard = keyboard
        outbound.broadcast = origin
        outbound.original = original
        outbound.noticeSender = noticeSender
        if picture != nil { outbound.file = sentPicture }
        guard let target = act.target else { return .outbound(outbound) }
        return .revised(
            outbound, of: target.ordinal, isDeletion: act == .delete(target))
    }
}
