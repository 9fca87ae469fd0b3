import APIModels
import Base
import HTTP
import NodeRuntime
import Routing
import Storage
import Wire

/// Actions on all customers of a filter, for a project's managers.
struct CustomerActionHandlers: Handlers {
    let context: APIContext
    let segments: SegmentHandlers

    func addRoutes(to routes: Routes) {
        let path = "/projects/*/customer-actions"
        routes.api(.get, path, scope: .read) { call throws(Problem) in
            let actions = state.customerActions(of: try call.managedProject().id)
            let views = actions.map { API.CustomerActionView($0, in: state) }
            call.respond(API.CustomerActionList(index: "\(appliedIndex)", items: views))
        }
        routes.api(.post, path, scope: .manage, start)
        routes.api(.get, path + "/*", scope: .read) { call throws(Problem) in
            respond(try action(call).id, call)
        }
        routes.api(.post, path + "/*/cancel", scope: .manage, hasBody: false) {
            call throws(Problem) in
            let action = try action(call)
            call.submit(.customerAction(.end(action.id, of: action.project, by: call.caller.agent)))
            {
                _ in respond(action.id, call)
            }
        }
    }

    private func start(_ call: APICall) throws(Problem) {
        let project = try call.managedProject().id
        let body = try call.body(API.CustomerActionBody.self)
        let change = try body.change(in: state.customerSchema(of: project))
        let text = body.text?.unpadded ?? ""
        let limit = SearchHandlers.SearchLimits.textBytes
        guard text.utf8.count <= limit else {
            throw .invalidField(
                "text", .length, "must be at most \(limit) bytes long.")
        }
        let selection = CustomerSelection(
            try filter(of: body, in: project), text: Text(text), isUnsubscribed: body.unsubscribed)
        let query = CustomerQuery(selection, of: project, in: state, at: logTime)
        try call.hold(quotas.scans)
        call.readReport { store throws(StorageError) in
            try query.count(in: store)
        } completion: { total, _ in
            call.submit(
                .customerAction(
                    .start(project, by: call.caller.agent, change, selection, total: total)),
                refused: { $0 == .wrongState ? .actionIsRunning : nil },
                done: { respond(CustomerActionID($0), status: 202, call) })
        }
    }

    private func filter(of body: API.CustomerActionBody, in project: ProjectID) throws(Problem)
        -> CustomerFilter
    {
        guard let id = body.segment else {
            guard let filter = try API.within("filter", body.filter?.checked()) else {
                throw .invalidField("filter", .required, "is missing. Use {} for all customers.")
            }
            return try segments.fitting(filter, project)
        }
        guard body.filter == nil else {
            throw .invalidField("filter", .conflict, "cannot be combined with segment.")
        }
        guard let segment = Int64(id).flatMap({ state.segment(SegmentID($0), of: project) }) else {
            throw .invalidField("segment", .reference, "must be the ID of a project's segment.")
        }
        let (filter, mismatch) = state.resolve(segment.filter, in: project)
        if let mismatch { throw .outdatedSegment(mismatch, in: filter, field: "segment") }
        return filter
    }

    private func action(_ call: APICall) throws(Problem) -> CustomerAction {
        let project = try call.managedProject().id
        guard let action = state.customerAction(try call.id(1, as: CustomerActionID.self)),
            action.project == project
        else { throw .notFound }
        return action
    }

    private func respond(_ id: CustomerActionID, status: Int = 200, _ call: APICall) {
        guard let action = state.customerAction(id) else { return call.respond(Problem.notFound) }
        call.respond(API.CustomerActionView(action, in: state), status: status)
    }
}

extension Problem {
    fileprivate static let actionIsRunning = Problem(
        409, "action_running", "Another action is running",
        detail: "The project runs one action on customers at a time.",
        hint: "Wait until that action has finished, or cancel it.")
}
