import APIModels
import Base
import NodeRuntime
import Reports
import Routing
import Storage
import Wire

/// The conversions of a Google destination, as a file that a manager uploads to Google Ads.
extension ConversionHandlers {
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
        call.recordExport(.conversions(command)) {
            send(scan, after: GoogleConversions.header, call)
        }
    }

    private func conversionSpan(_ call: APICall) throws(Problem) -> Range<LogTime> {
        let (usual, most) = Self.conversionDays
        let span = try call.span(milliseconds: usual * Zone.dayMilliseconds, until: logTime)
        let (from, to) = (span.lowerBound, span.upperBound)
        // Only whole days count, because a leap year is longer if its zone puts the clocks back.
        guard (to - from) / Zone.dayMilliseconds <= most else {
            throw .invalidParameter(
                "from", .range, "must be at most \(most) days before the parameter to.")
        }
        return LogTime(milliseconds: from)..<LogTime(milliseconds: to)
    }

    /// Sends the lines of one step, and takes the next when the client is ready for it.
    private func send(_ scan: ConversionScan, after header: [UInt8], _ call: APICall) {
        call.read { reader throws(StorageError) in
            var scan = scan
            try scan.step(reader)
            return scan
        } completion: { (scan: ConversionScan) in
            // A retired node's empty state knows of no erasure.
            guard !node.isRetired else { return call.respond(Problem.ending) }
            var part = header
            for line in scan.lines where line.isReportable(in: state, at: logTime) {
                part += line.bytes
            }
            let next = { send(scan, after: [], call) }
            guard part.isEmpty, !scan.isDone else {
                return call.respond(
                    part: part, contentType: CSV.contentType, then: scan.isDone ? nil : next)
            }
            if call.exchange.isOpen { next() }
        }
    }
}
