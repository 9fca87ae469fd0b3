import AdminCLI
import Base
import Foundation

/// The commands of administrators, and those that work on a node's files.
extension Program {
    static func administer(_ command: String, _ words: ArraySlice<String>) throws -> Int32 {
        let arguments = try Arguments(
            words, options: AdminSettings.options.union(AdminCommand.options),
            flags: AdminCommand.flags)
        return try AdminCommand.run(
            command, arguments, environment: ProcessInfo.processInfo.environment)
    }

    static func backup(_ words: ArraySlice<String>) throws -> Int32 {
        let arguments = try Arguments(words, options: ["config", "to"], flags: ["json"])
        if arguments.words.count == 2, arguments.words[0] == "verify", arguments.all["to"] == nil {
            return try Backup.verify(
                arguments.words[1],
                try arguments.options["config"].map { try NodeConfiguration.read($0) },
                asJSON: arguments.flags.contains("json"))
        }
        guard let file = arguments.options["to"],
            arguments.words.isEmpty
        else {
            throw arguments.misuse(
                " backup --config FILE --to BACKUP | verify BACKUP [--config FILE]",
                subcommands: ["verify"])
        }
        return try Backup.make(
            try configuration(arguments), to: file,
            asJSON: arguments.flags.contains("json"))
    }

    static func restore(_ words: ArraySlice<String>) throws -> Int32 {
        let arguments = try Arguments(
            words, options: ["config"], flags: ["force-new-cluster", "adopt-key"])
        guard arguments.words.count == 1 else {
            throw Arguments.Problem(
                description: "usage: roundhouse restore BACKUP --config FILE [--force-new-cluster] "
                    + "[--adopt-key]")
        }
        return try Backup.restore(
            arguments.words[0], try configuration(arguments),
            isForced: arguments.flags.contains("force-new-cluster"),
            adoptsKey: arguments.flags.contains("adopt-key"))
    }
}
