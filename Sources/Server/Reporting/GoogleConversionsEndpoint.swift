import APIModels
import Base
import HTTPService
import NodeRuntime
import Reports
import Routing
import Storage
import Wire

/// The conversions of a Google destination, as a file that a manager uploads to Google Ads.
extension APIServer {
    /// The default and the longest range of a file, in days.
    private static let conversionDays: (usual: Int64, most: Int64) = (30, 366)

    func downloadConversions(_ call: APICall) throws(Problem) {
        let destination = try managedDestination(call)
        guard destination.settings.kind == .google else {
            throw .invalid("Only a destination of the type google has a CSV file.", .state)
        }
        let span = try conversionSpan(call)
        let scan = ConversionScan(
            destination, state.outcomeTypes(of: destination.project), span: span)
        if let refusal = node.refusalOfChanges { throw refusal }
        try call.hold(quotas.scans)
        let command = ConversionCommand.recordExport(
            destination.id, by: call.caller.agent, from: Text(span.lowerBound.text),
            to: Text(span.upperBound.text))
        recordExport(.conversions(command), call) { [self] in
            send(scan, after: GoogleConversions.header, call)
        }
    }

    private func conversionSpan(_ call: APICall) throws(Problem) -> Range<LogTime> {
        let (usual, most) = Self.conversionDays
        let to = try call.moment("to") ?? logTime.milliseconds + 1
        let from = try call.moment("from") ?? to - usual * Zone.dayMilliseconds
        guard from < to else {
            throw .invalidParameter("from", .order, "must be earlier than the parameter to.")
        }
        guard to - from <= most * Zone.dayMilliseconds else {
            throw .invalidParameter(
                "from", .range, "must be at most \(most) days before the parameter to.")
        }
        return LogTime(milliseconds: from)..<LogTime(milliseconds: to)
    }

    /// Sends the lines of one step, and takes the next when the client is ready for it.
    private func send(_ scan: ConversionScan, after header: [UInt8], _ call: APICall) {
        read(call) { reader throws(StorageError) in
            var scan = scan
            try scan.step(reader)
            return scan
        } completion: { [self] (scan: ConversionScan) in
            // A retired node's empty state knows of no erasure.
            guard !node.isRetired else { return call.respond(Problem.ending) }
            var part = header
            for line in scan.lines where line.isReportable(in: state, at: logTime) {
                part += line.bytes
            }
            let next = { [self] in send(scan, after: [], call) }
            guard part.isEmpty, !scan.isDone else {
                return call.respond(
                    part: part, contentType: "text/csv; charset=utf-8",
                    then: scan.isDone ? nil : next)
            }
            if call.exchange.isOpen { next() }
        }
    }
}
