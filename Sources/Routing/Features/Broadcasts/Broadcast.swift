import Wire

/// One message to the customers of a segment (level 4) or of a filter (level 5).
public struct Broadcast: Hashable, Sendable {
    /// The bounds of broadcasts. The lengths of texts are those of `Menu.Limits`.
    public enum Limits {
        /// Broadcasts of one project, in any state.
        public static let perProject = 100
        /// The length of a name.
        public static let nameBytes = 1...100
        /// Buttons, besides the one to unsubscribe.
        public static let buttons = 8
        /// Bytes of the content as it is stored.
        public static let bytes = 128 << 10
        /// Customers in one `BroadcastCommand.queue`.
        public static let batch = Int(OutboxMessage.partsPerReply)
        /// Messages of one broadcast in the outbox, beyond which no batch is accepted.
        public static let pending = 512
        /// Recipients in the lists of a project's broadcasts, which then take about 20 MB.
        public static let listedRecipients = 5_000_000
        /// How long a customer's first message counts as an answer.
        public static let answerMilliseconds: Int64 = 72 * 3_600_000
    }

    /// The stages of a broadcast.
    public enum State: UInt8, Hashable, Sendable, CaseIterable {
        /// It can be edited.
        case draft = 0
        /// It waits for its time, or for another broadcast of the project to end.
        case scheduled = 1
        /// The leader queues its messages.
        case sending = 2
        /// It has begun, and sends nothing until it is resumed.
        case paused = 3
        /// A member ended it.
        case cancelled = 4
        /// Every recipient has a result.
        case done = 5

        /// Whether it will never send again.
        public var hasEnded: Bool { self == .cancelled || self == .done }

        /// The API's name of the case.
        public var word: String {
            switch self {
            case .draft: "draft"
            case .scheduled: "scheduled"
            case .sending: "sending"
            case .paused: "paused"
            case .cancelled: "cancelled"
            case .done: "done"
            }
        }
    }

    /// Why the cluster stopped a broadcast.
    public enum Problem: UInt8, Hashable, Sendable, CaseIterable {
        /// Its segment was deleted.
        case segmentMissing = 1
        /// Its filter uses something that the project no longer has.
        case segmentOutdated = 2
        /// The project has no working bot token.
        case botUnavailable = 3
        /// Telegram does not accept its file.
        case fileRejected = 4
        /// The project was archived.
        case projectArchived = 5
        /// Telegram refused several messages in a row, for example because of a button's URL.
        case messageRejected = 6
        /// `restore` or `recover` has lost changes, among which it may have been sent.
        case backupRestored = 7
        /// Its own content has a wallet address that is not approved (level 5).
        case walletBlocked = 8

        /// The API's name of the case.
        public var word: String {
            switch self {
            case .segmentMissing: "segmentMissing"
            case .segmentOutdated: "segmentOutdated"
            case .botUnavailable: "botUnavailable"
            case .fileRejected: "fileRejected"
            case .projectArchived: "projectArchived"
            case .messageRejected: "messageRejected"
            case .backupRestored: "backupRestored"
            case .walletBlocked: "walletBlocked"
            }
        }
    }

    /// What `Problem.backupRestored` means for the person who decides about the broadcast.
    public static let restoreWarning =
        "The cluster was restored from a backup or recovered, and may have forgotten who has "
        + "received this broadcast, who has unsubscribed or was erased, and that it was changed or "
        + "cancelled. Sending it can reach customers twice, or after they have unsubscribed."

    /// The broadcast's ID.
    public let id: BroadcastID
    /// The project whose bot sends it.
    public let project: ProjectID
    /// Nil if an operator created it.
    public let createdBy: AgentID?
    /// When it was created.
    public let createdAt: LogTime
    /// What is sent, to which segment and when.
    public internal(set) var content: BroadcastContent
    /// Its stage.
    public internal(set) var state = State.draft
    /// Why it was or is about to be stopped; nil again once it is started or resumed.
    public internal(set) var problem: Problem?
    /// The audience's filter when the broadcast was started; nil if its segment did not exist.
    public internal(set) var filter: CustomerFilter?
    /// When it began to send.
    public internal(set) var startedAt: LogTime?
    /// When it was cancelled or done.
    public internal(set) var endedAt: LogTime?
    /// The number of recipients that the leader counted at `startedAt`.
    public internal(set) var recipients: Int64?
    /// Stored in a row of its own, because every message changes it.
    public internal(set) var progress = BroadcastProgress()
}

