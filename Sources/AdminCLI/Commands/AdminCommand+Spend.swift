import Base
import Glibc
import HTTP
import Wire

/// `link import-spend`.
extension AdminCommand {
    /// The API's parameter for each option.
    private static let spendParameters = [
        "totals": "possibleTotals", "skip-lines": "skipLines", "count-lines": "countLines",
        "link": "link", "currency": "currency", "date-order": "dateOrder",
        "decimal-mark": "decimalMark", "unknown-links": "unknownLinks",
    ]

    /// Previews the file, and imports it unless a possible total is undecided.
    func importSpend(_ file: String, into project: String) throws {
        var options = arguments.options
        options["link"] = try options["link"].map { try id($0, in: "/api/v1/links", by: ["code"]) }
        for name in ["skip-lines", "count-lines"] {
            options[name] = arguments.all[name]?.joined(separator: ",")
        }
        let query = Self.spendParameters.compactMap { option, name in
            options[option].map { "\(name)=" + URLEncoding.string($0) }
        }
        let path =
            "/api/v1/projects/\(try projectID(project))/spend/import?"
            + query.joined(separator: "&")
        let (bytes, isDryRun) = (try TextFile.bytes(of: file), arguments.flags.contains("dry-run"))
        var result = try client.upload(path + "&preview=1", bytes, type: "text/csv")
        let undecided = result["undecidedRows"]?.int ?? 0
        if undecided == 0, !isDryRun { result = try client.upload(path, bytes, type: "text/csv") }
        if output.isJSON { output.show(result) } else { showDoubts(in: result) }
        guard undecided == 0 else {
            throw AdminFailure(
                "nothing was imported, because some rows may be totals (\(undecided) undecided); "
                    + "give --skip-lines and --count-lines, or --totals skip or count for all",
                code: EX_DATAERR)
        }
        guard !output.isJSON else { return }
        let totals = (result["totals"]?.elements ?? []).map {
            TextTable.cell($0["amount"]) + " " + TextTable.cell($0["currency"])
        }
        let count = { (name: String) in result[name]?.int ?? 0 }
        output.print(
            "total: \(totals.isEmpty ? "0" : totals.joined(separator: " + ")); "
                + "entries: \(count("entries")); new or changed: \(count("changed")); "
                + "skipped rows: \(count("skippedRows"))")
        if isDryRun { output.print("dry run: nothing was changed") }
    }

    private func showDoubts(in result: JSONValue) {
        output.warn(result["warnings"]?.elements ?? [])
        guard let rows = result["possibleTotals"]?.elements, !rows.isEmpty else { return }
        output.list(
            rows,
            [
                .init("LINE", "line"), .init("POSSIBLE TOTAL", "label"), .init("AMOUNT", "amount"),
                .init("DECISION", "decision"),
            ])
        let unlisted = (result["possibleTotalRows"]?.int ?? 0) - Int64(rows.count)
        if unlisted > 0 { output.print("and \(unlisted) more; split the file by date to see them") }
    }
}
