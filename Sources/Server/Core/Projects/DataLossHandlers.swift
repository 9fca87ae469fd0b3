import APIModels
import HTTP
import Routing

/// Counts the stored data that other settings of a project would delete. Changes nothing.
struct DataLossHandlers: Handlers {
    let context: APIContext

    func addRoutes(to routes: Routes) {
        routes.api(.post, "/projects/*/data-loss", scope: [.read, .manage], countDataLoss)
    }

    private func countDataLoss(_ call: APICall) throws(Problem) {
        let project = try call.managedProject()
        let body = try call.body(API.DataLossBody.self)
        let removals = try body.removals(in: project.id, state)
        let settings = try body.settings(after: project.settings)
        let loss = LossCount(call, in: project, settings: settings, removals: removals)
        try loss.count { call.respond($0) }
    }
}
