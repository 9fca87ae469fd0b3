import APIModels
import Base
import HTTP
import NodeRuntime
import Raft
import Replica
import Routing

/// The cluster's health and leadership transfer, for administrators on the public listener.
struct ClusterHandlers: Handlers {
    let context: APIContext

    func addRoutes(to routes: Routes) {
        routes.api(.get, "/cluster", scope: .read) { call throws(Problem) in
            guard call.caller.isAdmin else { throw .forbidden }
            call.respond(node.statusView)
        }
        routes.api(.get, "/cluster/overview", scope: .read) { call throws(Problem) in
            guard call.caller.isAdmin else { throw .forbidden }
            call.respond(node.clusterOverview)
        }
        routes.api(.post, "/cluster/transfer", scope: .manage, transferLeadership)
    }

    private func transferLeadership(_ call: APICall) throws(Problem) {
        guard call.caller.isAdmin else { throw .forbidden }
        guard let target = try call.body(TransferRequest.self).to.map({ NodeID($0) }),
            node.members.contains(target)
        else {
            throw .invalidField("to", .reference, "must be the node ID of a member of the cluster.")
        }
        log.info(
            "leadership transfer requested",
            [
                "to": .text("node \(target)"), "agent": .text("\(call.caller.agent)"),
                "apiToken": .text(call.caller.token.map { "\($0)" } ?? "none"),
            ])
        node.perform(.transferLeadership(to: target)) { answer in
            switch answer {
            case .applied(_, .done): call.respondNothing()
            case .refused(.noLeader), .refused(.shuttingDown): call.respond(Problem.noQuorum)
            case .refused(.overloaded): call.respond(Problem.overloaded)
            case .refused(let why):
                call.respond(
                    Problem(
                        409, "wrong_state", "Leadership not transferred",
                        detail: Problem(ofOperator: why).detail,
                        hint: "Choose a reachable voter, or try again in a moment."))
            case .applied, .readable, .unknown: call.respond(Problem.unknownOutcome)
            }
        }
    }
}
