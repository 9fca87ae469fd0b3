import AdminCLI
import Base
import Foundation

/// The commands of administrators, and those that work on a node's files.
extension Program {
    static func administer(_ command: String, _ words: ArraySlice<String>) throws -> Int32 {
        let arguments = try Arguments(words, of: command)
        return try AdminCommand.run(
            command, arguments, environment: ProcessInfo.processInfo.environment)
    }

    static func backup(_ words: ArraySlice<String>) throws -> Int32 {
        let arguments = try Arguments(words, of: "backup")
        if arguments.words.count == 2, arguments.words[0] == "verify", arguments.all["to"] == nil {
            return try Backup.verify(
                arguments.words[1],
                try arguments.options["config"].map { try NodeConfiguration.read($0) },
                asJSON: arguments.flags.contains("json"))
        }
        guard let file = arguments.options["to"],
            arguments.words.isEmpty
        else { throw arguments.misuse }
        return try Backup.make(
            try configuration(arguments), to: file,
            asJSON: arguments.flags.contains("json"))
    }

    static func restore(_ words: ArraySlice<String>) throws -> Int32 {
        let arguments = try Arguments(words, of: "restore")
        guard arguments.words.count == 1 else { throw arguments.misuse }
        return try Backup.restore(
            arguments.words[0], try configuration(arguments),
            isForced: arguments.flags.contains("force-new-cluster"),
            adoptsKey: arguments.flags.contains("adopt-key"),
            isRehearsal: arguments.flags.contains("rehearsal"))
    }
}
