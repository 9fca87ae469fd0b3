import Wire

/// One conversation of one Telegram user with one project.
public struct Session: Hashable, Sendable {
    /// Where it stands.
    public enum State: UInt8, Hashable, Sendable, CaseIterable {
        /// It waits for an agent.
        case unassigned = 0
        /// An agent has it.
        case assigned = 1
        /// It is over, until the customer or an agent opens it again.
        case completed = 2
        /// The project's bot has it (level 4).
        case bot = 3
    }
    /// Who spoke last.
    public enum Side: UInt8, Hashable, Sendable, CaseIterable {
        /// The customer.
        case customer = 0
        /// An agent.
        case agent = 1
        /// The project's bot (level 4).
        case bot = 2
    }
    /// The last message, for lists.
    public struct Preview: Hashable, Sendable {
        /// Its beginning, cut between code points at `previewBytes`, or from level 3 on just after.
        public var text: Text
        /// `text`, `photo`, ...
        public var kind: Text
        /// When.
        public var at: LogTime
        /// Who wrote it.
        public var from: Side
        /// Whether the customer forwarded it.
        public var isForwarded = false
        /// `Author.id` of a message in a connected chat; 0 if it names no author (level 5).
        public var authorID: Int64 = 0
        /// The length of the author's name, with which `text` then begins. A text of its own would
        /// slow down every copy of every session.
        package var authorBytes: UInt8 = 0
        /// Telegram's number of an answer in a connected chat; 0 if it is not known.
        package var messageID: Int64 = 0
        /// How much of a message is shown.
        public static let previewBytes = 160
    }
    /// An agent who is not to be given this session for a while.
    public struct Exclusion: Hashable, Sendable {
        /// Who.
        public var agent: AgentID
        /// Until when.
        public var until: LogTime

        package init(agent: AgentID, until: LogTime) { (self.agent, self.until) = (agent, until) }
        /// How long one lasts unless another agent has had the session.
        public static let milliseconds: Int64 = 900_000
    }

    /// The log index that opened it.
    public let id: SessionID
    /// Whose bot.
    public let project: ProjectID
    /// With whom; in a private chat also the chat.
    public package(set) var user: TelegramID
    /// The kind of chat (level 5). It outlasts an erasure, which replaces `user`.
    public package(set) var chatKind = ChatKind.bot
    /// The customer's name, as last seen.
    public package(set) var name: Text
    /// Username without `@`; may be empty.
    public package(set) var username: Text
    /// BCP 47; may be empty.
    public package(set) var language: Text
    /// Where it stands.
    public package(set) var state: State = .unassigned
    /// Whose it is; nil unless `assigned`.
    public package(set) var owner: AgentID?
    /// Whose it was last.
    public package(set) var lastOwner: AgentID?
    /// Counts changes of owner and state; every writer of these carries the one it saw.
    public package(set) var version: UInt64 = 1
    /// When it opened.
    public let openedAt: LogTime
    /// When it was assigned last.
    public package(set) var assignedAt: LogTime?
    /// When it was completed last; nil while open.
    public package(set) var completedAt: LogTime?
    /// Since when the customer waits for an answer; kept after the answer as the place in the
    /// queue, should the session be given back.
    public package(set) var place: LogTime
    /// Whether an agent wrote after the customer's last message.
    public package(set) var isAnswered = false
    /// Customer messages since an agent last wrote.
    public package(set) var unread: UInt32 = 0
    /// The last message.
    public package(set) var last: Preview?
    /// How many history items there are: the next one's ordinal.
    public package(set) var historyCount: Int64 = 0
    /// Ordinal of the history item with the newest decision.
    public package(set) var decisionOrdinal: Int64?
    /// Agents not to be given it now.
    public package(set) var exclusions: [Exclusion] = []
    /// Links that led here, oldest first; the first and last are the attribution.
    public package(set) var touches: [Touch] = []
    /// The first and last links of the customer's sessions before; nil: none led there.
    public package(set) var earlier: EarlierTouches?
    /// Why Telegram delivers nothing to the customer; nil: it does, as far as is known.
    public package(set) var unreachable: Unreachable?
    /// Whether it began to wait behind others and nobody has told the customer yet that they wait.
    package var isUntold = false
    /// The pool that it is for, by its link; nil: the whole project.
    public package(set) var pool: PoolID?
    /// Whom it would rather have, by its link.
    public package(set) var prefer = MemberRule()
    /// The language that it has had since it opened, where that is not what `language` says now: a
    /// link or a parameter named it, or the customer's own changed since.
    public package(set) var fixedLanguage: Text = ""