/// How far a broadcast has come.
public struct BroadcastProgress: Hashable, Sendable {
    /// The lowest Telegram ID that no batch has covered. It only rises, so nobody is queued twice.
    public internal(set) var next = TelegramID(1)
    /// The results so far.
    public internal(set) var report = BroadcastReport()
    /// Whether it records who is behind its counts; see `RecipientList`.
    public internal(set) var hasLists = false
    /// The recipients who pressed each button. Empty unless it began at level 5 or later.
    public internal(set) var presses: [Int64] = []
}

/// The counters of a broadcast. Trials are in none of them.
public struct BroadcastReport: Hashable, Sendable {
    /// Messages that Telegram accepted.
    public internal(set) var sent: Int64 = 0
    /// Messages that may have arrived. They are never repeated.
    public internal(set) var uncertain: Int64 = 0
    /// Messages that failed for another reason than `blocked`.
    public internal(set) var failed: Int64 = 0
    /// Those of `failed` that the wallet rule kept from being sent, from level 5.
    public internal(set) var walletBlocked: Int64 = 0
    /// Messages that failed because the customer has blocked the bot or deleted their account.
    public internal(set) var blocked: Int64 = 0
    /// Customers who were left out, or whose queued message was withdrawn.
    public internal(set) var skipped: Int64 = 0
    /// Customers who unsubscribed with its button and have not subscribed again.
    public internal(set) var unsubscribed: Int64 = 0
    /// Customers who answered.
    public internal(set) var answered: Int64 = 0
    /// Ascending by currency, without sums of zero.
    public internal(set) var revenue: [BroadcastRevenue] = []
}

extension Broadcast {
    private static let fields = ExtraFields<Self>([
        .init(1, case: \.state, default: .draft), .init(2, \.problem), .init(3, \.filter),
        .init(4, \.startedAt), .init(5, \.endedAt), .init(6, \.recipients),
    ])

    /// The value of its row in `RowTable.broadcast`.
    func encoded() -> [UInt8] {
        var writer = ByteWriter()
        writer.put(project)
        writer.put(createdBy)
        writer.put(createdAt)
        writer.put(content)
        Self.fields.encode(self, into: &writer)
        return writer.bytes
    }

    init(id: BroadcastID, value: [UInt8]) throws(WireError) {
        var reader = ByteReader(value)
        self.init(
            id: id, project: try reader.take(), createdBy: try reader.take(),
            createdAt: try reader.take(), content: try reader.take())
        try Self.fields.decode(into: &self, from: &reader)
        try reader.expectEnd()
    }
}

extension Broadcast.Problem: Coded {}

extension BroadcastProgress: Coded {
    private static let fields = ExtraFields<Self>([
        .init(1, \.next, default: TelegramID(1)), .init(2, \.report.sent, default: 0),
        .init(3, \.report.uncertain, default: 0), .init(4, \.report.failed, default: 0),
        .init(5, \.report.blocked, default: 0), .init(6, \.report.skipped, default: 0),
        .init(7, \.report.unsubscribed, default: 0), .init(8, \.report.answered, default: 0),
        .init(9, \.report.revenue, default: []), .init(10, \.report.walletBlocked, default: 0),
        .init(11, \.hasLists, default: false), .init(12, \.presses, default: []),
    ])

    package func encode(into writer: inout ByteWriter) { Self.fields.encode(self, into: &writer) }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init()
        try Self.fields.decode(into: &self, from: &reader)
    }
}

extension JournalBase {
    static func broadcast(_: inout Self, _ row: LoadedRow) throws(WireError) -> [UInt8]? {
        var broadcast = try Broadcast(id: BroadcastID(row.major), value: row.value)
        (broadcast.content, broadcast.filter) = (broadcast.content.forJournal, nil)
        return broadcast.encoded()
    }
}
