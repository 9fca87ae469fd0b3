import APIModels
import Base
import Reports
import Routing
import Storage

/// Every session with its decisions, page by page, for administrators and for the programs that
/// check a cluster after a fault.
struct ExportHandlers: Handlers {
    let context: APIContext

    func addRoutes(to routes: Routes) {
        routes.api(.get, "/export/sessions", scope: .read, exportSessions)
    }

    private func exportSessions(_ call: APICall) throws(Problem) {
        guard call.caller.isAdmin else { throw .forbidden }
        let limit = try call.number("limit", default: 200, in: 1...1000)
        let after = try call.number("after", default: 0, in: 0...Int.max)
        try call.reserve(bytes: AnswerSize.memoryBytes)
        readOn(call, SessionExport(after: SessionID(Int64(after)), limit: limit))
    }

    private func readOn(_ call: APICall, _ export: SessionExport) {
        call.read { reader throws(StorageError) in
            try export.step(reader)
        } completion: { goesOn in
            if goesOn { return readOn(call, export) }
            call.borrow(export.found.map(\.session)) {
                let page = API.Page(
                    index: "\(appliedIndex)", items: export.found.compactMap(exported),
                    next: export.next.map { "\($0)" })
                call.respondLarge { JSON.encode(page) }
            }
        }
    }

    private func exported(_ found: SessionExport.Found) -> API.ExportedSession? {
        guard let session = state.session(found.session) else { return nil }
        var exported = API.ExportedSession(session, found)
        for (event, message) in found.underWay {
            // The row is written anew once a state is reached that lasts.
            guard let now = state.outbox(message)?.state else { continue }
            exported.events[event].delivery = now.words.state
        }
        return exported
    }
}
