import APIModels
import Base
import HTTP
import HTTPService
import Reports
import Routing
import Storage
import Wire

/// Reports on links, for managers of their projects: what is in state.db, read in steps on the
/// query thread.
extension APIServer {
    /// Bounds of reports.
    enum ReportLimits {
        /// The longest window of unique clicks, in hours.
        static let uniqueHours = 24 * 366
    }

    func addReportRoutes(_ routes: inout Router) {
        api(.get, "/api/v1/links/*/report", &routes) { server, call throws(Problem) in
            try server.reportLink(call)
        }
        api(.get, "/api/v1/projects/*/links/report", &routes) { server, call throws(Problem) in
            try server.compareLinks(call)
        }
        api(.get, "/api/v1/links/*/clicks", &routes) { server, call throws(Problem) in
            try server.listClicks(call)
        }
    }

    // MARK: Counting

    private func reportLink(_ call: APICall) throws(Problem) {
        let link = try managedLink(call)
        var question = try LinkQuestion(call)
        question.keptSince = state.clicksKeptSince(on: link.id, at: logTime)
        let scan = ReportScan(
            ClickReport([link.id], in: question.span, by: question.property, zone: question.zone))
        try call.hold(quotas.reports)
        readOn(call, scan, question) { [question] index in
            API.LinkReport(
                index: index, link.id, scan, uniqueHours: question.uniqueHours,
                keptSince: question.keptSince)
        }
    }

    /// All links of a project side by side.
    private func compareLinks(_ call: APICall) throws(Problem) {
        let project = try managedProject(call)
        var question = try LinkQuestion(call)
        question.keptSince = project.settings.clicksKeptSince(at: logTime)
        let links = state.links.filter { $0.settings.project == project.id }
        let scan = ReportScan(
            ClickReport(Set(links.map(\.id)), in: question.span, by: .link))
        try call.hold(quotas.reports)
        readOn(call, scan, question) { [question] index in
            API.LinksReport(
                index: index, project.id, links, scan,
                uniqueHours: question.uniqueHours, keptSince: question.keptSince,
                zone: question.zone)
        }
    }

    private func readOn<Report: Encodable & Sendable & ReportTables>(
        _ call: APICall, _ scan: ReportScan, _ question: LinkQuestion,
        _ report: @escaping @Sendable (_ index: String) -> Report
    ) {
        let window = Int64(question.uniqueHours) * 3_600_000
        read(call) { reader throws(StorageError) in
            let goesOn = try scan.step(reader)
            // Sorting a million clicks would hold the loop up.
            if !goesOn { scan.finish(windowMilliseconds: window) }
            return goesOn
        } completion: { [self] goesOn in
            if goesOn { return readOn(call, scan, question, report) }
            let index = "\(appliedIndex)"
            guard let table = question.table else {
                return respondLarge(call) { JSON.encode(report(index)) }
            }
            respondLarge(call, contentType: "text/csv; charset=utf-8") {
                table.form.prefix + CSV.bytes(report(index).rows(table.part))
            }
        }
    }
}

/// What a report is asked for.
struct LinkQuestion {
    private let asked: Range<Int64>
    let property: ClickReport.Property?
    let uniqueHours: Int
    /// The part that is asked for as a table; nil: all of it, as JSON.
    let table: (part: ReportPart, form: CSV.Form)?
    let zone: Zone
    /// From when on clicks are kept; nil: all are.
    var keptSince: LogTime?

    /// What is asked for, as far as clicks are kept: some that are too old may still be there.
    var span: Range<Int64> {
        guard let since = keptSince?.milliseconds else { return asked }
        return asked.clamped(to: since ..< .max)
    }

    init(_ call: APICall) throws(Problem) {
        let from = try call.moment("from") ?? .min
        let to = try call.moment("to") ?? .max
        guard from < to else {
            throw .invalid("The parameter from must be earlier than the parameter to.")
        }
        asked = from..<to
        property = try call.parameter("by").map { word throws(Problem) in
            guard let property = ClickReport.Property(rawValue: word), property != .link else {
                let words = ClickReport.Property.allCases.filter { $0 != .link }
                    .map(\.rawValue).joined(separator: ", ")
                throw .invalid("The parameter by must be one of \(words).")
            }
            return property
        }
        uniqueHours = try call.number(
            "uniqueHours", default: 24, in: 1...APIServer.ReportLimits.uniqueHours)
        let part = try call.parameter("what").map { word throws(Problem) in
            guard let part = ReportPart(rawValue: word) else {
                let words = ReportPart.allCases.map(\.rawValue).joined(separator: ", ")
                throw .invalid("The parameter what must be one of \(words).")
            }
            return part
        }
        table = try call.csv.map { (part: part ?? .breakdown, form: $0) }
        zone = try call.zone
    }
}
