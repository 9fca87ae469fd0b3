import APIModels
import Base
import HTTPService
import Reports
import Routing
import Storage

/// The audit log: who changed what of the configuration, and who signed in, newest first.
struct AuditHandlers: Handlers {
    let context: APIContext

    /// The most lines on a page.
    private static let maxLines = 500

    func addRoutes(to routes: Routes) {
        routes.api(.get, "/audit", scope: .read, listAudit)
    }

    private func listAudit(_ call: APICall) throws(Problem) {
        guard call.managesAnything else { throw .forbidden }
        let log = try call.choice("log", of: AuditLog.allCases, \.rawValue) ?? .changes
        guard log == .changes || call.caller.isAdmin else { throw .forbidden }
        let (csv, zone) = (try call.csv, try call.zone)
        let limit =
            csv != nil ? .max - 1 : try call.number("limit", default: 100, in: 1...Self.maxLines)
        let before = try call.idCursor
        let actor: AgentID? = try call.id(named: "actor")
        let project: ProjectID? = try call.id(named: "project")
        if let project {
            guard !state.permissions(of: call.caller.agent, in: project).isEmpty else {
                throw .notFound
            }
            guard call.mayManage(project) else { throw .forbidden }
        }
        let managed = Set(state.projects.map(\.id).filter { call.mayManage($0) })
        // One more than a page holds tells that there is a next one.
        let found = state.auditLines(in: log, before: before, actor: actor, limit: limit + 1) {
            of in
            if let project { return of == project }
            guard let of else { return call.caller.isAdmin }
            return managed.contains(of)
        }
        let next = found.count > limit ? found[limit - 1] : nil
        let page = API.Page<String>(index: "\(appliedIndex)", items: [], next: next.map { "\($0)" })
        try call.reserve(bytes: found.count * MemoryLayout<Int64>.size)
        let format: AuditFormat = csv.map { .csv(start: $0) } ?? .json(JSONList(page))
        stream(found.prefix(limit), of: log, as: format, in: zone, call)
    }

    /// Sends lines a part at a time. The query thread reads and encodes them; the loop adds names.
    private func stream(
        _ wanted: ArraySlice<Int64>, of log: AuditLog, as format: AuditFormat, in zone: Zone,
        _ call: APICall
    ) {
        call.read { reader throws(StorageError) in
            try reader.auditLines(wanted, of: log)
        } completion: { lines, rest in
            let views = lines.map { API.AuditView($0.index, $0.line, in: state, zone: zone) }
                .map { call.caller.seesURLSecrets ? $0 : $0.withoutURLSecrets }
            call.offLoop { () -> ([UInt8], AuditFormat) in
                var format = format
                let part = format.encode(views, isLast: rest.isEmpty)
                return (part, format)
            } completion: { part, format in
                call.respond(
                    part: part, contentType: format.contentType,
                    then: rest.isEmpty ? nil : { stream(rest, of: log, as: format, in: zone, call) }
                )
            }
        }
    }
}

/// The encoder of an audit response, with its position between two parts.
private enum AuditFormat: Sendable {
    /// `start` is nil once the header row is written.
    case csv(start: CSV.Form?)
    case json(JSONList)

    var contentType: String {
        switch self {
        case .csv: CSV.contentType
        case .json: "application/json"
        }
    }

    mutating func encode(_ lines: [API.AuditView], isLast: Bool) -> [UInt8] {
        switch self {
        case .csv(let start):
            self = .csv(start: nil)
            let header = start.map { $0.prefix + CSV.bytes([API.AuditView.columns]) } ?? []
            return header + CSV.bytes(lines.flatMap(\.rows))
        case .json(var list):
            for line in lines { list.append(line) }
            let part = list.takePart(isLast: isLast)
            self = .json(list)
            return part
        }
    }
}

extension StateReader {
    /// Reads the first of these lines, enough for one part of a response.
    fileprivate func auditLines(
        _ wanted: ArraySlice<Int64>, of log: AuditLog
    ) throws(StorageError) -> (lines: [(index: Int64, line: AuditLine)], rest: ArraySlice<Int64>) {
        var lines: [(index: Int64, line: AuditLine)] = []
        var rest = wanted
        var size = AnswerSize(most: HTTPFront.partBytes)
        while !size.isFull, let index = rest.popFirst() {
            // A line that was evicted meanwhile, or is from a newer release, is skipped.
            let value = try row(log.table, major: index) ?? []
            size.add(value)
            if let line = try? AuditLine(value: value) { lines.append((index, line)) }
        }
        return (lines, rest)
    }
}
