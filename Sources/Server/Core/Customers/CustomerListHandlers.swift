import APIModels
import Base
import NodeRuntime
import Reports
import Routing
import Storage
import Wire

/// A project's customers from reports.db, for its managers.
struct CustomerListHandlers: Handlers {
    let context: APIContext
    let segments: SegmentHandlers

    /// The most customers on a page, and in one part of a CSV export.
    private static let maxCustomers = 200

    /// A CSV download in progress.
    private struct CustomerExport: Sendable {
        let project: ProjectID
        let query: CustomerQuery
        let table: CustomerCSV
        /// reports.db must include this log index.
        let index: UInt64
        /// The customers who get a row even without a session, because an unsubscribe outlasts
        /// retention. Nil if the selection excludes such customers.
        let unsubscribed: UnsubscribedCustomers?

        /// The next customers after a Telegram ID.
        func records(in store: ReportStore, after user: Int64) throws(StorageError)
            -> [CustomerRecord]
        {
            let limit = CustomerListHandlers.maxCustomers
            let listed = try query.records(in: store, .id(after: user), limit: limit)
            guard let unsubscribed else { return listed }
            let others = Set(unsubscribed.ascending(after: user, limit: limit)).subtracting(
                listed.map(\.user))
            let all = listed + others.map(CustomerRecord.init(onlyID:))
            return Array(all.sorted { $0.user < $1.user }.prefix(limit))
        }
    }

    func addRoutes(to routes: Routes) {
        routes.api(.get, "/projects/*/customers", scope: .read, listCustomers)
    }

    private func listCustomers(_ call: APICall) throws(Problem) {
        let project = try call.managedProject().id
        let (filter, segment) = try selection(in: project, call)
        let text = call.parameter("text")?.unpadded ?? ""
        try SearchHandlers.checkLength(of: text)
        let (schema, zone) = (state.customerSchema(of: project), try call.zone)
        let selected = CustomerSelection(
            filter, text: Text(text), isUnsubscribed: try call.unsubscribed)
        let query = CustomerQuery(selected, of: project, in: state, at: logTime)
        if let form = try call.csv {
            let unsubscribed = state.unsubscribedCustomers(of: project)
            let hasChats = state.decidedChatCount(in: project) > 0
            var logins: [AgentID: String]?
            if state.project(project)?.settings.dedicatedAgents == true {
                logins = Dictionary(
                    uniqueKeysWithValues: state.agents.map { ($0.id, $0.login.string) })
            }
            let table = CustomerCSV(
                schema, unsubscribed: unsubscribed, hasChats: hasChats, logins: logins, zone: zone)
            let hasAllUnsubscribed =
                filter == CustomerFilter() && text.isEmpty && selected.isUnsubscribed != false
            let export = CustomerExport(
                project: project, query: query, table: table,
                index: min(appliedIndex, stores.state.writtenIndex).rawValue,
                unsubscribed: hasAllUnsubscribed ? unsubscribed : nil)
            return try begin(export, as: form, of: project, segment: segment, call)
        }
        let limit = try call.number("limit", default: 50, in: 1...Self.maxCustomers)
        let (order, isFirst) = (try call.customerOrder, call.parameter("cursor") == nil)
        try call.hold(quotas.scans)
        call.readReport { store throws(StorageError) in
            let records = try query.records(in: store, order, limit: limit + 1)
            guard isFirst else { return (records, nil) }
            return (
                records, records.count > limit ? try query.count(in: store) : Int64(records.count)
            )
        } completion: { (found: (records: [CustomerRecord], total: Int64?), _) in
            let last = found.records.count > limit ? found.records[limit - 1] : nil
            let page = API.CustomerPage(
                index: "\(appliedIndex)", next: last.map { order.continued(after: $0).cursor },
                total: found.total)
            call.respond(page, with: Array(found.records.prefix(limit))) { record in
                let chat = Chat(project: project, user: record.user)
                return API.ListedCustomer(
                    record, state.origin(of: chat), schema, link: record.link.map(state.named),
                    dedicatedAgent: state.view(dedicatedAgent: record.dedicatedAgent, in: project),
                    unsubscriber: state.unsubscriber(of: chat), zone: zone)
            }
        }
    }

    /// The resolved filter of a request, and the name of its segment if it has one.
    private func selection(
        in project: ProjectID, _ call: APICall
    ) throws(Problem) -> (CustomerFilter, segment: Text) {
        guard let id = call.parameter("segment") else {
            return (try segments.fitting(try call.customerFilter, project), "")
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

    private func begin(
        _ export: CustomerExport, as form: CSV.Form, of project: ProjectID, segment: Text,
        _ call: APICall
    ) throws(Problem) {
        if let refusal = node.refusalOfChanges { throw refusal }
        try call.hold(quotas.scans)
        let listed = CustomerQuery(
            listedIn: state.unsubscribedCustomers(of: project), of: project,
            state.customerSchema(of: project), at: logTime)
        call.readReport { store throws(StorageError) -> Int64 in
            let count = try export.query.count(in: store)
            guard let unsubscribed = export.unsubscribed?.count, unsubscribed > 0 else {
                return count
            }
            return try count + Int64(unsubscribed) - listed.count(in: store)
        } completion: { count, _ in
            let command = Command.segments(
                .recordExport(
                    of: project, by: call.caller.agent, customers: count, segment: segment))
            call.recordExport(command) {
                send(export, after: 0, header: form.prefix + export.table.header, call)
            }
        }
    }

    /// Sends one part, and reads the next when the client is ready for it.
    private func send(
        _ export: CustomerExport, after user: Int64, header: [UInt8],
        _ call: APICall
    ) {
        let store = stores.reports
        call.offLoop(in: workers.reports) { () -> [CustomerRecord]? in
            // After an error or a rebuild the download is aborted, so it never looks complete.
            let found = try? export.records(in: store, after: user)
            return store.includes(export.index) ? found : nil
        } completion: { page throws(Problem) in
            guard let page else { throw .reportsBuilding }
            // A customer may have been erased since the download began.
            let unsubscribed = state.unsubscribedCustomers(of: export.project)
            let found = page.filter { $0.session.rawValue != 0 || unsubscribed.lists($0.user) }
            let links = Dictionary(
                uniqueKeysWithValues: Set(found.compactMap(\.link)).map {
                    ($0, state.named($0).name)
                })
            let last = page.count < Self.maxCustomers ? nil : page.last
            let origins = found.map {
                state.origin(of: Chat(project: export.project, user: $0.user))
            }
            call.offLoop {
                header + export.table.rows(found, origins: origins, links: links)
            } completion: { part in
                call.respond(
                    part: part, contentType: CSV.contentType,
                    then: last.map { last in
                        { send(export, after: last.user.rawValue, header: [], call) }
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
                try JSON.decode(API.FilterBody.self, from: bytes).checked()
            }
            return try API.within("filter", decoded())
        }
    }

    fileprivate var unsubscribed: Bool? {
        get throws(Problem) {
            guard let word = parameter("unsubscribed") else { return nil }
            guard let flag = Bool(word) else {
                throw .invalidParameter("unsubscribed", .choice, "must be true or false.")
            }
            return flag
        }
    }

    fileprivate var customerOrder: CustomerQuery.Order {
        get throws(Problem) {
            switch parameter("order") ?? "activity" {
            case "id": return .id(after: try idCursor ?? 0)
            case "activity":
                guard let numbers = try cursor(of: 2, separator: ".") else { return .activity() }
                return .activity(before: numbers[0], session: numbers[1])
            default: throw .invalidParameter("order", .choice, "must be activity or id.")
            }
        }
    }
}
