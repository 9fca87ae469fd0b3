import APIModels
import Base
import HTTPService
import NodeRuntime
import Raft
import Routing
import Transport

/// The HTTP handlers of one feature or core area. The routes keep them alive.
protocol Handlers: ContextUser {
    func addRoutes(to routes: Routes)
}

/// Gives a type short names for the parts of the shared context.
protocol ContextUser {
    var context: APIContext { get }
}

extension ContextUser {
    var node: NodeHandle { context.node }
    var state: RoutingState { _read { yield context.state } }
    var appliedIndex: LogIndex { node.appliedIndex }
    var logTime: LogTime { node.logTime }
    var secrets: Keyring { node.secrets }
    var configuration: NodeConfiguration { _read { yield context.configuration } }
    var loop: EventLoop { context.loop }
    var log: Log { context.log }
    var stores: Stores { context.stores }
    var workers: Workers { context.workers }
    var quotas: Quotas { context.quotas }

    func refuse(_ exchange: Exchange, _ problem: Problem) { context.refuse(exchange, problem) }
}
