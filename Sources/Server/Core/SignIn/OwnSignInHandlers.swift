import APIModels
import HTTPService
import Routing
import Wire

/// Lists and ends the caller's own sign-ins.
struct OwnSignInHandlers: Handlers {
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
            try call.respondPage(try ownSignIns(call), id: { $0.id }) {
                SignInView(
                    id: "\($0.id)", current: $0.tokenHash == call.caller.tokenHash,
                    createdAt: $0.at.text, expiresAt: $0.expires.text,
                    userAgent: $0.client?.userAgent.string, address: $0.client?.address.string)
            }
        }
        routes.api(.delete, "/me/sign-ins/*", scope: .sessions, endOwnSignIn)
        routes.api(.delete, "/me/sign-ins", scope: .sessions) { call throws(Problem) in
            try call.requireSignIn()
            guard node.level >= .third else { throw .needsLevel }
            let command = SecurityCommand.endOtherSignIns(
                call.caller.agent, tokenHash: Text(call.caller.tokenHash))
            call.perform(.security(command))
        }
    }

    private func ownSignIns(_ call: APICall) throws(Problem) -> [SignIn] {
        try call.requireSignIn()
        return state.signIns(of: call.caller.agent)
    }

    private func endOwnSignIn(_ call: APICall) throws(Problem) {
        let signIns = try ownSignIns(call)
        guard let signIn = signIns.first(where: { "\($0.id)" == call.parts[0].string }) else {
            throw .notFound
        }
        // Only the level 3 command is audited.
        let command: Command =
            node.level >= .third
            ? .security(.endSignIn(signIn.agent, tokenHash: Text(signIn.tokenHash)))
            : .signOut(signIn.agent, tokenHash: signIn.tokenHash)
        call.perform(command)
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
