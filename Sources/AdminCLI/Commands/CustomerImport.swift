import Base
import Foundation
import HTTP
import Wire

/// `customer import`: sends a CSV file, and sends it again from the last reported row if a node
/// fails.
struct CustomerImport {
    /// How long the import may make no progress before the command gives up.
    private static let patience: Duration = .seconds(120)
    private static let retrySeconds: UInt32 = 1
    /// The rejected rows that a table shows. `--json` has all that the node lists.
    private static let shownRejections = 100
    private static let counts = ["created", "updated", "unchanged", "rejectedCount"]

    private let client: AdminClient
    private let output: AdminOutput
    private let bytes: [UInt8]
    /// With the options, and ready for one more parameter.
    private let path: String

    init(_ file: String, into project: String, _ command: AdminCommand) throws {
        (client, output) = (command.client, command.output)
        var query = [
            ("dateOrder", command.arguments.options["date-order"]),
            ("decimalMark", command.arguments.options["decimal-mark"]),
        ]
        if let pairs = command.arguments.all["map"] {
            query.append(("mapping", try Self.mapping(pairs)))
        }
        query.append(("optOutValues", try Self.optOutValues(command.arguments)))
        path =
            "/api/v1/projects/\(project)/customers/import?"
            + query.compactMap { name, value in value.map { "\(name)=\(URLEncoding.string($0))&" } }
            .joined()
        bytes = try TextFile.bytes(of: file)
    }

    private static func mapping(_ pairs: [String]) throws -> String {
        let members = try pairs.map { pair in
            guard let sign = pair.lastIndex(of: "=") else {
                throw Arguments.Problem(
                    description: "--map must be COLUMN=TARGET, such as 'User ID=telegramId'")
            }
            let (column, target) = (pair[..<sign], pair[sign...].dropFirst())
            return JSONValue.Member(Text(column.unpadded), .text(Text(target.unpadded)))
        }
        return String(decoding: JSONValue.object(members).serialized(), as: UTF8.self)
    }

    private static func optOutValues(_ arguments: Arguments) throws -> String? {
        var columns: [String: [JSONValue.Member]] = [:]
        for (option, isOut) in [("opted-in", false), ("opted-out", true)] {
            for pair in arguments.all[option] ?? [] {
                guard let sign = pair.firstIndex(of: "=") else {
                    throw Arguments.Problem(
                        description: "--\(option) must be COLUMN=VALUE, such as Status=paused")
                }
                let value = Text(pair[sign...].dropFirst().unpadded)
                columns[pair[..<sign].unpadded, default: []].append(.init(value, .bool(isOut)))
            }
        }
        guard !columns.isEmpty else { return nil }
        let members = columns.map { JSONValue.Member(Text($0.key), .object($0.value)) }
        return String(decoding: JSONValue.object(members).serialized(), as: UTF8.self)
    }

    /// Prints the mapping, the first rows and what the import would create and reject.
    func preview() throws {
        let preview = try client.upload(path + "preview=1", bytes, type: "text/csv")
        if output.isJSON { return output.show(preview) }
        let list = { (name: String) in preview[name]?.elements ?? [] }
        output.list(
            list("columns"),
            [.init("#", "number"), .init("COLUMN", "header"), .init("IMPORTED AS", "target")])
        guard list("columns").contains(where: { $0["target"]?.string == "telegramId" }) else {
            throw AdminFailure(
                "the file has no column of Telegram IDs; name it with --map 'COLUMN=telegramId'",
                code: EX_DATAERR)
        }
        output.print("")
        let fields = list("columns").compactMap { $0["target"]?.string }
            .filter { $0.hasPrefix("fields.") }.map { String($0.prefix { $0 != ":" }) }
        let paths = ["line", "telegramId", "name", "username", "language", "tags", "unsubscribed"]
        let activity = ["lastActiveAt"].filter { name in list("sample").contains { $0[name] != nil }
        }
        output.list(list("sample"), (paths + activity + fields).map { .init($0.uppercased(), $0) })
        output.print("")
        for tag in list("newTags") { output.print("new tag: \(TextTable.cell(tag))") }
        for field in list("newFields") {
            output.print(
                "new field: \(TextTable.cell(field["key"])) (\(TextTable.cell(field["type"])))")
        }
        for field in list("newChoices") {
            output.print(
                "new choices of \(TextTable.cell(field["field"])): "
                    + TextTable.cell(field["choices"]))
        }
        let count = { (name: String) in preview[name]?.int ?? 0 }
        for column in list("optOuts") {
            let values = (column["values"]?.elements ?? []).filter { $0["optedOut"] == true }
            for value in values {
                output.print(
                    "opted out: \(TextTable.cell(column["header"]))="
                        + "\(TextTable.cell(value["value"])) (\(TextTable.cell(value["count"])))")
            }
        }
        output.warn(list("warnings"))
        showRejected(list("rejected"), of: count("rejectedCount"))
        output.print(
            "\(count("rows")) rows: \(count("valid") - count("existing")) new customers, "
                + "\(count("existing")) existing, \(count("rejectedCount")) rejected")
        output.print("dry run: nothing was changed")
    }

