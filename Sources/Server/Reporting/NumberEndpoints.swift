import APIModels
import Base
import HTTP
import HTTPService
import Reports
import Routing
import Storage
import Wire

/// Numbers for managers: read from the rows of state.db, in steps on the query thread.
extension APIServer {
    /// The span when none is asked for.
    static let numbersHours: Int64 = 24

    func addNumberRoutes(_ routes: inout Router) {
        api(.get, "/api/v1/projects/*/numbers", &routes) { server, call throws(Problem) in
            try server.countNumbers(call)
        }
    }

    private func countNumbers(_ call: APICall) throws(Problem) {
        let project = try managedProject(call)
        let now = logTime
        let (csv, zone) = (try call.csv, try call.zone)
        let to = try call.moment("to") ?? now.milliseconds
        let from = try call.moment("from") ?? to - APIServer.numbersHours * 3_600_000
        guard from < to else {
            throw .invalid("The parameter from must be earlier than the parameter to.")
        }
        let span = LogTime(milliseconds: from)..<LogTime(milliseconds: to)
        var onlineSince: [AgentID: LogTime] = [:]
        for agent in state.agents { onlineSince[agent.id] = agent.onlineSince }
        let scan = NumbersScan(
            Numbers(of: project.id, in: span, at: now), members: project.members.map(\.agent),
            onlineSince: onlineSince)
        try call.hold(quotas.reports)
        readOn(call, scan, csv: csv, zone: zone)
    }

    private func readOn(_ call: APICall, _ scan: NumbersScan, csv: CSV.Form?, zone: Zone) {
        read(call) { reader throws(StorageError) in
            try scan.step(reader)
        } completion: { [self] goesOn in
            if goesOn { return readOn(call, scan, csv: csv, zone: zone) }
            let numbers = API.Numbers(index: "\(appliedIndex)", scan, in: state, zone: zone)
            if let csv {
                return respondLarge(call, contentType: "text/csv; charset=utf-8") {
                    csv.prefix + numbers.csv
                }
            }
            respondLarge(call) { JSON.encode(numbers) }
        }
    }
}
