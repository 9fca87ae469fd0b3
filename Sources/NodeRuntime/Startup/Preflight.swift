import APIModels
import Base
import Bots
import Foundation
import Glibc
import Peers
import Routing
import Storage
import Transport

/// Loads and checks what a node needs before it may touch its data directory. `serve` starts from
/// the result and `config check` reports on it. Creating one changes no file.
package struct Preflight {
    let descriptors: DescriptorBudget
    /// What this node shows to other nodes; nil in clear.
    let certificates: PeerCertificates?
    let publicTLS: TLSServerContext?
    /// Nil when the Bot API is reached without TLS.
    let botTrust: TLSClientContext?
    /// Nil when the Bot API is reached directly.
    package let botProxy: NodeConfiguration.TelegramSettings.ChosenProxy?
    let hookTrust: TLSClientContext
    /// Problems that don't prevent a start.
    package private(set) var warnings: [String] = []

    private let configuration: NodeConfiguration
    /// Nil: the directory has no data yet.
    private let evidence: KeyEvidence?
    /// Nil: a new single node creates its key.
    private let secrets: Keyring?

    package init(_ configuration: NodeConfiguration, _ log: Log) throws {
        self.configuration = configuration
        descriptors = try DescriptorBudget(
            limit: DescriptorBudget.raiseLimit(), configuration.limits)
        try Self.checkDirectory(configuration)
        evidence = KeyEvidence(directory: configuration.dataDirectory)
        secrets = try Self.readKey(configuration, evidence)
        try Self.checkPEMEncodings(configuration)
        certificates = try configuration.peerTLS.map { files in
            try PeerCertificates(
                files, cluster: configuration.cluster, node: configuration.node, log: log)
        }
        let listener = configuration.publicListener
        if let certificate = listener.certificateFile, let key = listener.keyFile {
            publicTLS = try TLSServerContext(certificateFile: certificate, keyFile: key)
        } else {
            publicTLS = nil
        }
        if let file = configuration.telegram.webhookCertificateFile {
            _ = try CertificateEvidence.certificates(in: file)
        }
        botTrust =
            ServiceURL(configuration.telegram.apiURL)?.isSecure == true
            ? try TLSClientContext(extraCAFile: configuration.telegram.caFile) : nil
        // A variable may be meant for other programs, so an unusable one does not stop the node.
        var proxyWarnings: [String] = []
        var proxy: NodeConfiguration.TelegramSettings.ChosenProxy?
        do {
            proxy = try configuration.telegram.chooseProxy(
                environment: ProcessInfo.processInfo.environment)
        } catch {
            proxyWarnings = [error.description]
        }
        botProxy = proxy
        try configuration.telegram.checkFilesDirectory()
        hookTrust = try TLSClientContext(extraCAFile: configuration.hooks.caFile)
        warnings = findWarnings() + proxyWarnings
    }

    /// Whether `commitKey` will create the key file.
    package var createsKey: Bool { secrets == nil }

    /// Creates the key of a new single node and records the key's fingerprint.
    func commitKey(in directory: DataDirectory) throws(ConfigurationError) -> Keyring {
        let file = configuration.clusterKeyFile
        // The directory is locked, so no other process of this node creates a key meanwhile.
        if createsKey, ClusterKey.isMissing(file) {
            try DurableFile.write(ClusterKey.make(), to: file)
        }
        let found: Keyring
        if let secrets {
            found = secrets
        } else {
            found = try Keyring(file: file)
        }
        // An unproven key may be a mistake, and recording it would lock the right one out.
        if evidence?.proves(found) ?? true { try KeyEvidence.record(found, in: directory) }
        return found
    }

    private static func checkDirectory(_ configuration: NodeConfiguration) throws {
        try DataDirectory.checkWritable(configuration.dataDirectory)
        let directory = DirectoryInspection(configuration.dataDirectory)
        try directory.checkIdentity(Stores.identity(configuration))
        var state = RoutingState()
        let file = directory.statePath
        // A missing or damaged state file is rebuilt by the start.
        try? DirectoryInspection.visitRows(of: [.scalar], in: file) {
            try? state.load(table: $0, major: $1, minor: $2, value: $3)
        }
        guard state.level <= configuration.newestLevel else {
            throw NewerLevel(file: file, level: state.level, newest: configuration.newestLevel)
        }
    }

    /// OpenSSL reads PEM files itself, and would only report that a UTF-16 file has no PEM data.
    private static func checkPEMEncodings(
        _ configuration: NodeConfiguration
    ) throws(ConfigurationError) {
        let (listener, peer) = (configuration.publicListener, configuration.peerTLS)
        let files = [
            listener.certificateFile, listener.keyFile, peer?.authority, peer?.certificate,
            peer?.key, configuration.telegram.caFile, configuration.hooks.caFile,
        ]
        for case let file? in files {
            // OpenSSL reports a file that cannot be read.
            guard let bytes = try? TextFile.bytes(of: file), bytes.prefix(4).contains(0) else {
                continue
            }
            throw ConfigurationError(
                file: file, path: "", detail: "line 1: is not UTF-8; save the PEM file as UTF-8")
        }
    }

    private static func readKey(
        _ configuration: NodeConfiguration, _ evidence: KeyEvidence?
    ) throws(ConfigurationError) -> Keyring? {
        let file = configuration.clusterKeyFile
        if let evidence { return try evidence.verifiedSecrets(keyFile: file) }
        guard configuration.members.count <= 1, configuration.join.isEmpty,
            ClusterKey.isMissing(file)
        else { return try Keyring(file: file) }
        let folder = URL(fileURLWithPath: file).standardized.deletingLastPathComponent().path
        // The data directory and its parents are created before the key.
        let data = URL(fileURLWithPath: configuration.dataDirectory).standardized.path
        let willExist = access(folder, F_OK) != 0 && (data + "/").hasPrefix(folder + "/")
        guard willExist || access(folder, W_OK | X_OK) == 0 else {
            throw ConfigurationError(
                file: file, path: "",
                detail: "is missing and cannot be created: \(folder) is not a writable directory")
        }
        return nil
    }

    private func findWarnings() -> [String] {
        var found = descriptors.shortage.map { [$0] } ?? []
        if let expiry = publicTLS?.expiry, expiry < WallClock.now() / 1000,
            let file = configuration.publicListener.certificateFile
        {
            found.append("the certificate in \(file) has expired; clients will reject it")
        }
        if let secrets, let names = evidence?.unreadable(with: secrets), !names.isEmpty {
            found.append(
                "the key in \(configuration.clusterKeyFile) cannot decrypt these secrets; set them "
                    + "again: \(names.joined(separator: ", "))")
        }
        return found
    }
}
