import APIModels
import NodeRuntime
import Routing

/// Who may use the operations for managers. A refusal never depends on whether something exists
/// that the caller may not see.
extension APIServer {
    func mayManage(_ caller: Caller, _ project: ProjectID) -> Bool {
        caller.isAdmin || state.permissions(of: caller.agent, in: project).contains(.manage)
    }

    func managesAnything(_ caller: Caller) -> Bool {
        caller.isAdmin || state.projects.contains { mayManage(caller, $0.id) }
    }

    /// The project in the path, if the caller has any permission in it.
    func visibleProject(_ call: APICall) throws(Problem) -> Project {
        let id = try call.id(0, as: ProjectID.self)
        guard let project = state.project(id),
            !state.permissions(of: call.caller.agent, in: id).isEmpty
        else { throw .notFound }
        return project
    }

    /// The project in the path, if the caller manages it.
    func managedProject(_ call: APICall) throws(Problem) -> Project {
        let project = try visibleProject(call)
        guard mayManage(call.caller, project.id) else { throw .forbidden }
        return project
    }

    /// The project in the path, if the caller manages it or may send its broadcasts.
    func managedOrBroadcastingProject(_ call: APICall) throws(Problem) -> Project {
        let project = try visibleProject(call)
        guard state.mayBroadcast(call.caller.agent, in: project.id) else {
            return try managedProject(call)
        }
        return project
    }

    /// A pool, link or hook, which only the managers of its project see.
    func managed<Thing>(
        _ thing: Thing?, in project: (Thing) -> ProjectID, _ call: APICall
    ) throws(Problem) -> Thing {
        guard managesAnything(call.caller) else { throw .forbidden }
        guard let thing, mayManage(call.caller, project(thing)) else { throw .notFound }
        return thing
    }
}