    /// When its time for a first reply is over, on its owner's `ReplyWatch`; nil: none runs.
    public package(set) var replyDue: Int64?
    /// How often it went to somebody else since it was last answered or placed by a person.
    public package(set) var moves: UInt32 = 0
    /// Whether managers were alerted that its customer has waited too long for an agent.
    public package(set) var isAlerted = false
    /// The customer's session before this one; nil: there was none, or the cluster did not note it
    /// yet when this one opened.
    public package(set) var previous: SessionID?
    /// Since when it is in the queue, where that is not its place.
    package var queuedAt: LogTime?
    /// Whether it waits for a drain that goes on, or for its project to open, and then goes to its
    /// last owner if a candidate.
    package var isReturning = false
    /// Whether its time for a first reply ended because its customer blocked the bot.
    package var isReplyPaused = false
    /// How many messages came of late; counted where the project has a limit.
    package var flood = Flood()
    /// How many changes of messages and pressed buttons came of late; likewise.
    package var asides = Flood()
    /// The item that tells where a place is now that its sender moved; nil: none is there.
    package var moving: MovingPlace?
    /// Whether a person chose its owner.
    public package(set) var isByHand = false
    /// Telegram's number of the update that brought the customer's last message; 0: not noted.
    package var lastUpdate: Int64 = 0
    /// Since when it rests anew, where its time had come and something kept it open.
    package var restsFrom: LogTime?
    /// The current snooze (level 4).
    public package(set) var snooze: Snooze?
    /// When it woke, unless its owner woke it. A reply, a snooze or completion clears this.
    public package(set) var wokeAt: LogTime?
    /// The topic of the private chat in which the customer wrote last; 0 outside topics.
    public package(set) var topic: Int64 = 0
    /// Identifies the message in `last`: Telegram's number for a customer's, the history ordinal
    /// for an agent's. This and the following fields exist from level 4 on.
    package var lastKey: Int64?
    /// The answer to the latest wait; nil once the customer writes again.
    package var answer: StandingAnswer?
    /// The start of the latest wait, if the session kept an earlier `place` in the queue.
    package var laterWaitStart: LogTime?
    /// The reply target of the latest wait.
    package var targetTimer: TargetTimer?
    /// When the customer last edited a message; nil once that is answered.
    public package(set) var editedAt: LogTime?
    /// The business clock's reading when the customer last got the out-of-hours message. The clock
    /// stands while the project is closed, so its reading identifies the closed period.
    package var toldClosedAt: Int64?
    /// The agent of the conversation that this one continues, who is preferred at a handover.
    package var earlierOwner: AgentID?
    /// Telegram's number of the customer's last message that was meant for a person; 0 if none was.
    /// The bot gets no edit of this or an earlier message. For -1, see `withholdAllEdits`.
    package var withheldThrough: Int64 = 0
    /// The log index at which one of its notes was last edited or deleted; 0 if none was.
    package var noteChangedIndex: Int64 = 0
    /// The checksums of the program's refused calls since the handover or the last purchase.
    @UsuallyEmpty package var refusedCalls: [UInt32] = []
    /// The messages that the program has deleted (level 5).
    package var deletedMessages = DeletedMessages()
    /// The program's messages whose items an edit can replace (level 5).
    package var recentBotMessages = RecentBotMessages()
    /// Whether the program or the customer asked for the present handover, and the customer has not
    /// written since (level 5).
    package var isSilentSinceHandover = false
    /// Whether that handover kept a message from the program. The journal does not know this.
    package var hasMessageUnseenByProgram = false
    /// Whether it began with the bot and has never been handed to a person.
    public package(set) var isBotOnly = false
    /// Its way through the project's menu.
    package var menuProgress: MenuProgress?
    /// Whether Telegram still shows the contact button of a menu that has ended (level 5).
    package var hasStaleContactButton = false
    /// Whether an import made the customer known or named them, and Telegram has not described them
    /// since (level 5).
    package var isImported = false
    /// When the customer was last active according to an imported list (level 6).
    public package(set) var importedActiveAt: LogTime?
    /// The encoded `profile`, which most messages only copy; empty if there is none.
    @UsuallyEmpty package var packedProfile: [UInt8] = []
    /// The encoded `outcomes`, likewise.
    @UsuallyEmpty var packedOutcomes: [UInt8] = []
    /// The encoded `agentTrail`, likewise (level 6).
    @UsuallyEmpty var packedAgents: [UInt8] = []
    /// The encoded `unsharedMessages`, likewise (level 6).
    @UsuallyEmpty package var packedUnshared: [UInt8] = []
    /// The number of the customer tag that `pool` and `prefer` come from.
    public package(set) var routingTag: UInt32?
    /// The storage of `rating`.
    var ratingBox = SessionRating.Box.none
    /// The storage of `broadcastMark`.
    package var broadcastBox = BroadcastMark.Box.none
    /// The agent who last served the customer before this session, if the project prefers them.
    package var previousAgent: AgentID?
    /// The time of the customer's latest click that was reported as having reached a person.
    package var reportedClickAt: LogTime?
    /// The length of the history just after its latest translation; 0 if it has none.
    public package(set) var translatedThrough: Int64 = 0
    /// The language of translated replies; nil until one is detected or chosen (level 5).
    public package(set) var replyLanguage: ReplyLanguage?
    /// The language that the customer chose with a button, which their later sessions inherit;
    /// empty if they chose none (level 5).
    public package(set) var chosenLanguage: Text = ""
    /// The replies that did not arrive and await a decision; nil if there is none (level 5).
    public package(set) var undelivered: UndeliveredReplies?
    /// The log index of the customer's last message or edit; 0 if there was none since level 5.
    public package(set) var writtenIndex: Int64 = 0
    /// When the session or its history last changed; nil if that was before level 6.
    package var changedAt: LogTime?
    /// The draft that a program offers to the agent (level 6).
    public package(set) var suggestion: Suggestion?
    /// Whether its agent unassigned it, and nobody has taken it by hand or answered as its next
    /// agent. No timer completes it meanwhile (level 6).
    package var awaitsColleague = false
    /// How long the customer has waited for their agent (level 7).
    package var timer = ReassignmentTimer()
    /// Whether the customer has written after an answer since they opened or reopened it (level 8).
    package var wasAnswered = false
    /// The storage of `lead` (level 7).
    var leadBox = Lead.Box.none

