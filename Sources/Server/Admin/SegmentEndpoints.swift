import APIModels
import Base
import HTTP
import HTTPService
import NodeRuntime
import Routing

/// A project's saved filters of customers, for its managers. Members who may send broadcasts can
/// read them.
extension APIServer {
    func addSegmentRoutes(_ routes: inout Router) {
        api(.get, "/api/v1/projects/*/segments", &routes) { server, call throws(Problem) in
            let project = try server.managedOrBroadcastingProject(call).id
            let segments = server.state.segments(of: project)
            try call.respondPage(segments, id: { $0.id.rawValue }) {
                API.SegmentView($0, in: server.state)
            }
        }
        api(.post, "/api/v1/projects/*/segments", &routes) { server, call throws(Problem) in
            try server.saveSegment(nil, call)
        }
        api(.get, "/api/v1/projects/*/segments/*", &routes) { server, call throws(Problem) in
            let project = try server.managedOrBroadcastingProject(call)
            server.respond(try server.segment(of: project.id, call), status: 200, call)
        }
        api(.put, "/api/v1/projects/*/segments/*", &routes) { server, call throws(Problem) in
            try server.saveSegment(try server.managedSegment(call), call)
        }
        api(.delete, "/api/v1/projects/*/segments/*", &routes) { server, call throws(Problem) in
            let segment = try server.managedSegment(call)
            call.submit(.segments(.remove(segment.id, of: segment.project, by: call.caller.agent)))
            {
                _ in call.respondNothing()
            }
        }
    }

    /// A request's filter, resolved in a project.
    func fitting(_ filter: CustomerFilter, _ project: ProjectID) throws(Problem) -> CustomerFilter {
        let (resolved, mismatch) = state.resolve(filter, in: project)
        if let mismatch { throw .invalid(mismatch, in: resolved) }
        return resolved
    }

    private func managedSegment(_ call: APICall) throws(Problem) -> Segment {
        try segment(of: try managedProject(call).id, call)
    }

    private func segment(of project: ProjectID, _ call: APICall) throws(Problem) -> Segment {
        guard let segment = state.segment(try call.id(1, as: SegmentID.self), of: project) else {
            throw .notFound
        }
        return segment
    }

    private func saveSegment(_ old: Segment?, _ call: APICall) throws(Problem) {
        let project = try managedProject(call).id
        let body = try call.body(API.SegmentBody.self)
        let name = try API.checked(
            body.name?.unpadded ?? old?.name.string, "name", Segment.nameBytes)
        let given = try API.within("filter", body.filter?.checked())
        guard let filter = given ?? old?.filter else {
            throw .invalidField("filter", .required, "is missing.")
        }
        // In a dry run, earlier requests may have planned the filter's tags, fields and link.
        if let given, call.dryRun == nil { _ = try fitting(given, project) }
        call.submit(
            .segments(.save(old?.id, in: project, by: call.caller.agent, name: name, filter)),
            refused: { $0 == .alreadyExists ? .segmentExists : nil },
            done: { [self] id in
                guard let segment = state.segment(SegmentID(id), of: project) else {
                    return call.respond(Problem.notFound)
                }
                respond(segment, status: old == nil ? 201 : 200, call)
            })
    }

    private func respond(_ segment: Segment, status: Int, _ call: APICall) {
        call.respond(
            API.SegmentView(segment, in: state), setting: Setting(.segment, of: segment.id),
            status: status)
    }
}

extension Problem {
    fileprivate static let segmentExists = Problem(
        409, "already_exists", "Already exists",
        detail: "The project already has a segment with this name.", hint: "Choose another name.",
        rule: .unique, field: "name")
}
