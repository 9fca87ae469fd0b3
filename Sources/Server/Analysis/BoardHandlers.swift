import APIModels
import Base

/// The live board: a project's agents, rotation and queue, for its managers.
struct BoardHandlers: Handlers {
    let context: APIContext

    func addRoutes(to routes: Routes) {
        routes.api(.get, "/projects/*/board", scope: .read, showBoard)
    }

    private func showBoard(_ call: APICall) throws(Problem) {
        let project = try call.managedProject()
        let limit = try call.pageLimit
        guard
            let board = state.board(
                project, sessionsOf: try call.agentFilter, limit: limit, for: call.caller.agent,
                index: "\(appliedIndex)", at: logTime)
        else { throw .notFound }
        call.respondLarge { JSON.encode(board) }
    }
}
