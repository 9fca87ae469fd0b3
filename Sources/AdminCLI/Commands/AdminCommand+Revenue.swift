import HTTP
import Wire

/// The revenue table of `link report`.
extension AdminCommand {
    /// The groups by which every report lists revenue.
    private static let listedGroups = ["link", "agent", "week", "month"]

    private var revenueGroup: String { arguments.options["by"] ?? "link" }

    /// The query parameters for `--touch` and `--by`.
    var revenueParameters: [String] {
        let by = Self.listedGroups.contains(revenueGroup) ? nil : revenueGroup
        return [("touch", arguments.options["touch"]), ("by", by)].compactMap { name, value in
            value.map { "\(name)=" + URLEncoding.string($0) }
        }
    }

    /// Prints the `outcomes` of a report.
    func showRevenue(_ outcomes: JSONValue) {
        let group = revenueGroup
        let (list, label) =
            Self.listedGroups.contains(group) ? ("\(group)s", group) : ("groups", "value")
        let keys = outcomes["types"]?.elements?.compactMap { $0["key"]?.string } ?? []
        let currencies = outcomes["currencies"]?.elements?.compactMap(\.string) ?? []
        let hasSpend = outcomes["paid"] != nil && ["link", "week", "month"].contains(group)
        let reporting = outcomes["total"]?["returns"]?["currency"]?.string ?? ""
        let returns = hasSpend ? ["spend", "costPerLead", "costPerSale", "roas"] : []
        func cell(_ name: String, of returns: JSONValue?) -> String {
            let isConverted = returns?["converted"]?.elements?.contains { $0.string == name }
            guard let value = returns?[name]?.string else { return "-" }
            // Without exchange rates, each row is in the currency of its own spend.
            let code = returns?["currency"]?.string ?? reporting
            let unit = code == reporting || name == "roas" ? "" : " " + code
            return (isConverted == true ? "~" : "") + value + unit
        }
        func cells(_ figures: JSONValue?) -> [String] {
            let revenue = figures?["revenue"]?.elements ?? []
            let nets = currencies.map { code in
                revenue.first { $0["currency"]?.string == code }?["net"]?.string ?? "-"
            }
            return nets + keys.map { "\(figures?["counts"]?[$0]?.int ?? 0)" }
                + returns.map { cell($0, of: figures?["returns"]) }
        }
        let costs = hasSpend ? ["spend \(reporting)", "per lead", "per sale", "roas"] : []
        let heads = [group] + currencies.map { "net \($0)" } + keys + costs
        var table = TextTable(heads: heads.map { $0.uppercased() })
        for row in outcomes[list]?.elements ?? [] {
            let name = row[label] == .null ? "(unattributed)" : TextTable.cell(row[label])
            table.rows.append([name] + cells(row["figures"]))
        }
        table.rows.append(["(total)"] + cells(outcomes["total"]))
        for line in [""] + table.lines { print(line) }
        let missing = outcomes["total"]?["returns"]?["missingRates"]?.elements ?? []
        guard hasSpend, !missing.isEmpty else { return }
        let codes = missing.compactMap(\.string).joined(separator: ", ")
        print("No exchange rate to \(reporting) is set for \(codes).")
    }
}
