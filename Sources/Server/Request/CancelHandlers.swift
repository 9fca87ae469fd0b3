import APIModels
import HTTP
import Replica
import Routing

/// Cancels a request whose outcome the client does not know, by its idempotency key.
struct CancelHandlers: Handlers {
    let context: APIContext

    func addRoutes(to routes: Routes) {
        routes.api(.post, "/me/requests/cancel", scope: .sessions, cancelRequest)
    }

    private struct Wanted: Decodable {
        var key: String
    }

    private struct Cancellation: Encodable {
        var isCancelled: Bool
        /// What the request created or changed, if it took effect.
        var id: String?
    }

    private func cancelRequest(_ call: APICall) throws(Problem) {
        let name = Array(try call.body(Wanted.self).key.utf8)
        guard (1...APICall.maxKeyBytes).contains(name.count) else {
            throw .invalidField("key", .length, "must be 1 to \(APICall.maxKeyBytes) bytes long.")
        }
        let command = Command.requests(.cancel(by: call.caller.agent))
        context.commit(command, key: call.cancellationKey(name), call.exchange) { outcome in
            switch outcome {
            case .done(let id):
                call.respond(Cancellation(isCancelled: false, id: id == 0 ? nil : "\(id)"))
            case .duplicate: call.respond(Cancellation(isCancelled: false))
            case .refused(let refusal) where refusal == .sentBeforeRestore:
                call.respond(call.problem(refusal))
            // A request that was rejected has used up its key as well.
            case .refused, .blocked: call.respond(Cancellation(isCancelled: true))
            }
        }
    }
}
