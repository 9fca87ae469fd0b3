import APIModels
import HTTP
import HTTPService
import NodeRuntime
import Routing

/// A project's customer schema, and the profiles of its customers.
extension APIServer {
    /// How many of a customer's latest sessions are searched for one that an agent sees.
    private static let maxSessionsForAccess = 20

    func addProfileRoutes(_ routes: inout Router) {
        api(.get, "/api/v1/projects/*/customer-schema", &routes) { server, call throws(Problem) in
            server.respondSchema(try server.visibleProject(call).id, call)
        }
        api(.put, "/api/v1/projects/*/customer-schema", &routes) { server, call throws(Problem) in
            let id = try server.managedProject(call).id
            let schema = try call.body(API.CustomerSchemaBody.self).schema(of: id, in: server.state)
            call.submit(.profile(.setSchema(id, by: call.caller.agent, schema))) { _ in
                server.respondSchema(id, call)
            }
        }
        api(.get, "/api/v1/projects/*/customers/*/profile", &routes) {
            server, call throws(Problem) in
            try server.withCustomer(call) { server.respondProfile($0, call) }
        }
        api(.patch, "/api/v1/projects/*/customers/*/profile", &routes) {
            server, call throws(Problem) in
            try server.withCustomer(call) { chat throws(Problem) in
                try server.changeProfile(chat, call)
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
        let chat = Chat(project: try visibleProject(call).id, user: try call.customer)
        guard chat.user.isOfTelegram else { throw .notFound }
        let agent = call.caller.agent
        let seesAll = !state.permissions(of: agent, in: chat.project)
            .isDisjoint(with: [.view, .manage])
        call.borrow { [self] in
            guard let id = state.latestSession(project: chat.project, user: chat.user) else {
                return []
            }
            let limit = seesAll || state.canSee(agent, id) ? 1 : Self.maxSessionsForAccess
            return state.firstUnread(from: id, limit: limit).map { [$0] } ?? []
        } then: { [self] () throws(Problem) in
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

    private func changeProfile(_ chat: Chat, _ call: APICall) throws(Problem) {
        let permissions = state.permissions(of: call.caller.agent, in: chat.project)
        let isKnown = state.latestSession(project: chat.project, user: chat.user) != nil
        guard permissions.contains(.manage) || (permissions.contains(.reply) && isKnown) else {
            throw .forbidden
        }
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
        refuseWallets(in: values, of: chat.project, call) { [self] in
            call.submit(.profile(.change(chat, by: call.caller.agent, change))) { [self] id in
                call.borrow([SessionID(id)]) { [self] in respondProfile(chat, call) }
            }
        }
    }

    private func respondProfile(_ chat: Chat, _ call: APICall) {
        call.respond(
            API.Profile(chat.user, state.profile(of: chat), state.customerSchema(of: chat.project)))
    }
}