    package init(
        id: SessionID, project: ProjectID, user: TelegramID, name: Text, username: Text,
        language: Text, state: State = .unassigned, owner: AgentID? = nil,
        lastOwner: AgentID? = nil, version: UInt64 = 1, openedAt: LogTime, place: LogTime,
        unread: UInt32 = 0, pool: PoolID? = nil, isAlerted: Bool = false,
        previous: SessionID? = nil, wokeAt: LogTime? = nil, editedAt: LogTime? = nil,
        undelivered: UndeliveredReplies? = nil, chatKind: ChatKind = .bot
    ) {
        (self.id, self.project, self.user, self.name) = (id, project, user, name)
        (self.username, self.language, self.state, self.owner) = (username, language, state, owner)
        (self.lastOwner, self.version, self.openedAt) = (lastOwner, version, openedAt)
        (self.place, self.unread, self.pool, self.isAlerted) = (place, unread, pool, isAlerted)
        (self.previous, self.wokeAt, self.editedAt) = (previous, wokeAt, editedAt)
        (self.undelivered, self.chatKind) = (undelivered, chatKind)
    }

    /// The language to be spoken with the customer, in lower case; fixed when it opened.
    public var spokenLanguage: Text {
        fixedLanguage.isEmpty ? language.lowercased : fixedLanguage
    }

    /// The customer's own language is about to change: the session's stays.
    package mutating func fixLanguage() {
        if fixedLanguage.isEmpty { fixedLanguage = language.lowercased }
    }

    /// The customer has chosen a language, in lower case, for this session and the later ones.
    package mutating func choose(language: Text) {
        (chosenLanguage, fixedLanguage) = (language, language)
    }

    /// A person has taken care of it: what was counted begins anew.
    package mutating func forgetNeglect(byHand: Bool) {
        moves = 0
        isAlerted = false
        isByHand = byHand
    }

    /// A person has written an answer. One that leaves the session in the queue does not take it.
    package mutating func notePersonsAnswer() {
        suggestion = nil
        if state == .assigned { (awaitsColleague, timer.isReminder) = (false, false) }
    }

    /// It is completed, or returns to the bot.
    package mutating func leaveAgents() {
        let isReplyOwed = timer.awaitsFirstReply && !isAnswered
        let wait = (timer.waitStart, timer.isLongWait)
        (suggestion, awaitsColleague, timer) = (nil, false, ReassignmentTimer())
        timer.awaitsFirstReply = isReplyOwed
        if !isAnswered { (timer.waitStart, timer.isLongWait) = wait }
        guard hasLead else { return }
        if poolTransferTime != nil { pool = nil }
        (lead.transferPool, lead.transferredAt) = (nil, nil)
    }

    /// It is open to the whole project from now on.
    package mutating func leavePool() { (pool, routingTag) = (nil, nil) }

    /// It waits no more: what was noted of its wait is forgotten.
    package mutating func leaveQueue() {
        queuedAt = nil
        isReturning = false
        timer.needsPresentAgent = false
        if hasLead { (lead.backlog, lead.dedicatedAgent, lead.formerAgent) = (0, nil, nil) }
    }

