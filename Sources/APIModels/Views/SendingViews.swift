import Routing
import Wire

extension API {
    /// Whether and how agents can write to a customer in a Business account or a group.
    struct Sending: Encodable {
        struct Obstacle: Encodable {
            var code: String
            var text: String
            var advice: String
        }
        struct Account: Encodable {
            var name: String
            var username: String
        }

        var canReply: Bool
        var canDelete: Bool
        var obstacle: Obstacle?
        var account: Account?
        var windowClosesAt: String?
        var marksRead: Bool?
        var isSigned: Bool?
        var waitsUntil: String?
    }

    /// Why a queued message is not being sent.
    struct Hold: Encodable {
        var reason: String
        var until: String?
    }

    /// Why a project's bot cannot receive or send.
    struct BotProblem: Encodable {
        var stopsReceiving: Bool
        var stopsSending: Bool
        var since: String
        var until: String?
        /// Only for managers.
        var cause: String?
        /// Why a broken webhook fails.
        var error: String?
    }
}

extension API.Hold {
    init(_ hold: MessageHold) {
        switch hold {
        case .rateLimit(let until): self.init(reason: "rateLimit", until: until.text)
        case .outage: self.init(reason: "outage")
        }
    }
}

extension API.BotProblem {
    init(_ problem: BotProblem, of project: Project, showsCause: Bool) {
        let (cause, stopsReceiving, stopsSending) =
            switch problem.cause {
            case .tokenRejected: ("tokenRejected", true, true)
            case .loggedOut: ("loggedOut", true, true)
            case .otherPoller: ("otherPoller", true, false)
            case .otherWebhook: ("otherWebhook", true, false)
            case .noWebhook: ("noWebhook", true, false)
            case .updatesFailing: ("updatesFailing", true, false)
            // Webhooks can still arrive while the cluster's own calls fail.
            case .outage: ("outage", project.intake.pollFailure != nil, true)
            case .rateLimit: ("rateLimit", false, true)
            case .frozen: ("frozen", false, true)
            }
        self.init(
            stopsReceiving: stopsReceiving, stopsSending: stopsSending, since: problem.since.text,
            until: problem.until?.text, cause: showsCause ? cause : nil)
    }

    /// Only managers are told, because messages still arrive.
    init(_ fallback: WebhookFallback) {
        self.init(
            stopsReceiving: false, stopsSending: false, since: fallback.since.text,
            cause: "webhookBroken", error: fallback.reason.isEmpty ? nil : fallback.reason.string)
    }
}

extension RoutingState {
    /// Nil in a private chat and for an erased customer.
    func sendingView(of session: Session, at time: LogTime) -> API.Sending? {
        let customer = Chat(project: session.project, user: session.user)
        guard session.chatKind != .bot, let address = address(of: customer),
            let chat = connectedChat(address.chat)
        else { return nil }
        let found = obstacle(to: .write, address, chat, at: time)
        var view = API.Sending(
            canReply: found?.allowsAttempt ?? true,
            canDelete: obstacle(to: .delete, address, chat, at: time) == nil,
            obstacle: found.map { .init(code: $0.rawValue, text: $0.text, advice: $0.advice) },
            waitsUntil: postponement(of: customer, after: time)?.text)
        if let connection = chat.connection {
            view.account = .init(name: chat.title.string, username: chat.username.string)
            view.windowClosesAt = address.windowEnd?.text
            if connection.rights.contains(.read) { view.marksRead = true }
        } else if chat.options.signsReplies {
            view.isSigned = true
        }
        return view
    }
}
