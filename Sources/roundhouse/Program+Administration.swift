import AdminCLI
import Base
import Foundation
import NodeRuntime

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
        if let until = arguments.options["until"], !arguments.words.isEmpty {
            guard let target = RestoreTarget(until) else {
                throw Arguments.Problem(
                    description: "--until needs latest, entry:INDEX or a time with its zone, such "
                        + "as 2026-11-21T10:00Z or 2026-11-21T18:00:30+08:00, not \(until)")
            }
            let restore = ArchiveRestore(
                paths: arguments.words, target: target,
                configuration: try Self.configuration(arguments),
                flags: arguments.flags)
            return try Backup.reporting(restore.run)
        }
        guard arguments.words.count == 1 else { throw arguments.misuse }
        guard access(arguments.words[0] + "/.", F_OK) != 0 else {
            throw Roundhouse.StartFailure(
                description: "\(arguments.words[0]) is a directory; name a backup in it, or add "
                    + "--until latest or --until TIME",
                code: 74)
        }
        let (file, configuration) = (arguments.words[0], try Self.configuration(arguments))
        if try ArchiveReplay.continues(file, for: configuration) {
            let restore = ArchiveRestore(
                paths: [file], target: .backup, configuration: configuration,
                flags: arguments.flags)
            return try Backup.reporting(restore.run)
        }
        return try Backup.restore(
            file, configuration,
            isForced: arguments.flags.contains("force-new-cluster"),
            adoptsKey: arguments.flags.contains("adopt-key"),
            isRehearsal: arguments.flags.contains("rehearsal"))
    }
}