    /// How far apart the numbers of updates of one day are at most. Telegram keeps none for longer,
    /// and begins anew at random after a quiet week.
    private static let updatesOfADay: Int64 = 1 << 24

    /// Whether an update is older than the customer's last message or press. Telegram delivers
    /// messages and blocks each in a line of their own, and what it had to repeat comes late.
    package func isOutdated(_ update: Int64) -> Bool {
        lastUpdate != 0 && (1..<Self.updatesOfADay).contains(lastUpdate &- update)
    }

    /// Whether the customer has blocked the bot.
    public var isBlocked: Bool { unreachable == .blockedBot }
    /// Whether nothing reaches the customer until they do something about it.
    public var isOutOfReach: Bool { unreachable?.isFinal ?? false }
    /// Since when it waits in the queue; nil unless it does.
    public var waitingSince: LogTime? { state == .unassigned ? place : nil }
    /// Its order in the queue.
    public var queuePlace: QueuePlace {
        QueuePlace(since: place.adding(milliseconds: -1000 * Int64(headStartSeconds)), session: id)
    }
}

/// A place that a customer sent and that has moved since: the history has but the newest.
package struct MovingPlace: Hashable, Sendable {
    /// Telegram's number of the message that is changed again and again.
    package var messageID: Int64
    /// The item that is written anew with each change.
    package var ordinal: Int64

    package init(messageID: Int64, ordinal: Int64) {
        (self.messageID, self.ordinal) = (messageID, ordinal)
    }
}

extension MovingPlace: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(messageID)
        writer.put(ordinal)
    }
    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(messageID: try reader.take(), ordinal: try reader.take())
    }
}

/// The order in which waiting sessions are looked at.
public struct QueuePlace: Hashable, Comparable, Sendable {
    /// When the oldest unanswered message came, less any head start.
    public var since: LogTime
    /// The session.
    public var session: SessionID
    /// A place of these parts.
    public init(since: LogTime, session: SessionID) {
        self.since = since
        self.session = session
    }
    /// By time, then session.
    @inlinable public static func < (a: QueuePlace, b: QueuePlace) -> Bool {
        if a.since != b.since { return a.since < b.since }
        return a.session < b.session
    }
}

extension Session.Preview {
    /// The beginning of a message.
    package init(of text: Text, kind: Text, at: LogTime, from: Session.Side, level: FeatureLevel) {
        // One more code point lets a reader tell whether the last character is whole.
        self.text = text.prefix(
            bytes: Self.previewBytes + (level.has(.wholeCharacterPreviews) ? 4 : 0))
        self.kind = kind
        self.at = at
        self.from = from
    }

    /// The beginning of a customer's message. Lists do not show a text that moderation withholds.
    package init(
        of message: borrowing InboundMessage, _ verdict: Verdict?, at: LogTime, level: FeatureLevel
    ) {
        let isWithheld = verdict?.action == .confirm
        self.init(
            of: isWithheld ? "" : message.text, kind: isWithheld ? "withheld" : message.kind,
            at: at, from: .customer, level: level)
        guard !message.extras.isEmpty, let context = message.extras.context else { return }
        isForwarded = context.forwardedFrom != nil
        if let author = context.author { name(author) }
    }

    /// The longest name of an author that is kept, in bytes.
    private static let maxAuthorBytes = 64

    /// Adds the author to a preview that has none.
    package mutating func name(_ author: Author) {
        let name = author.name.characterPrefix(bytes: Self.maxAuthorBytes)
        (authorID, authorBytes) = (author.id, UInt8(name.utf8.count))
        text = Text(name.utf8 + text.utf8)
    }

    /// The author's name; empty if it names none.
    public var authorName: Text { Text(Array(text.utf8.prefix(Int(authorBytes)))) }

    /// `text` without the author's name.
    public var words: Text {
        authorBytes == 0 ? text : Text(Array(text.utf8.dropFirst(Int(authorBytes))))
    }

    /// Removes the text and its author.
    package mutating func forgetAuthor() { (text, authorID, authorBytes) = ("", 0, 0) }
}

extension Session {
    /// A new session that begins with a customer's message.
    package static func opened(by message: borrowing InboundMessage, in chat: Chat, at now: Moment)
        -> Session
    {
        Session(openedBy: message, in: chat, at: now)
    }

    /// It replaces no field that holds a reference, because Swift would then copy the session.
    private init(openedBy message: borrowing InboundMessage, in chat: Chat, at now: Moment) {
        (id, project, user) = (SessionID(now.index), chat.project, chat.user)
        (name, username, language) = (message.name, message.username, message.language)
        (openedAt, place, chatKind) = (now.time, now.time, message.extras.chatKind)
    }
}
