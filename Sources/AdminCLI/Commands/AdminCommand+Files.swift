import Base
import Foundation
import Wire

/// `export` and `import`.
extension AdminCommand {
    func export() throws {
        let document = try ConfigurationExport(client).document
        let text =
            output.isJSON
            ? String(decoding: document.serialized(), as: UTF8.self) : document.indented()
        guard let file = arguments.options["to"] else {
            for line in text.split(separator: "\n") { output.print(String(line)) }
            return
        }
        do {
            // Only its owner can read it, because the URLs of webhooks may hold credentials.
            try DurableFile.write(text + "\n", to: file)
        } catch {
            throw AdminFailure("cannot write \(file)", code: EX_CANTCREAT)
        }
        let count = { (name: String) in document[name]?.elements?.count ?? 0 }
        output.done(
            "\(file): \(count("agents")) agents, \(count("projects")) projects, \(count("links")) "
                + "links; secrets and stored files are not exported")
    }

    func importFile(_ file: String) throws {
        let source = try JSONFile(TextFile(file))
        let isDryRun = arguments.flags.contains("dry-run")
        let current = try ConfigurationExport(client)
        let document = try ImportDocument(source, for: current)
        // `ImportLosses` reports all losses together, with their places in the file.
        let trial = try ConfigurationImport(
            document, to: current, client, isDryRun: true, allowsLoss: true)
        try trial.apply()
        let isAllowed = arguments.flags.contains("allow-data-loss")
        let losses = try ImportLosses(document, to: current, client, areAllowed: isAllowed)
        if !isAllowed { try losses.refuse() }
        if isDryRun { return tell(trial.report + losses.lines, true) }
        for warning in losses.warnings { Terminal.complain(warning) }
        let work = try ConfigurationImport(
            document, to: current, client, isDryRun: false, allowsLoss: isAllowed)
        // What was done before a failure is told, too: it stays done.
        var deleted: [String] = []
        defer { tell(work.report + deleted, false) }
        try work.apply()
        deleted = losses.lines
    }

    private func tell(_ report: [String], _ isDryRun: Bool) {
        if output.isJSON {
            return output.show([
                "dryRun": .bool(isDryRun), "report": .array(report.map { .text(Text($0)) }),
            ])
        }
        for line in report { output.print(line) }
        if isDryRun { output.print("dry run: nothing was changed") }
    }
}
