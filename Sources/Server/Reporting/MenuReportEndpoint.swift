import APIModels
import Base
import HTTPService
import Reports
import Routing
import Storage

/// How many conversations reach and leave each step of a menu, from reports.db.
extension APIServer {
    private static let menuReportMilliseconds: Int64 = 7 * 86_400_000

    func reportOnMenu(_ call: APICall) throws(Problem) {
        let project = try managedProject(call)
        // The end is exclusive, and the latest visit can have the present log time.
        let to = try call.moment("to") ?? logTime.milliseconds + 1
        let from = try call.moment("from") ?? to - APIServer.menuReportMilliseconds
        guard from < to else {
            throw .invalidParameter("from", .order, "must be earlier than the parameter to.")
        }
        let query = MenuQuery(of: project.id, in: from..<to)
        try call.hold(quotas.reports)
        readReport(call) { store throws(StorageError) in
            try query.counts(in: store)
        } completion: { counts, _ in
            call.respond(API.MenuReport(counts, in: from..<to))
        }
    }
}
