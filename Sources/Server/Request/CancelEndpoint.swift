import APIModels
import HTTP
import HTTPService
import NodeRuntime
import Replica
import Routing

/// Cancels a request whose outcome the client does not know, by its idempotency key.
extension APIServer {
    func addCancelRoutes(_ routes: inout Router) {
        api(.post, "/api/v1/me/requests/cancel", &routes) { server, call throws(Problem) in
            try server.cancelRequest(call)
        }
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
        guard node.level >= .fourth else { throw .needsLevel }
        if let refusal = node.refusalOfChanges { throw refusal }
        let command = Command.requests(.cancel(by: call.caller.agent))
        node.submit(command, key: call.cancellationKey(name)) { answer in
            switch answer {
            case .applied(_, .done(let id)):
                call.respond(Cancellation(isCancelled: false, id: id == 0 ? nil : "\(id)"))
            case .applied(_, .duplicate): call.respond(Cancellation(isCancelled: false))
            // A request that was rejected has used up its key as well.
            case .applied(_, .refused), .applied(_, .blocked):
                call.respond(Cancellation(isCancelled: true))
            case .refused(.overloaded): call.respond(Problem.overloaded)
            case .refused(.noRoom): call.respond(Problem.disksFull)
            case .refused: call.respond(Problem.noQuorum)
            case .unknown, .readable: call.respond(Problem.unknownOutcome)
            }
        }
    }
}
