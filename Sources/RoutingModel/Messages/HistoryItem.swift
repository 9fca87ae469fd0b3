import Wire

/// One thing that happened in a session: the value of a history row.
public struct HistoryItem: Hashable, Sendable {
    /// What can happen.
    ///
    /// The large cases are indirect, because code that reads a history copies each item often.
    public enum What: Hashable, Sendable {
        /// The customer wrote.
        indirect case inbound(Inbound)
        /// An agent wrote.
        indirect case outbound(Outbound)
        /// An agent changed or deleted a message, the item `of`; with the new text.
        indirect case revised(Outbound, of: Int64, isDeletion: Bool)
        /// An agent changed a message, the item `of`, before it went.
        indirect case rewritten(
            by: AgentID, of: Int64, text: Text, entities: [TextEntity],
            original: OriginalText? = nil)
        /// The customer changed a message.
        indirect case edited(Edited)
        /// The bot sent, edited or deleted a message (level 4). It is never an agent's reply.
        indirect case bot(BotMessage)
        /// The customer pressed a button.
        case callback(data: Text)
        /// The router gave the waiting session to an agent; see the decision.
        case assigned
        /// An agent took it.
        case claimed(AgentID, isOverride: Bool)
        /// Handed from one agent, or from the queue, to another.
        case transferred(from: AgentID?, to: AgentID, by: AgentID, remark: Text)
        /// Handed from one agent, or from the queue, to a pool (level 7); see the decision.
        case transferredToPool(from: AgentID?, pool: PoolID, by: AgentID, remark: Text)
        /// Put back into the queue by its agent; see the decision.
        case gaveBack(AgentID)
        /// Its agent left; see the decision.
        case requeued(from: AgentID)
        /// Its agent did not answer or is gone; see the decision.
        case rerouted(from: AgentID, because: Neglect)
        /// Managers are alerted that the customer has waited too long for this agent.
        case alerted(noReplyFrom: AgentID)
        /// An answer met the project's reply target, or the target ran out (level 4).
        case replyTarget(ReplyTargetResult)
        /// A manager took it from its agent, or out of the queue.
        case tookOver(from: AgentID?, by: AgentID)
        /// Its agent left it to a successor.
        case handedOver(from: AgentID, to: AgentID)
        /// The desk barred (true) the customer, or let them in again; barring ends an open session.
        case barred(by: AgentID, Bool)
        /// The customer sent more messages than are taken; those beyond are not kept.
        case flooded
        /// Ended by itself: the customer said nothing more after our last answer.
        case autoCompleted
        /// Ended by an agent.
        case completed(by: AgentID)
        /// Opened again by an agent.
        case reopened(by: AgentID)
        /// The customer blocked (true) or unblocked the bot; blocking ends a waiting session.
        case blocked(Bool)
        /// A message told that the customer can't be reached, other than by `blocked`; if only they
        /// can change that, it ends a waiting session.
        case unreachable(Unreachable)
        /// An agent wrote a private note; its text is in a row of its own, for its author alone.
        case noted(by: AgentID, change: NoteChange? = nil)
        /// An agent wrote a remark for all who see the session.
        indirect case remarked(
            by: AgentID, text: Text, mentions: [AgentID] = [], change: NoteChange? = nil)
        /// An agent snoozed the session, or changed the time of its snooze.
        case snoozed(by: AgentID, until: LogTime)
        /// The snooze ended. A transfer or completion ends a snooze without this item.
        case woke(Snooze.Waker)
        /// An agent set or removed tags.
        case tagged(by: AgentID, added: [Text], removed: [Text])
        /// Rules speak of a text: of the item before, unless it was blocked and not taken; of an
        /// agent's, or of the customer's (nil).
        indirect case moderated(by: AgentID?, Verdict)
        /// The conversation went from the bot to a person; see the decision. If an agent took it,
        /// there is none, and the item of that action follows.
        indirect case handover(Handover)
        /// An agent gave the session to the bot, or (`.automatic`, level 5) the bot took it back.
        case returnedToBot(by: AgentID)
        /// The session was completed while the bot had it: by an agent, or (nil) by itself.
        case botEnded(by: AgentID?)
        /// The customer came to a step of the project's menu.
        indirect case menu(MenuVisit)
        /// The customer was asked for a rating, gave a score or commented (level 4).
        indirect case rating(RatingItem)
        /// The customer answered a broadcast, unsubscribed or subscribed again (level 4).
        indirect case broadcast(BroadcastItem)
        /// An outcome was recorded or corrected (level 4).
        indirect case outcome(OutcomeItem)
        /// A customer's text was translated (level 4).
        indirect case translation(TranslationItem)
        /// Staff wrote or edited a message in Telegram, in a connected chat (level 5).
        indirect case staff(StaffMessage)
        /// Either side of a Business chat deleted the messages with these numbers (level 5).
        case messagesDeleted([Int64])
    }
    /// Why a session was taken from its agent.
    public enum Neglect: UInt8, Hashable, Sendable, CaseIterable {
        /// It got no first reply in time.
        case unanswered = 0
        /// The agent has been gone for too long.
        case gone = 1
        /// The agent did not open it on their phone in time (level 4).
        case unopened = 2
        /// The agent was away, or had no visible console, for too long (level 7).
        case away = 3
        /// The reply target was missed (level 7).
        case overdue = 4
        /// The agent did nothing for too long (level 8).
        case idle = 5
    }
    /// A customer's message in the history.
    public struct Inbound: Hashable, Sendable {
        /// Whether the message opened the session.
        public enum Opening: UInt8, Hashable, Sendable, CaseIterable {
            /// It was open.
            case none = 0
            /// It opened a new one.
            case opened = 1
            /// It opened a completed one again.
            case reopened = 2
            /// It began a conversation with the bot, in a new or a completed session (level 4).
            case bot = 3
        }
        /// Whether the message opened the session.
        public var opening: Opening
        /// Telegram's number of the message in its chat.
        public var messageID: Int64
        /// `text`, `photo`, ...
        public var kind: Text
        /// The text or caption.
        public var text: Text
        /// The attachment.
        public var fileID: Text
        /// The link that led here with this message.
        public var touch: Touch?
        /// A start payload that is no token.
        public var payload: Text
        /// How the text looks, and what is told of the attachment.
        public var extras = MessageExtras()

