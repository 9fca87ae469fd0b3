import APIModels
import HTTP
import Routing

/// A project's customer schema, and the profiles of its customers.
struct ProfileHandlers: Handlers {
    let context: APIContext
    let moderation: TextModeration

    /// How many of a customer's latest sessions are searched for one that an agent sees.
    private static let maxSessionsForAccess = 20

    func addRoutes(to routes: Routes) {
        routes.api(.get, "/projects/*/customer-schema", scope: .read) { call throws(Problem) in
            respondSchema(try call.visibleProject().id, call)
        }
        routes.api(.put, "/projects/*/customer-schema", scope: .manage, dryRun: true, setSchema)
        routes.api(.get, "/projects/*/customers/*/profile", scope: .read) { call throws(Problem) in
            try withCustomer(call) { respondProfile($0, call) }
        }
        routes.api(.patch, "/projects/*/customers/*/profile", scope: [.sessions, .manage]) {
            call throws(Problem) in
            try withCustomer(call) { chat throws(Problem) in try changeProfile(chat, call) }
        }
    }

    private func setSchema(_ call: APICall) throws(Problem) {
        let project = try call.managedProject()
        let (id, body) = (project.id, try call.body(API.CustomerSchemaBody.self))
        let wanted = try body.schema(of: id, in: state)
        let removals = state.customerSchema(of: id).removals(by: wanted)
        let loss = LossCount(call, in: project, removals: removals)
        try loss.requireConfirmation(body.confirm, toChange: .customerSchema) {
            () throws(Problem) in
            // A list that the body lacks may have changed during the count.
            let schema = call.dryRun == nil ? try body.schema(of: id, in: state) : wanted
            call.submit(.profile(.setSchema(id, by: call.caller.agent, schema))) { _ in
                respondSchema(id, call)
            }
        }
    }

    private func respondSchema(_ id: ProjectID, _ call: APICall) {
        call.respond(
            API.CustomerSchemaView(of: id, in: state), setting: Setting(.customerSchema, of: id))
    }

    /// Goes on with the customer in the path, whose latest session is borrowed by then. An agent
    /// without the View or Manage permission must see one of the customer's sessions.
    func withCustomer(
        _ call: APICall, _ proceed: @escaping (Chat) throws(Problem) -> Void
    ) throws(Problem) {
        let chat = Chat(project: try call.visibleProject().id, user: try call.customer)
        guard chat.user.isOfTelegram, !state.isUnknownCustomerNumber(chat) else { throw .notFound }
        let agent = call.caller.agent
        let seesAll = !state.permissions(of: agent, in: chat.project)
            .isDisjoint(with: [.view, .manage])
        call.borrow {
            guard let id = state.latestSession(project: chat.project, user: chat.user) else {
                return []
            }
            let limit = seesAll || state.canSee(agent, id) ? 1 : Self.maxSessionsForAccess
            return state.firstUnread(from: id, limit: limit).map { [$0] } ?? []
        } then: { () throws(Problem) in
            guard seesAll || seesSession(of: chat, agent) else { throw .notFound }
            try proceed(chat)
        }
    }

    private func seesSession(of chat: Chat, _ agent: AgentID) -> Bool {
        let state = state
        guard let latest = state.latestSession(project: chat.project, user: chat.user) else {
            return false
        }
        return sequence(first: latest) { state.session($0).flatMap(state.sessionBefore) }
            .prefix(Self.maxSessionsForAccess).contains { state.canSee(agent, $0) }
    }

    /// Refuses a caller who may not change a customer that `withCustomer` has let them see.
    func requireChanging(_ chat: Chat, _ call: APICall) throws(Problem) {
        let permissions = state.permissions(of: call.caller.agent, in: chat.project)
        let isKnown = state.latestSession(project: chat.project, user: chat.user) != nil
        guard permissions.contains(.manage) || (permissions.contains(.reply) && isKnown) else {
            throw .forbidden
        }
    }

    private func changeProfile(_ chat: Chat, _ call: APICall) throws(Problem) {
        try requireChanging(chat, call)
        let permissions = state.permissions(of: call.caller.agent, in: chat.project)
        let schema = state.customerSchema(of: chat.project)
        let change = try call.body(API.ProfileBody.self).change(in: schema)
        // The journal has no values, so a replay would accept the tags of a refused change.
        if let refusal = schema.refusal(of: change, to: state.profile(of: chat)) {
            throw call.problem(refusal)
        }
        // A manager could approve any wallet address, so only other members' values are checked.
        let values = (permissions.contains(.manage) ? [] : change.values).compactMap { value in
            schema.fields.first { $0.number == value.field }.map {
                ("fields.\($0.key)", value.text)
            }
        }
        moderation.refuseWallets(in: values, of: chat.project, call) {
            call.submit(.profile(.change(chat, by: call.caller.agent, change))) { id in
                call.borrow([SessionID(id)]) { respondProfile(chat, call) }
            }
        }
    }

    private func respondProfile(_ chat: Chat, _ call: APICall) {
        call.respond(API.Profile(of: chat, state.profile(of: chat), in: state))
    }
}
