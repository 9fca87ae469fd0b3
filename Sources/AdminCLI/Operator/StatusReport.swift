import Base
import Foundation
import HTTP
import Wire

/// `roundhouse status`: asks nodes for `/status` and prints a table or JSON lines.
public enum StatusReport {
    /// How long a node may take to answer.
    static let patience: Duration = .seconds(3)

    private struct Row {
        var address: String
        var body: [UInt8]?
        var problem: String?
    }

    /// Asks every address; 0 when all are ready and agree on a leader, 69 otherwise.
    public static func run(addresses: [String], asJSON: Bool) throws -> Int32 {
        let rows = try addresses.map { try OperationsClient(address: $0, patience: patience) }
            .map(ask)
        let views = rows.map { row in
            row.body.flatMap {
                try? JSONDecoder().decode(StatusView.self, from: Data($0))
            }
        }
        if asJSON {
            for row in rows {
                if let body = row.body {
                    print(String(decoding: body, as: UTF8.self))
                } else {
                    var json = JSONWriter()
                    json.beginObject()
                    json.field("operations", row.address)
                    json.field("error", row.problem ?? "no response")
                    json.endObject()
                    print(String(decoding: json.bytes, as: UTF8.self))
                }
            }
        } else {
            printTable(rows, views)
            // Not below the table, where scripts expect nothing from a cluster without a fault.
            let backups = views.compactMap { $0?.backup }
            for case let warning? in [
                BackupHealth.warning(for: backups), BackupHealth.offSiteWarning(for: backups),
            ] {
                Terminal.complain("warning: \(warning)")
            }
            if let since = views.compactMap({ $0?.restorableSince }).min() {
                Terminal.complain("note: the log archive can restore any minute since \(since)")
            }
            showUpgrade(views.compactMap(\.self))
            for case let view? in views {
                if let warning = view.archive.flatMap(ArchiveHealth.init(rawValue:))?.warning {
                    Terminal.complain("warning: node \(view.node): \(warning)")
                }
            }
        }
        let leaders = Set(views.map { $0?.leader })
        return views.contains { $0?.ready != true } || leaders.count != 1 || leaders.contains(nil)
            ? EX_UNAVAILABLE : 0
    }

    private static func ask(_ client: OperationsClient) -> Row {
        let address = "\(client.target)"
        do {
            let response = try client.exchange(
                HTTPRequest(method: .get, target: "/status", headers: ["Host": address]))
            guard response.status == 200 else {
                return Row(address: address, problem: "HTTP status \(response.status)")
            }
            return Row(address: address, body: response.body)
        } catch {
            return Row(address: address, problem: "\(error)")
        }
    }

    /// Says when a rollback stops working, if a member supports a higher level.
    static func showUpgrade(_ views: [StatusView]) {
        // A node that is not ready may not have applied the raise yet.
        guard let view = views.filter(\.ready).max(by: { $0.level < $1.level }) else { return }
        let level = max(view.level, FeatureLevel.oldestServed.rawValue)
        let behind = view.membership.filter { $0.newestLevel ?? 0 <= level }
        guard behind.count < view.membership.count else { return }
        let time =
            views.compactMap(\.levelRisesAt).min().map { "at \($0)" }
            ?? "once every member is connected and has been upgraded for 72 hours"
        Terminal.complain(
            "note: the feature level rises by itself \(time); a rollback works until then")
        for member in behind {
            let why =
                member.isReachable ? "not upgraded, or held back by `newestLevel`" : "not connected"
            Terminal.complain("note: the feature level waits for node \(member.node): \(why)")
        }
    }

    /// What the nodes that responded know about the trouble of any member.
    private static func memberNotes(_ views: [StatusView]) -> [String] {
        let reports = views.flatMap { view in view.membership.map { (by: view.node, member: $0) } }
        let now = ISO8601DateFormatter().string(from: Date())
        return Set(reports.map(\.member.node)).sorted().flatMap { id in
            let about = reports.filter { $0.member.node == id }
            var notes: [String] = []
            let cutOff = about.filter { !$0.member.isReachable }.map { "node \($0.by)" }
            if !cutOff.isEmpty {
                notes.append("is unreachable from \(cutOff.joined(separator: " and "))")
            }
            // The table has the nodes that responded.
            if !views.contains(where: { $0.node == id }),
                let unready = about.first(where: { $0.member.isReady == false })?.member
            {
                notes.append("is not ready" + (unready.reason.map { ": \($0)" } ?? ""))
            }
            let best = about.first { $0.by == id } ?? about.first { $0.member.isReachable }
            if let expiry = best?.member.certificateExpiresAt {
                notes.append(
                    "its certificate \(expiry < now ? "expired" : "expires") on "
                        + "\(expiry.prefix(10)); see `roundhouse certificate renew`")
            }
            return notes.map { "node \(id): \($0)" }
        }
    }

    private static func printTable(_ rows: [Row], _ views: [StatusView?]) {
        let heads = [
            "NODE", "ROLE", "TERM", "LAST", "COMMIT", "APPLIED", "DURABLE", "LAG", "LEVEL", "DISK",
            "READY",
        ]
        let leader = views.compactMap { $0 }.first { $0.role == "leader" }
        var table: [[String]] = [heads]
        for (row, view) in zip(rows, views) {
            guard let view else {
                table.append([row.address, row.problem ?? "not a status of release 0.6.0 or later"])
                continue
            }
            let lag =
                leader?.members.first { $0.id == view.node }.map { "\($0.lag)" } ?? "-"
            table.append([
                "\(view.node)", view.role, "\(view.term)", "\(view.last)", "\(view.commit)",
                "\(view.applied)", "\(view.durable)", view.role == "leader" ? "0" : lag,
                "\(view.level) of \(view.newestLevel)", view.disk,
                view.ready ? "yes" : "no: \(view.reason ?? "")",
            ])
        }
        let widths = heads.indices.map { column in
            table.filter { $0.count == heads.count }.map { $0[column].count }.max() ?? 0
        }
        for line in table {
            let cells = line.enumerated().map { column, cell in
                line.count < heads.count || column == heads.count - 1
                    ? cell : cell.padding(toLength: widths[column], withPad: " ", startingAt: 0)
            }
            print(cells.joined(separator: "  "))
        }
        for note in memberNotes(views.compactMap(\.self)) { print(note) }
        // Every node reports every clock.
        let clockNotes = Set(views.flatMap { $0?.clockNotes ?? [] })
        for note in clockNotes.sorted() { print(note) }
        for view in views.compactMap(\.self) {
            if view.isRehearsal == true {
                print("node \(view.node): belongs to a rehearsal and contacts no outside service")
            }
            for note in view.storageNotes { print("node \(view.node): \(note)") }
            if view.lastErasure > view.erasedThrough {
                print(
                    "node \(view.node): its files still contain data erased at index "
                        + "\(view.lastErasure); its log is compacted through index \(view.base)")
            }
        }
    }
}
