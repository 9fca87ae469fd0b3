import APIModels
import Base
import HTTPService
import Routing
import Wire

/// Lists and ends the caller's own sign-ins, and for administrators those of any account.
struct SignInListHandlers: Handlers {
    let context: APIContext

    private struct SignInView: Encodable {
        var id: String
        var current: Bool
        var createdAt: String
        var expiresAt: String
        @Null var userAgent: String?
        @Null var address: String?
    }

    func addRoutes(to routes: Routes) {
        routes.api(.get, "/me/sign-ins", scope: .read) { call throws(Problem) in
            try list(try ownSignIns(call), call)
        }
        routes.api(.get, "/agents/*/sign-ins", scope: .read) { call throws(Problem) in
            try list(try accountSignIns(call), call)
        }
        routes.api(.delete, "/agents/*/sign-ins/*", scope: .manage) { call throws(Problem) in
            let signIn = try find(call.parts[1], in: try accountSignIns(call))
            let command = SecurityCommand.revokeSignIn(
                signIn.agent, tokenHash: Text(signIn.tokenHash), by: call.caller.agent)
            call.signOut(signIn.agent, with: .security(command))
        }
        routes.api(.delete, "/me/sign-ins/*", scope: .sessions, endOwnSignIn)
        routes.api(.delete, "/me/sign-ins", scope: .sessions) { call throws(Problem) in
            try call.requireSignIn()
            let command = SecurityCommand.endOtherSignIns(
                call.caller.agent, tokenHash: Text(call.caller.tokenHash))
            call.signOut(call.caller.agent, with: .security(command))
        }
    }

    private func list(_ signIns: [SignIn], _ call: APICall) throws(Problem) {
        try call.respondPage(signIns, id: { $0.id }) {
            SignInView(
                id: "\($0.id)", current: $0.tokenHash == call.caller.tokenHash,
                createdAt: $0.at.text, expiresAt: $0.expires.text,
                userAgent: $0.client?.userAgent.string, address: $0.client?.address.string)
        }
    }

    private func find(_ id: Text, in signIns: [SignIn]) throws(Problem) -> SignIn {
        guard let found = signIns.first(where: { "\($0.id)" == id.string }) else { throw .notFound }
        return found
    }

    private func accountSignIns(_ call: APICall) throws(Problem) -> [SignIn] {
        guard call.caller.isAdmin else { throw .forbidden }
        guard let agent = state.agent(try call.id(0, as: AgentID.self)) else { throw .notFound }
        return state.signIns(of: agent.id)
    }

    private func ownSignIns(_ call: APICall) throws(Problem) -> [SignIn] {
        try call.requireSignIn()
        return state.signIns(of: call.caller.agent)
    }

    private func endOwnSignIn(_ call: APICall) throws(Problem) {
        let signIn = try find(call.parts[0], in: try ownSignIns(call))
        let command = SecurityCommand.endSignIn(signIn.agent, tokenHash: Text(signIn.tokenHash))
        call.signOut(signIn.agent, with: .security(command))
    }
}

extension APICall {
    /// Performs a command that ends sign-ins of an account, and logs that.
    func signOut(_ agent: AgentID, with command: Command, then respond: (() -> Void)? = nil) {
        submit(command) { _ in
            let logins = [agent, caller.agent].map { state.agent($0)?.login.string ?? "" }
            context.log.info(
                "signed out",
                [
                    "login": .text(logins[0]), "by": .text(logins[1]),
                    "address": .text(exchange.clientAddress.string),
                ])
            if let respond { respond() } else { respondNothing() }
        }
    }
}

extension Exchange {
    /// The sender of the request, as its account's list of sign-ins shows it.
    var signInClient: SignInClient {
        let userAgent = (request.header("User-Agent")?.utf8 ?? []).prefix(SignInClient.maxBytes)
        return SignInClient(
            userAgent: Text(userAgent.filter { (0x20...0x7e).contains($0) }),
            address: clientAddress.prefix(bytes: SignInClient.maxBytes))
    }
}
