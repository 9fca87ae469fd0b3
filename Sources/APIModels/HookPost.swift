import Crypto
import Routing
import Wire

/// What is posted to a hook.
package struct HookPost: Encodable {
    /// The one that something is about, with its name now.
    struct Data: Encodable {
        struct Session: Encodable {
            var id: String
            /// The version that the event made.
            var version: Int64
            /// The customer's key in the API, which in a private chat is their Telegram ID.
            @Null var customer: String?
            var kind: String?
            var telegramId: String?
            var chat: API.CustomerChat?
            /// Only for a webhook that includes content, like `username`.
            var name: String?
            var username: String?
            var withBot: Bool?
        }
        struct Message: Encodable {
            var ordinal: String
            var from: String
            var kind: String
            var text: String?
            var fileName: String?
            var delivery: String?
            var failure: String?
            var failureCode: String?
            var author: API.Author?
            /// Only for a notice: the ID that its sender got.
            var outbox: String?
        }
        struct Customer: Encodable {
            var id: String
        }
        struct Tags: Encodable {
            var added: [String]
            var removed: [String]
            var current: [String]
        }
        struct Link: Encodable {
            var id: String
            var code: String
            var name: String
        }
        struct Click: Encodable {
            var id: String
            var at: String
        }
        var session: Session?
        var customer: Customer?
        /// Who has the session, or had it last.
        var agent: API.Named?
        var link: Link?
        var click: Click?
        var cause: String?
        var message: Message?
        var tags: Tags?
        var rating: API.RatingDetails?
        var outcome: API.OutcomeView?
        var changedFields: [String]?
        /// Both are absent unless the dedicated agent has changed.
        var dedicatedAgent: API.Named??
        var previousDedicatedAgent: API.Named??
        /// The current values; only for a webhook that includes content.
        var fields: API.FieldValues?
    }

    var id: String
    var event: String
    /// Log time.
    var at: String
    var project: API.Named
    var data: Data
    /// The failed attempts; only in a listing of the queue.
    var failures: Int?

    /// A delivery to a hook in words. Names are those of now, all else is the event's own.
    /// A listing of the queue omits message text and customers' names, which keeps its pages small.
    package init(
        _ delivery: HookDelivery, to hook: Hook, in state: RoutingState, isListing: Bool = false
    ) {
        var settings = hook.settings
        if isListing {
            settings.includesContent = false
            // Below level 8, only the oldest delivery has been attempted.
            let isAttempted =
                state.level.has(.parallelEvents)
                || state.delivery(to: hook.id, after: 0)?.sequence == delivery.sequence
            failures = isAttempted ? Int(state.backoff(of: delivery, to: hook.id).failures) : 0
        }
        id = hook.name(of: delivery)
        event = delivery.what.kind.word
        at = delivery.at.text
        let name = state.project(hook.project)?.settings.name.string
        project = API.Named(id: "\(hook.project)", name: name ?? "")
        data = Data()
        switch delivery.what {
        case .assigned(let id, let agent, let version):
            data.session = HookPost.session(id, version, settings, in: state)
            data.agent = state.named(agent)
        case .completed(let id, let agent, let version), .overdue(let id, let agent, let version):
            data.session = HookPost.session(id, version, settings, in: state)
            data.agent = agent.map(state.named)
        case .clicked(let id, let key, let clickedAt):
            data.link = HookPost.link(id, in: state)
            data.click = Data.Click(id: "\(key.epoch)-\(key.sequence)", at: clickedAt.text)
        case .ping: break
        case .customer(let event):
            (data.customer, data.cause) = (.init(id: "\(event.customer)"), event.cause?.word)
        case .conversation(let event):
            let content = state.content(of: delivery, to: hook.id)?.permitted(by: settings)
            data.session = HookPost.session(event.session, event.version, settings, in: state)
            data.session?.withBot = event.isWithBot
            data.agent = event.agent.map(state.named)
            data.link = event.link.map { HookPost.link($0, in: state) }
            data.cause = event.queueCause?.word ?? event.handoverCause?.word
            data.message = Data.Message(event, content)
            data.rating = event.rating.map { API.RatingDetails($0, comment: content?.text ?? "") }
            data.outcome = event.outcome.map {
                API.OutcomeView($0, in: event.session, of: hook.project, state)
            }
            data.outcome?.transactionId = content?.transactionID.unlessEmpty
            data.outcome?.refundId = content?.refundID.unlessEmpty
            if event.kind == .tagged { data.tags = content.map(Data.Tags.init) }
            if let new = event.dedicatedAgent {
                data.dedicatedAgent = .some(new.id.map(state.named))
                data.previousDedicatedAgent = .some(event.previousDedicatedAgent.map(state.named))
            }
            if event.kind == .customerUpdated, let content {
                data.tags = Data.Tags(content)
                data.changedFields = content.changedFields.map(\.string)
                if settings.includesContent, let user = state.session(event.session)?.user {
                    let profile = state.profile(of: Chat(project: hook.project, user: user))
                    data.fields = API.FieldValues(profile, state.customerSchema(of: hook.project))
                }
            }
        }
    }

    private static func session(
        _ id: SessionID, _ version: UInt64, _ settings: HookSettings, in state: RoutingState
    ) -> Data.Session {
        let session = state.session(id)
        var view = Data.Session(
            id: "\(id)", version: Int64(clamping: version), customer: session.map { "\($0.user)" })
        view.kind = session?.chatKind.word
        guard let session, !state.isForgotten(session) else { return view }
        let origin = state.origin(of: session)
        view.telegramId = origin.telegramId
        view.chat = settings.includesContent ? origin.chat : origin.chat?.withoutNames
        if settings.includesContent {
            (view.name, view.username) = (session.name.unlessEmpty, session.username.unlessEmpty)
        }
        return view
    }

    private static func link(_ id: LinkID, in state: RoutingState) -> Data.Link {
        let link = state.link(id)?.settings
        return Data.Link(id: "\(id)", code: link?.code.string ?? "", name: link?.name.string ?? "")
    }

    /// What `Roundhouse-Signature` says of a body that is sent at a moment, in seconds since 1970:
    /// HMAC-SHA-256 of moment, a dot and the body, under the secret as the manager was shown it.
    package static func signature(of body: [UInt8], secret: Text, at seconds: Int64) -> String {
        let code = HMACSHA256.mac(key: secret.utf8, Array("\(seconds).".utf8) + body)
        return "t=\(seconds),v1=\(Hex.string(code))"
    }
}

