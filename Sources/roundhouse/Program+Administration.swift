import AdminCLI
import Base
import Foundation

/// The commands of administrators, and those that work on a node's files.
extension Program {
    static func administer(_ command: String, _ arguments: Arguments) throws -> Int32 {
        try AdminCommand.run(
            command, arguments, environment: ProcessInfo.processInfo.environment)
    }

    static func backup(_ arguments: Arguments) throws -> Int32 {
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

    static func restore(_ arguments: Arguments) throws -> Int32 {
        guard arguments.words.count == 1 else { throw arguments.misuse }
        return try Backup.restore(
            arguments.words[0], try configuration(arguments),
            isForced: arguments.flags.contains("force-new-cluster"),
            adoptsKey: arguments.flags.contains("adopt-key"),
            isRehearsal: arguments.flags.contains("rehearsal"))
    }
}
