import Wire

/// The checkup of a project: ten checks, what each found, what to do.
extension AdminCommand {
    func checkup(_ project: String) throws {
        let path = "/api/v1/projects/\(try projectID(project))"
        var found = try client.get("\(path)/checkup")
        if arguments.flags.contains("fix"),
            let url = found["checks"]?.elements?.compactMap({ $0["registerURL"] }).first
        {
            try client.send(.post, "\(path)/webhook", ["url": url])
            found = try client.get("\(path)/checkup")
        }
        if output.isJSON { return output.show(found) }
        let checks =
            (found["checks"]?.elements ?? [])
            + ["botProgram", "chats", "deliveries", "clocks"].map { found[$0] ?? .null }
        var table = TextTable(heads: ["VERDICT", "CHECK", "FINDINGS"])
        for check in checks where check.members != nil {
            let first = [TextTable.cell(check["verdict"]), TextTable.cell(check["title"])]
            let evidence = check["evidence"]?.elements ?? []
            let texts = evidence.map { TextTable.cell($0["text"]) }
            let fix = check["fix"]?.string.map { "-> \(TextTable.cell(.text(Text($0))))" }
            let lines = texts + (fix.map { [$0] } ?? [])
            table.rows.append(first + [lines.first ?? "-"])
            for line in lines.dropFirst() { table.rows.append(["", "", line]) }
        }
        for line in table.lines { output.print(line) }
        for each in found["recommendations"]?.elements ?? [] {
            output.print("Recommended: \(TextTable.cell(each["text"]))")
        }
    }
}