    /// What the requests of one import have reported.
    private struct Tally {
        var counts: [String: Int64] = [:]
        var rejected: [JSONValue] = []
        var warnings: [JSONValue] = []
        var processed: Int64 = 0
        var checkedIndex: String?
    }

    /// Imports the file. Fails after the summary if any row was rejected.
    func run() throws {
        let me = try client.get("/api/v1/me")
        let nodes = me["nodes"]?.elements?.compactMap(\.string) ?? []
        var (tally, failures, lastProgress) = (Tally(), 0, ContinuousClock.now)
        // A proxy that buffers the file, or a failed request, hides when the upload began.
        tally.checkedIndex = me["index"]?.string
        while true {
            let before = tally.processed
            do {
                try send(&tally)
                break
            } catch let failure as AdminFailure where failure.isTransient {
                if tally.processed > before { lastProgress = .now }
                guard lastProgress.duration(to: .now) < Self.patience else { throw failure }
                Terminal.complain("\(failure); resuming after \(tally.processed) rows")
                sleep(Self.retrySeconds)
                failures += 1
                client.use(failures, of: nodes)
            }
        }
        let count = { (name: String) in tally.counts[name] ?? 0 }
        if output.isJSON {
            let counts = Self.counts.map { JSONValue.Member(Text($0), .int(count($0))) }
            output.show(
                .object(
                    counts + [
                        .init("rejected", .array(tally.rejected)),
                        .init("warnings", .array(tally.warnings)),
                    ]))
        } else {
            output.warn(tally.warnings)
            showRejected(tally.rejected, of: count("rejectedCount"))
            output.print(
                "\(count("created")) created, \(count("updated")) updated, "
                    + "\(count("unchanged")) unchanged, \(count("rejectedCount")) rejected")
        }
        guard count("rejectedCount") == 0 else {
            throw AdminFailure(
                "some rows were rejected; correct them and import the file again", code: EX_DATAERR)
        }
    }

    /// Makes one request, and adds what it reports.
    private func send(_ tally: inout Tally) throws {
        // A request that skips no row lists the file's rejected rows again.
        if tally.processed == 0 { (tally.rejected, tally.counts["rejectedCount"]) = ([], 0) }
        let progress = ProgressLine()
        var (last, rejected) = (JSONValue.null, [JSONValue]())
        var warnings = tally.warnings
        defer {
            tally.warnings = warnings
            progress.clear()
            tally.rejected += rejected
            tally.processed = last["processed"]?.int ?? tally.processed
            tally.checkedIndex = last["checkedIndex"]?.string ?? tally.checkedIndex
            for name in Self.counts { tally.counts[name, default: 0] += last[name]?.int ?? 0 }
        }
        progress.show("Reading the file")
        let checked = tally.checkedIndex.map { "checkedIndex=\($0)&" } ?? ""
        try client.upload(path + checked + "skip=\(tally.processed)", bytes, type: "text/csv") {
            line in
            last = line
            warnings = line["warnings"]?.elements ?? warnings
            rejected += line["rejected"]?.elements ?? []
            progress.show("Importing", line["processed"]?.int ?? 0, of: line["total"]?.int ?? 0)
        }
        if let error = last["error"], let status = error["status"]?.int {
            let response = HTTPResponse(
                status: Int(status), contentType: "application/json", body: error.serialized())
            var failure = AdminFailure(response, of: "the import")
            // A script that repeated this import would add the erased customer again.
            if failure.errorCode == "import_interrupted" { failure.code = EX_DATAERR }
            throw failure
        }
        guard last["done"]?.bool == true else {
            throw AdminFailure("the response ended before the import did", code: EX_PROTOCOL)
        }
    }

    private func showRejected(_ rows: [JSONValue], of total: Int64) {
        guard !rows.isEmpty else { return }
        let shown = Array(rows.prefix(Self.shownRejections))
        output.list(
            shown,
            [
                .init("REJECTED LINE", "line"), .init("COLUMN", "column"), .init("VALUE", "value"),
                .init("REASON", "detail"),
            ])
        guard total > shown.count else { return }
        output.print("and \(total - Int64(shown.count)) more; --json lists up to 10,000")
    }
}
