import HTTP
import Wire

/// The revenue table of `link report`.
extension AdminCommand {
    private var revenueGroup: String { arguments.options["by"] ?? "link" }

    /// The query parameters for `--touch` and `--by`. Every report has revenue by link and agent.
    var revenueParameters: [String] {
        let by = ["link", "agent"].contains(revenueGroup) ? nil : revenueGroup
        return [("touch", arguments.options["touch"]), ("by", by)].compactMap { name, value in
            value.map { "\(name)=" + URLEncoding.string($0) }
        }
    }

    /// Prints the `outcomes` of a report.
    func showRevenue(_ outcomes: JSONValue) {
        let group = revenueGroup
        let (list, label) =
            ["link", "agent"].contains(group) ? ("\(group)s", group) : ("groups", "value")
        let keys = outcomes["types"]?.elements?.compactMap { $0["key"]?.string } ?? []
        let currencies = outcomes["currencies"]?.elements?.compactMap(\.string) ?? []
        func cells(_ figures: JSONValue?) -> [String] {
            let revenue = figures?["revenue"]?.elements ?? []
            let nets = currencies.map { code in
                revenue.first { $0["currency"]?.string == code }?["net"]?.string ?? "-"
            }
            return nets + keys.map { "\(figures?["counts"]?[$0]?.int ?? 0)" }
        }
        let heads = [group] + currencies.map { "net \($0)" } + keys
        var table = TextTable(heads: heads.map { $0.uppercased() })
        for row in outcomes[list]?.elements ?? [] {
            let name = row[label] == .null ? "(unattributed)" : TextTable.cell(row[label])
            table.rows.append([name] + cells(row["figures"]))
        }
        table.rows.append(["(total)"] + cells(outcomes["total"]))
        for line in [""] + table.lines { print(line) }
    }
}
