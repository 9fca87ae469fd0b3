import Base
import Foundation
import Transport

/// `backup.command` or `backup.archiveCommand`: a program that copies files off-site.
package struct BackupCommand: Sendable {
    /// Variables that are for the node alone. Its settings can contain passwords, and the
    /// service manager would take the command's notifications for the node's.
    private static let withheldPrefixes = ["ROUNDHOUSE_", "NOTIFY_SOCKET", "GLIBC_TUNABLES"]
    /// Where the C library looks for programs if `PATH` is not set.
    private static let defaultPath = "/bin:/usr/bin"

    private let words: [String]
    private let placeholder: String
    private let timeout: Duration

    /// Nil if the settings have no command.
    package init?(_ settings: BackupSettings) {
        guard let command = settings.command else { return nil }
        (words, placeholder) = (command, "{file}")
        timeout = .seconds(settings.commandTimeoutSeconds)
    }

    /// Nil if the archive is off or has no command.
    package init?(forArchive settings: BackupSettings) {
        guard settings.archive, let command = settings.archiveCommand else { return nil }
        (words, placeholder) = (command, "{directory}")
        timeout = .seconds(settings.archiveCommandTimeoutSeconds)
    }

    /// The only part of the command that may be logged: the arguments can contain secrets.
    package var program: String { words[0] }

    /// Whether this user can find and execute the program.
    package var isExecutable: Bool {
        let path = ProcessInfo.processInfo.environment["PATH"] ?? Self.defaultPath
        let places = path.split(separator: ":").map { "\($0)/\(program)" }
        return (program.contains("/") ? [program] : places).contains { file in
            var status = stat()
            return stat(file, &status) == 0 && status.st_mode & S_IFMT == S_IFREG
                && access(file, X_OK) == 0
        }
    }

    /// Runs the command for a backup or the archive's folder. Not for the loop's thread.
    func run(for file: String, isCancelled: () -> Bool) throws(ChildProcess.Failure) {
        let environment = ProcessInfo.processInfo.environment.filter { variable in
            !Self.withheldPrefixes.contains { variable.key.hasPrefix($0) }
        }
        let arguments = words.dropFirst().map {
            $0.replacingOccurrences(of: placeholder, with: file)
        }
        try ChildProcess.run(
            [program] + arguments, environment: environment, timeout: timeout,
            isCancelled: isCancelled)
    }
}
