import APIModels
import Base
import HTTP
import HTTPService
import NodeRuntime
import Replica
import Reports
import Routing
import Storage
import Wire

/// A project's customers from reports.db, for its managers.
extension APIServer {
    /// The most customers on a page, and in one part of a CSV export.
    private static let maxCustomers = 200

    /// A CSV download in progress.
    private struct CustomerExport: Sendable {
        let query: CustomerQuery
        let table: CustomerCSV
        /// reports.db must include this log index.
        let index: UInt64
    }

    func addCustomerListRoutes(_ routes: inout Router) {
        api(.get, "/api/v1/projects/*/customers", &routes) { server, call throws(Problem) in
            try server.listCustomers(call)
        }
    }

    private func listCustomers(_ call: APICall) throws(Problem) {
        let project = try managedProject(call).id
        let (filter, segment) = try selection(in: project, call)
        let text = call.parameter("text")?.unpadded ?? ""
        guard text.utf8.count <= SearchLimits.textBytes else {
            throw .invalidParameter(
                "text", .length, "must be at most \(SearchLimits.textBytes) bytes long.")
        }
        let (schema, zone) = (state.customerSchema(of: project), try call.zone)
        let query = CustomerQuery(
            of: project, schema, filter: filter, text: Text(text), at: logTime)
        if let form = try call.csv {
            let export = CustomerExport(
                query: query, table: CustomerCSV(schema, zone: zone),
                index: min(appliedIndex, stores.state.writtenIndex).rawValue)
            return try begin(export, as: form, of: project, segment: segment, call)
        }
        let limit = try call.number("limit", default: 50, in: 1...APIServer.maxCustomers)
        let (order, isFirst) = (try call.customerOrder, call.parameter("cursor") == nil)
        try call.hold(quotas.scans)
        readReport(call) { store throws(StorageError) in
            let records = try query.records(in: store, order, limit: limit + 1)
            guard isFirst else { return (records, nil) }
            return (
                records, records.count > limit ? try query.count(in: store) : Int64(records.count)
            )
        } completion: { [self] (found: (records: [CustomerRecord], total: Int64?), _) in
            let last = found.records.count > limit ? found.records[limit - 1] : nil
            let page = API.CustomerPage(
                index: "\(appliedIndex)", next: last.map { order.continued(after: $0).cursor },
                total: found.total)
            call.respond(page, with: Array(found.records.prefix(limit))) { [self] record in
                API.ListedCustomer(record, schema, link: record.link.map(state.named), zone: zone)
            }
        }
    }

    /// The resolved filter of a request, and the name of its segment if it has one.
    private func selection(
        in project: ProjectID, _ call: APICall
    ) throws(Problem) -> (CustomerFilter, segment: Text) {
        guard let id = call.parameter("segment") else {
            return (try fitting(try call.customerFilter, project), "")
        }
        guard call.parameter("filter") == nil else {
            throw .invalidParameter("filter", .conflict, "cannot be combined with segment.")
        }
        guard let segment = Int64(id).flatMap({ state.segment(SegmentID($0), of: project) }) else {
            throw .invalidParameter("segment", .reference, "must be the ID of a project's segment.")
        }
        let (filter, mismatch) = state.resolve(segment.filter, in: project)
        if let mismatch { throw .outdatedSegment(mismatch, in: filter) }
        return (filter, segment.name)
    }

    // MARK: CSV

    /// Commits the audit entry of a download, before which nothing may be sent. The command has no
    /// idempotency key, so that a repeated download is recorded again.
    func recordExport(_ command: Command, _ call: APICall, then send: @escaping () -> Void) {
        node.submit(command.given(by: call.caller.token), key: nil) { answer in
            switch answer {
            case .applied(_, .done): send()
            case .applied: call.respond(Problem.forbidden)
            case .refused(.noRoom): call.respond(Problem.disksFull)
            case .refused(.overloaded): call.respond(Problem.overloaded)
            case .refused, .unknown, .readable: call.respond(Problem.noQuorum)
            }
        }
    }

    private func begin(
        _ export: CustomerExport, as form: CSV.Form, of project: ProjectID, segment: Text,
        _ call: APICall
    ) throws(Problem) {
        guard node.level >= .fourth else { throw .needsLevel }
        if let refusal = node.refusalOfChanges { throw refusal }
        try call.hold(quotas.scans)
        readReport(call) { store throws(StorageError) in
            try export.query.count(in: store)
        } completion: { [self] count, _ in
            let command = Command.segments(
                .recordExport(
                    of: project, by: call.caller.agent, customers: count, segment: segment))
            recordExport(command, call) { [self] in
                send(export, .id(), after: form.prefix + export.table.header, call)
            }
        }
    }

    /// Sends one part, and reads the next when the client is ready for it.
    private func send(
        _ export: CustomerExport, _ order: CustomerQuery.Order, after header: [UInt8],
        _ call: APICall
    ) {
        let store = stores.reports
        call.offLoop(in: workers.reports) { () -> [CustomerRecord]? in
            // After an error or a rebuild the download is aborted, so it never looks complete.
            let found = try? export.query.records(in: store, order, limit: APIServer.maxCustomers)
            return store.includes(export.index) ? found : nil
        } completion: { [self] found throws(Problem) in
            guard let found else { throw .reportsBuilding }
            let links = Dictionary(
                uniqueKeysWithValues: Set(found.compactMap(\.link)).map {
                    ($0, state.named($0).name)
                })
            let last = found.count < APIServer.maxCustomers ? nil : found.last
            call.offLoop {
                header + export.table.rows(found, links: links)
            } completion: { [self] part in
                call.respond(
                    part: part, contentType: "text/csv; charset=utf-8",
                    then: last.map { last in
                        { self.send(export, order.continued(after: last), after: [], call) }
                    })
            }
        }
    }
}

extension CustomerQuery.Order {
    fileprivate var cursor: String {
        switch self {
        case .activity(let at, let session): "\(at).\(session)"
        case .id(let user): "\(user)"
        }
    }
}

extension APICall {
    /// The parameter `filter`. An unknown field in it is an error, because ignoring one would
    /// select too many customers.
    fileprivate var customerFilter: CustomerFilter {
        get throws(Problem) {
            guard let json = parameter("filter") else { return CustomerFilter() }
            let bytes = Array(json.utf8)
            // Any failure of the parser has the same remedy.
            guard (try? JSONValue.parse(bytes))?.members != nil else {
                throw .invalidParameter("filter", .format, "must be a JSON object.")
            }
            func decoded() throws(Problem) -> CustomerFilter {
                let (body, unknown) = try JSON.decodeTracking(API.FilterBody.self, from: bytes)
                if let problem = unknown.problem { throw problem }
                return try body.checked()
            }
            return try API.within("filter", decoded())
        }
    }

    fileprivate var customerOrder: CustomerQuery.Order {
        get throws(Problem) {
            switch parameter("order") ?? "activity" {
            case "id": return .id(after: try idCursor ?? 0)
            case "activity":
                guard let cursor = parameter("cursor") else { return .activity() }
                let parts = cursor.split(separator: ".").map { Int64($0) }
                guard parts.count == 2, let at = parts[0], let session = parts[1] else {
                    throw .badCursor
                }
                return .activity(before: at, session: session)
            default: throw .invalidParameter("order", .choice, "must be activity or id.")
            }
        }
    }
}
