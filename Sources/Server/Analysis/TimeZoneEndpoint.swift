import APIModels
import Base

/// `GET /api/v1/time-zone`: a zone's offsets by this node's data. The console uses them instead of
/// the browser's, so that its days and times agree with those of the reports.
extension StatisticsHandlers {
    private static let offsetDaysBack: Int64 = 3660
    private static let offsetDaysAhead: Int64 = 732

    private struct ZoneOffsets: Encodable {
        struct Period: Encodable {
            var from: String
            var offsetSeconds: Int64
        }
        var periods: [Period]
        var until: String
    }

    func showTimeZone(_ call: APICall) throws(Problem) {
        let zone = try call.zone
        let today = Zone.utc.day(of: logTime.milliseconds)
        let from = (today - Self.offsetDaysBack) * Zone.dayMilliseconds
        let until = (today + Self.offsetDaysAhead) * Zone.dayMilliseconds
        call.offLoop {
            [from] + zone.changes(in: from..<until)
        } completion: { starts in
            let periods = starts.map {
                ZoneOffsets.Period(
                    from: Zone.utc.text($0), offsetSeconds: zone.offset(at: $0) / 1000)
            }
            call.respond(ZoneOffsets(periods: periods, until: Zone.utc.text(until)))
        }
    }
}