        package init(
            opening: Opening, messageID: Int64, kind: Text, text: Text, fileID: Text,
            touch: Touch? = nil, payload: Text, extras: MessageExtras = MessageExtras()
        ) {
            (self.opening, self.messageID, self.kind, self.text) = (opening, messageID, kind, text)
            (self.fileID, self.touch, self.payload, self.extras) = (fileID, touch, payload, extras)
        }
    }
    /// A customer's message as it is after a change, in the history.
    public struct Edited: Hashable, Sendable {
        /// Telegram's number of the message in its chat.
        public var messageID: Int64
        /// The text or caption.
        public var text: Text
        /// `text`, `photo`, ...; at the first level always `text`.
        public var kind: Text = "text"
        /// The attachment.
        public var fileID: Text = ""
        /// How the text looks, and what goes along with it.
        public var extras = MessageExtras()

        package init(
            messageID: Int64, text: Text, kind: Text = "text", fileID: Text = "",
            extras: MessageExtras = MessageExtras()
        ) {
            (self.messageID, self.text, self.kind, self.fileID) = (messageID, text, kind, fileID)
            self.extras = extras
        }

        /// The `kind` of a reaction. Like an edit, a reaction refers to a message, joins the latest
        /// session and never opens one.
        public static let reactionKind: Text = "reaction"
    }
    /// An agent's message in the history.
    public struct Outbound: Hashable, Sendable {
        /// Who wrote.
        public var agent: AgentID
        /// The text of this part.
        public var text: Text
        /// Its place in the outbox.
        public var outbox: OutboxID
        /// Where its delivery stands.
        public var state: DeliveryState
        /// How often a call was begun.
        public var attempts: UInt32
        /// How the text looks.
        public var entities: [TextEntity] = []
        /// The log index at which its text was changed last before it went; nil: it never was.
        public var changedAt: Int64?
        /// The file that the text is the caption of.
        public var file: OutboundFile?
        /// The item of the history that it answers; nil: none.
        public var replyTo: Int64?
        /// The first message of its album; nil outside albums.
        public var album: OutboxID?
        /// The controls of an automatic message.
        public var keyboard: Keyboard?
        /// The broadcast that it is a message or a trial of.
        public var broadcast: BroadcastOrigin?
        /// The agent's own words, if `text` is their translation.
        public var original: OriginalText?
        /// The account that sent it, if it is a notice (level 6).
        public var noticeSender: AgentID?
    }
    /// The log index at which it happened.
    public var index: Int64
    /// When.
    public var at: LogTime
    /// What.
    public var what: What
    /// The router's answer that came with it.
    public var decision: Decision?

    package init(index: Int64, at: LogTime, what: What, decision: Decision? = nil) {
        (self.index, self.at, self.what, self.decision) = (index, at, what, decision)
    }
}
