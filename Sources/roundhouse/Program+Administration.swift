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
        guard let file = arguments.options["to"], arguments.words.isEmpty else {
            throw Arguments.Problem(
                description: "usage: roundhouse backup --config FILE --to BACKUP")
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
