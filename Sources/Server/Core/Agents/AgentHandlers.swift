import APIModels
import Base
import HTTP
import Routing
import Wire

/// Agents' accounts. Administrators change them, and managers may read them.
struct AgentHandlers: Handlers {
    let context: APIContext
    let passwords: Passwords

    func addRoutes(to routes: Routes) {
        routes.api(.get, "/agents", scope: .read) { call throws(Problem) in
            guard call.managesAnything else { throw .forbidden }
            let time = logTime
            // The released list includes deactivated accounts.
            let wanted = try call.lifecycles(default: [.active, .archived])
            let agents = state.agents.filter { wanted.contains($0.lifecycle) }
            try call.respondPage(agents, id: { $0.id.rawValue }) {
                state.detail($0, for: call.caller.agent, at: time)
            }
        }
        routes.api(.post, "/agents", scope: .manage, dryRun: true, createAgent)
        routes.api(.get, "/agents/*", scope: .read) { call throws(Problem) in
            guard call.managesAnything else { throw .forbidden }
            respondAgent(try call.id(0, as: AgentID.self), call)
        }
        routes.api(.put, "/agents/*", scope: .manage, dryRun: true, updateAgent)
        routes.api(.post, "/agents/*/offline", scope: .manage, hasBody: false, forceOffline)
    }

    func respondAgent(_ id: AgentID, _ call: APICall) {
        guard let agent = state.agent(id) else { return call.respond(Problem.notFound) }
        call.respond(
            state.detail(agent, for: call.caller.agent, at: logTime),
            setting: Setting(.agent, of: id))
    }

    private func createAgent(_ call: APICall) throws(Problem) {
        guard call.caller.isAdmin else { throw .forbidden }
        let body = try call.body(API.AgentBody.self)
        if let field = body.fieldsOfChange.first { throw .unsettableField(field) }
        let login = try API.checkedLogin(body.login)
        let name = try API.checked(body.name, "name", 1...100)
        let password = try API.checkedPassword(body.password)
        hashPassword(password, call) { hash in
            if let problem = lookAlikeProblem(login) { return call.respond(problem) }
            let command = Command.createAgent(
                by: call.caller.agent, login: login, name: name, passwordHash: hash,
                isAdmin: body.isAdmin ?? false, loginKey: LoginIndex.hash(of: login))
            call.submit(command) { id in
                guard let agent = state.agent(AgentID(id)) else {
                    return call.respond(Problem.notFound)
                }
                call.respond(state.detail(agent, for: call.caller.agent, at: logTime), status: 201)
            }
        }
    }

    /// Refuses a look-alike of an account that this node knows. The cluster judges an exact match,
    /// which may be a retry, and also accounts that are created concurrently.
    private func lookAlikeProblem(_ login: Text) -> Problem? {
        let existing = passwords.loginIndex.lookAlikes(of: login.string, in: node.state)
        guard let other = existing.first, !existing.contains(login) else { return nil }
        return Problem(
            409, "already_exists", "Already exists",
            detail: "The login \"\(login)\" is too similar to the existing login \"\(other)\".",
            hint: "Choose a login that differs in more than case, spaces or Unicode form.")
    }

    private func updateAgent(_ call: APICall) throws(Problem) {
        let id = try call.id(0, as: AgentID.self)
        guard call.caller.isAdmin || id == call.caller.agent else { throw .forbidden }
        guard let agent = state.agent(id) else { throw .notFound }
        let body = try call.body(API.AgentBody.self)
        // Agents may change their own password and name; the rest is an administrator's.
        guard call.caller.isAdmin || body.touchesOnlyOwnFields else { throw .forbidden }
        if let login = body.login, Text(login) != agent.login {
            throw .unsettableField("login")
        }
        var change = AgentChange()
        if body.name != nil { change.name = try API.checked(body.name, "name", 1...100) }
        change.isAdmin = body.isAdmin
        change.isActive = body.isActive
        change.openLimit = try API.checkedLimit(body.openLimit, "openLimit")
        change.newPerMinute = try API.checkedRate(body.newPerMinute)
        change.handOver = try call.successor(body.handOver)
        if body.password != nil, id == call.caller.agent {
            // Whoever has the token would have a sign-in by it, also when the token is revoked.
            try call.requireSignIn()
            change.staying = call.caller.tokenHash
        }
        let send = { (change: AgentChange) in
            let command = Command.updateAgent(id, by: call.caller.agent, change)
            call.submit(command) { _ in respondAgent(id, call) }
        }
        guard body.password != nil else { return send(change) }
        let password = try API.checkedPassword(body.password)
        let proceed = {
            hashPassword(password, call) { hash in
                change.passwordHash = hash
                send(change)
            }
        }
        guard id == call.caller.agent, call.dryRun == nil else { return proceed() }
        try passwords.authorizeChange(current: body.currentPassword, call, proceed)
    }

    /// Signs an agent out everywhere.
    private func forceOffline(_ call: APICall) throws(Problem) {
        guard call.caller.isAdmin else { throw .forbidden }
        let id = try call.id(0, as: AgentID.self)
        call.signOut(id, with: .forceOffline(id, by: call.caller.agent)) { respondAgent(id, call) }
    }

    private func hashPassword(
        _ password: [UInt8], _ call: APICall, completion: @escaping (Text) -> Void
    ) {
        guard call.dryRun == nil else { return completion("") }
        passwords.hash(
            password, for: .account(call.caller.agent), call.exchange, completion: completion)
    }
}
