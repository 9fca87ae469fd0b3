import APIModels
import HTTP
import Routing

/// Messages that programs send to a customer, and that answer nothing.
struct NoticeHandlers: Handlers {
    let context: APIContext
    let moderation: TextModeration

    func addRoutes(to routes: Routes) {
        routes.api(.post, "/projects/*/customers/*/notices", scope: .sessions, send)
    }

    private func send(_ call: APICall) throws(Problem) {
        let customer = Chat(project: try call.visibleProject().id, user: try call.customer)
        let sender = call.caller.agent
        let permissions = state.permissions(of: sender, in: customer.project)
        guard !permissions.isDisjoint(with: [.reply, .manage]) else { throw .forbidden }
        guard let session = state.latestSession(project: customer.project, user: customer.user)
        else { throw .unknownRecipient }
        let body = try call.body(API.NoticeBody.self)
        let (text, entities) = try body.checked()
        try TelegramText.checkVisible(text, field: "text")
        call.borrow([session]) { () throws(Problem) in
            // Without its session, the text would pass moderation unread.
            guard state.session(session) != nil else { throw .unknownRecipient }
            try moderation.moderate(
                text, entities, in: session, isConfirmed: body.confirm ?? false, call
            ) { verdict in
                call.queue(
                    .notice(text, entities, to: customer, by: sender, verdict: verdict),
                    in: session, refused: Self.problem)
            }
        }
    }

    private static func problem(_ refusal: Refusal) -> Problem? {
        [.notFound: .unknownRecipient, .wrongState: .blockedRecipient][refusal]
    }
}

extension Problem {
    fileprivate static let unknownRecipient = Problem(
        404, "not_found", "Customer not found",
        detail: "The project has no such customer, or you may not see their latest session.",
        hint: "Use the ID of a customer who has written or was imported. "
            + "After an erasure or a deletion by retention, the customer is unknown.")
    fileprivate static let blockedRecipient = Problem(
        409, "customer_blocked", "Customer blocked",
        detail: "The team has blocked this customer, or they have blocked the bot or deleted their "
            + "account.",
        hint: "Reach the customer in another way.")
}
