import APIModels
import Base
import Routing
import Storage

/// A link's clicks, page by page in the order of their keys.
///
/// The clicks of all links share one table. A page is read in steps on the query thread until it is
/// full or the table ends, so neither its size nor its cursor depends on other links' clicks.
extension LinkReportHandlers {
    /// Most clicks on a page.
    private static let maxPageClicks = 500
    /// Rows read in one step.
    private static let stepClicks = 1000

    private struct ClickPage: Sendable {
        var clicks: [Click] = []
        /// The last row that was read; nil before the first and after the end of the table.
        var position: (major: Int64, minor: Int64)?
    }

    func listClicks(_ call: APICall) throws(Problem) {
        let link = try call.managedLink().id
        let limit = try call.number("limit", default: 100, in: 1...Self.maxPageClicks)
        let malformed = Problem.invalidParameter(
            "cursor", .format, "must be the value of `next` from a previous page.")
        let start = try call.cursor(of: 2, separator: ".", or: malformed).map { ($0[0], $0[1]) }
        let zone = try call.zone
        try call.hold(quotas.scans)
        fill(ClickPage(position: start), on: link, limit: limit, zone: zone, call)
    }

    private func fill(_ page: ClickPage, on link: LinkID, limit: Int, zone: Zone, _ call: APICall) {
        call.read { reader throws(StorageError) in
            var page = page
            let rows = try reader.scan(.click, after: page.position, limit: Self.stepClicks)
            for row in rows {
                page.position = (row.major, row.minor)
                // The checksum held, so a row that does not decode is from a newer release.
                guard let click = try? Click(value: row.value), click.link == link else { continue }
                page.clicks.append(click)
                if page.clicks.count == limit { return page }
            }
            if rows.count < Self.stepClicks { page.position = nil }
            return page
        } completion: { page in
            if page.clicks.count < limit, page.position != nil {
                guard call.exchange.isOpen else { return }
                return fill(page, on: link, limit: limit, zone: zone, call)
            }
            call.respond(
                items: page.clicks, next: page.position.map { "\($0.major).\($0.minor)" },
                view: { API.ClickView($0, zone: zone) })
        }
    }
}
