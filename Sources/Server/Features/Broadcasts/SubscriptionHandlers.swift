import APIModels
import HTTP
import Routing

/// One customer's subscription to broadcasts, for those who may see or change their profile.
struct SubscriptionHandlers: Handlers {
    let context: APIContext
    let profiles: ProfileHandlers

    func addRoutes(to routes: Routes) {
        let path = "/projects/*/customers/*/subscription"
        routes.api(.get, path, scope: .read) { call throws(Problem) in
            try profiles.withCustomer(call) {
                call.respond(API.SubscriptionView(of: $0, in: state))
            }
        }
        routes.api(.put, path, scope: [.sessions, .manage]) { call throws(Problem) in
            try profiles.withCustomer(call) { chat throws(Problem) in try change(chat, call) }
        }
    }

    private func change(_ chat: Chat, _ call: APICall) throws(Problem) {
        try profiles.requireChanging(chat, call)
        guard let isUnsubscribed = try call.body(API.SubscriptionBody.self).isUnsubscribed else {
            throw .invalidField("isUnsubscribed", .required, "is missing.")
        }
        guard !chat.user.isOfConnectedChat else {
            throw .invalid(
                "Business chats and groups get no broadcasts, so they have no subscription.",
                .state)
        }
        call.submit(
            .subscription(.set(chat, by: call.caller.agent, isUnsubscribed: isUnsubscribed)),
            refused: { $0 == .wrongState ? .unsubscribedByCustomer : nil },
            done: { _ in call.respond(API.SubscriptionView(of: chat, in: state)) })
    }
}

extension Problem {
    fileprivate static let unsubscribedByCustomer = Problem(
        409, "unsubscribed_by_customer", "Unsubscribed by the customer",
        detail: "This customer unsubscribed themselves, and only they can undo that.",
        hint: "Ask the customer to send /stop and tap Subscribe again.")
}
