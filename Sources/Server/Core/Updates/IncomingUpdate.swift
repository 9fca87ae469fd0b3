import HTTPService
import Routing
import Telegram

/// Who waits for the outcome of an update. A completion gets false if it must deliver it again.
enum UpdateSource {
    case webhook(Answering, started: Int64)
    case polling((Bool) -> Void)
    case parked((Bool) -> Void)

    var isParked: Bool { if case .parked = self { true } else { false } }
}

/// An update on its way through the `UpdatePipeline`, whose stages fill it in.
final class IncomingUpdate {
    let update: Update
    let body: [UInt8]
    let project: ProjectID
    let source: UpdateSource
    private(set) var retries = 0

    /// The update as the state machine takes it.
    var inbound: InboundUpdate
    /// Whether it is a private message that is no command, reply or payment, as most updates are.
    var isPlainMessage = false
    /// Nil unless the update is from a Business account or group.
    var chatUpdate: ChatUpdate?
    var connectedChat: Routing.Chat?
    var isTruncated: Bool
    var followUp: FollowUp?
    /// Set by a feature that commits the update with a command of its own.
    var command: ((IncomingUpdate) -> Command)?
    /// Whether that command must not pass `body` on.
    var isWithheld = false

    init(_ update: Update, body: [UInt8], of project: ProjectID, from source: UpdateSource) {
        (self.update, self.body, self.project, self.source) = (update, body, project, source)
        inbound = InboundUpdate(
            project: project, updateID: update.id, content: .unsupported(kind: ""))
        isTruncated = update.isTruncated
    }

    /// The same update as it arrived.
    var forRetry: IncomingUpdate {
        let fresh = IncomingUpdate(update, body: body, of: project, from: source)
        fresh.retries = retries + 1
        return fresh
    }

    /// The customer's chat, if the update can concern a session.
    var chat: Routing.Chat? {
        let id: Int64 =
            switch update.content {
            case .message(let message), .editedMessage(let message): message.from.id
            case .reaction(let reaction): reaction.user
            case .callbackQuery(let query): query.from.id
            case .myChatMember(let user, _): user.id
            case .other: 0
            }
        return id > 0 ? Routing.Chat(project: project, user: TelegramID(id)) : connectedChat
    }

    /// Replaces `inbound`, with all that features have added to it.
    func setContent(_ content: InboundUpdate.Content) {
        inbound = InboundUpdate(project: project, updateID: update.id, content: content)
    }
}

/// How a feature adds to updates. `APIServer` lists the features in the order of their calls.
protocol UpdateFeature {
    /// Whether `extend` must see a project's plain messages too. Cached until the project changes.
    func extendsPlainMessages(of project: ProjectID) -> Bool
    /// Whether the feature needs the customer's latest session, even if that is evicted.
    func needsSession(_ incoming: IncomingUpdate) -> Bool
    func extend(_ incoming: IncomingUpdate)
}

extension UpdateFeature {
    func extendsPlainMessages(of project: ProjectID) -> Bool { false }
    func needsSession(_ incoming: IncomingUpdate) -> Bool { false }
}
