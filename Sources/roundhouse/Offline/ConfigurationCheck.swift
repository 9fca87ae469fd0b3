import Base
import Glibc
import NodeRuntime
import Raft
import Replica
import Routing
import Storage
import Transport

/// `roundhouse config check`: runs the `Preflight` of `serve`, then a dry run of the steps that
/// follow it. Changes no file, and works while the node is running.
public enum ConfigurationCheck {
    /// Returns notes for the operator; throws what would keep the node from serving.
    public static func run(
        _ configuration: NodeConfiguration
    ) throws(Roundhouse.StartFailure) -> [String] {
        let log = Log(node: configuration.node.rawValue, level: .warning)
        defer { log.flush() }
        do {
            let preflight = try Preflight(configuration, log)
            try checkData(configuration)
            try checkAddresses(configuration)
            var notes = preflight.warnings
            if let proxy = preflight.botProxy {
                notes.append("Bot API calls use the proxy \(proxy.url), set by \(proxy.source)")
            }
            if let proxy = configuration.hooks.proxy {
                notes.append("outgoing webhooks use the proxy \(proxy)")
            }
            do {
                try configuration.backup.map { try DataDirectory.checkWritable($0.directory) }
            } catch {
                notes.append("scheduled backups will fail: \(error)")
            }
            if let backup = configuration.backup, backup.archiveCommand != nil,
                backup.command == nil
            {
                notes.append(
                    "backup.archiveCommand copies no backups, and a restore needs one; also set "
                        + "backup.command")
            }
            let commands = [
                ("command", configuration.backup.flatMap { BackupCommand($0) }),
                ("archiveCommand", configuration.backup.flatMap { BackupCommand(forArchive: $0) }),
            ]
            for case (let key, let command?) in commands where !command.isExecutable {
                guard configuration.backup?.offSiteFile == nil else {
                    notes.append("off-site copies will fail: \(command.program) is not installed")
                    break
                }
                notes.append(
                    "backup.\(key) will fail: \(command.program) is not an executable program; "
                        + "list the program and each argument separately")
            }
            if let file = configuration.backup?.offSiteFile, access(file, R_OK) != 0 {
                notes.append("off-site copies will fail: \(file) cannot be read")
            }
            guard preflight.createsKey else { return notes }
            return notes + [
                "\(configuration.clusterKeyFile) does not exist; the first start creates it"
            ]
        } catch {
            throw Roundhouse.StartFailure(description: "\(error)", code: EX_CONFIG)
        }
    }

    private static func checkData(_ configuration: NodeConfiguration) throws {
        let directory = DirectoryInspection(configuration.dataDirectory)
        let logged = try directory.verifyLog(decodeConfiguration: Configuration.init(encoded:))
        let applied = directory.applied.flatMap { Replica.Mark.Meta($0.meta)?.members }
        if logged == nil, applied == nil { try FoundingMembers.checkUnchanged(configuration) }
        // The password file is read only while the cluster has no account.
        guard let first = configuration.bootstrap, configuration.join.isEmpty else { return }
        var hasAgents = false
        try? DirectoryInspection.visitRows(of: [.agent], in: directory.statePath) { _, _, _, _ in
            hasAgents = true
        }
        if !hasAgents { _ = try Bootstrap.password(of: first) }
    }

    private static func checkAddresses(_ configuration: NodeConfiguration) throws {
        let resolved = try ListenAddresses(configuration)
        let listeners =
            [("public", resolved.public), ("operations", resolved.operations)]
            + (resolved.peer.map { [("peer", $0)] } ?? [])
        for (place, (name, address)) in listeners.enumerated() {
            if let (other, _) = listeners[..<place].first(where: { overlap($0.1, address) }) {
                throw ConfigurationError(
                    file: "the configuration", path: "$.\(name).listen",
                    detail: "\(address) is already used by \(other).listen; choose another port")
            }
            do {
                try Listener.checkAvailable(address)
            } catch {
                // A running node holds its own addresses.
                guard case .listen(_, EADDRINUSE) = error,
                    DataDirectory.isLocked(configuration.dataDirectory)
                else { throw error }
            }
        }
    }

    /// Whether two listeners would compete for a port. `::` covers IPv4 addresses too.
    private static func overlap(_ a: SocketAddress, _ b: SocketAddress) -> Bool {
        func covers(_ wide: SocketAddress, _ other: SocketAddress) -> Bool {
            wide.ip == other.ip || wide.ip == "::" || (wide.ip == "0.0.0.0" && !other.isIPv6)
        }
        return a.port == b.port && (covers(a, b) || covers(b, a))
    }
}