extension HookPost.Data.Message {
    /// Nil if the event is not about a message.
    fileprivate init?(_ event: ConversationEvent, _ content: HookContent?) {
        guard let message = event.message else { return nil }
        self.init(ordinal: "\(message.ordinal)", from: message.from.word, kind: message.kind.string)
        outbox = event.notice.map { "\($0)" }
        text = content?.text.unlessEmpty
        fileName = content?.fileName.unlessEmpty
        author = content?.author.map(API.Author.init)
        if author?.name == "" { author?.name = nil }
        guard event.kind == .messageFailed else { return }
        let reason = content?.failure ?? ""
        let state: DeliveryState =
            event.isUncertain ? .uncertain(reason: reason) : .failed(reason: reason)
        delivery = state.words.state
        guard !reason.isEmpty else { return }
        failure = state.words.failure
        if !event.isUncertain { failureCode = DeliveryWords(reason: reason).code }
    }
}

extension HookPost.Data.Tags {
    fileprivate init(_ content: HookContent) {
        let (before, after) = (content.tagsBefore, content.tags)
        self.init(
            added: after.filter { !before.contains($0) }.map(\.string),
            removed: before.filter { !after.contains($0) }.map(\.string),
            current: after.map(\.string))
    }
}

extension ConversationEvent.Speaker {
    /// The same word as in a history item's `from`.
    fileprivate var word: String {
        switch self {
        case .customer: "customer"
        case .agent: "agent"
        case .system: "system"
        case .bot: "bot"
        case .staff: "staff"
        }
    }
}

extension CustomerEvent.Cause {
    fileprivate var word: String {
        switch self {
        case .customer: "customer"
        case .staff: "staff"
        case .import: "import"
        }
    }
}

extension Hook {
    /// What a delivery is called outside, for good.
    package func name(of delivery: HookDelivery) -> String { "\(id)-\(delivery.sequence)" }
}

extension HookDelivery.Kind {
    /// The API's word: part of the API, so never renamed.
    package var word: String {
        switch self {
        case .assigned: "session.assigned"
        case .completed: "session.completed"
        case .clicked: "link.clicked"
        case .overdue: "session.overdue"
        case .ping: "ping"
        case .opened: "session.opened"
        case .unassigned: "session.unassigned"
        case .reopened: "session.reopened"
        case .tagged: "session.tagged"
        case .messageReceived: "message.received"
        case .messageSent: "message.sent"
        case .messageFailed: "message.failed"
        case .handover: "bot.handover"
        case .returnedToBot: "bot.resumed"
        case .botCompleted: "bot.completed"
        case .rated: "rating.received"
        case .ratedPoor: "rating.poor"
        case .customerUpdated: "customer.updated"
        case .outcomeRecorded: "outcome.recorded"
        case .outcomeCorrected: "outcome.corrected"
        case .customerErased: "customer.erased"
        case .customerUnsubscribed: "customer.unsubscribed"
        case .customerSubscribed: "customer.subscribed"
        case .customerBlocked: "customer.blocked"
        case .customerUnblocked: "customer.unblocked"
        }
    }
}

extension HookEvents: WordSet {
    package static let names: [(HookEvents, String)] =
        HookDelivery.Kind.allCases.filter { $0 != .ping }.map { (HookEvents(of: $0), $0.word) }
}
