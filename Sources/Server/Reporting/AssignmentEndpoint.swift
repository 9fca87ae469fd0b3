import APIModels
import Base
import HTTP
import HTTPService
import NodeRuntime
import Reports
import Routing
import Storage
import Wire

/// A project's assignment records from reports.db, newest first, for its managers.
extension APIServer {
    /// The most records on a page, and in one part of a CSV export.
    private static let maxAssignments = 500

    func addAssignmentRoutes(_ routes: inout Router) {
        api(.get, "/api/v1/projects/*/assignments", &routes) { server, call throws(Problem) in
            try server.listAssignments(call)
        }
    }

    private func listAssignments(_ call: APICall) throws(Problem) {
        let query = try call.assignmentQuery(of: try managedProject(call).id)
        let (csv, zone) = (try call.csv, try call.zone)
        let most = APIServer.maxAssignments
        let limit = csv == nil ? try call.number("limit", default: 100, in: 1...most) : most
        // Not the small quota of reports, which a slow download would hold for long.
        try call.hold(quotas.scans)
        let index = min(appliedIndex, stores.state.writtenIndex).rawValue
        readReport(call) { store throws(StorageError) in
            try query.records(in: store, limit: limit + 1)
        } completion: { [self] found, _ in
            if let csv {
                let header = csv.prefix + CSV.bytes([API.Assignment.columns])
                return export(found, after: header, query, asOf: index, zone, call)
            }
            let last = found.count > limit ? found[limit - 1].position : nil
            let page = Array(found.prefix(limit))
            call.borrow(listed: page.map(\.sessionID)) { [self] in
                call.respond(
                    items: page, next: last?.cursor
                ) { [self] in API.Assignment($0, in: state, zone: zone) }
            }
        }
    }

    /// Sends one part of a CSV export, and reads the next when the client is ready for it.
    private func export(
        _ records: [AssignmentRecord], after header: [UInt8], _ query: AssignmentQuery,
        asOf index: UInt64, _ zone: Zone, _ call: APICall
    ) {
        let last = records.count < APIServer.maxAssignments ? nil : records.last?.position
        call.borrow(listed: records.map(\.sessionID)) { [self] in
            let views = records.map { API.Assignment($0, in: state, zone: zone) }
            call.returnSessions()
            call.offLoop {
                header + CSV.bytes(views.map(\.row))
            } completion: { [self] part in
                call.respond(
                    part: part, contentType: "text/csv; charset=utf-8",
                    then: last.map { last in
                        { self.export(query.continued(from: last), asOf: index, zone, call) }
                    })
            }
        }
    }

    private func export(
        _ query: AssignmentQuery, asOf index: UInt64, _ zone: Zone, _ call: APICall
    ) {
        let store = stores.reports
        call.offLoop(in: workers.reports) { () -> [AssignmentRecord]? in
            // After an error or a rebuild the download is aborted, so it never looks complete.
            let found = try? query.records(in: store, limit: APIServer.maxAssignments)
            return store.includes(index) ? found : nil
        } completion: { [self] found throws(Problem) in
            guard let found else { throw .reportsBuilding }
            export(found, after: [], query, asOf: index, zone, call)
        }
    }
}

extension AssignmentRecord {
    fileprivate var sessionID: SessionID { SessionID(position.session) }
}

extension APICall {
    fileprivate func assignmentQuery(of project: ProjectID) throws(Problem) -> AssignmentQuery {
        let (from, to) = (try moment("from") ?? .min, try moment("to") ?? .max)
        guard from < to else {
            throw .invalidParameter("from", .order, "must be earlier than the parameter to.")
        }
        let cause = try parameter("cause").map { word throws(Problem) in
            guard let cause = AssignmentRecord.causes.first(where: { $0.word == word }) else {
                let words = AssignmentRecord.causes.map(\.word).joined(separator: ", ")
                throw .invalidParameter("cause", .choice, "must be one of \(words).")
            }
            return cause
        }
        let query = AssignmentQuery(
            of: project, agent: try agentFilter, cause: cause, in: from..<to)
        return try positionCursor.map(query.continued) ?? query
    }

    /// The parameter `cursor` of a list of history items.
    var positionCursor: AssignmentRecord.Position? {
        get throws(Problem) {
            guard let cursor = parameter("cursor") else { return nil }
            let parts = cursor.split(separator: ".").map { Int64($0) }
            guard parts.count == 3, let at = parts[0], let session = parts[1],
                let ordinal = parts[2]
            else { throw .badCursor }
            return .init(at: at, session: session, ordinal: ordinal)
        }
    }
}

extension AssignmentRecord.Position {
    /// The cursor of the page after this position.
    var cursor: String { "\(at).\(session).\(ordinal)" }
}
