import APIModels
import Base
import HTTP
import Routing

/// A project's saved filters of customers, for its managers. Members who may send broadcasts can
/// read them.
struct SegmentHandlers: Handlers {
    let context: APIContext

    func addRoutes(to routes: Routes) {
        let path = "/projects/*/segments"
        routes.api(.get, path, scope: .read) { call throws(Problem) in
            let project = try call.managedOrBroadcastingProject().id
            let segments = state.segments(of: project)
            try call.respondPage(segments, id: { $0.id.rawValue }) {
                API.SegmentView($0, in: state)
            }
        }
        routes.api(.post, path, scope: .manage, dryRun: true) { call throws(Problem) in
            try saveSegment(nil, call)
        }
        routes.api(.get, path + "/*", scope: .read) { call throws(Problem) in
            let project = try call.managedOrBroadcastingProject()
            respond(try segment(of: project.id, call), status: 200, call)
        }
        routes.api(.put, path + "/*", scope: .manage, dryRun: true) { call throws(Problem) in
            try saveSegment(try managedSegment(call), call)
        }
        routes.api(.delete, path + "/*", scope: .manage) { call throws(Problem) in
            let segment = try managedSegment(call)
            call.perform(.segments(.remove(segment.id, of: segment.project, by: call.caller.agent)))
        }
    }

    /// A request's filter, resolved in a project.
    func fitting(_ filter: CustomerFilter, _ project: ProjectID) throws(Problem) -> CustomerFilter {
        let (resolved, mismatch) = state.resolve(filter, in: project)
        if let mismatch { throw .invalid(mismatch, in: resolved) }
        return resolved
    }

    private func managedSegment(_ call: APICall) throws(Problem) -> Segment {
        try segment(of: try call.managedProject().id, call)
    }

    private func segment(of project: ProjectID, _ call: APICall) throws(Problem) -> Segment {
        guard let segment = state.segment(try call.id(1, as: SegmentID.self), of: project) else {
            throw .notFound
        }
        return segment
    }

    private func saveSegment(_ old: Segment?, _ call: APICall) throws(Problem) {
        let project = try call.managedProject().id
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
            done: { id in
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
