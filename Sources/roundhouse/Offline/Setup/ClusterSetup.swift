import AdminCLI
import Base
import Crypto
import Foundation
import Transport
import Wire

/// `roundhouse init`: writes a folder with everything that a node needs, for each node of a new
/// cluster or for those that join later.
struct ClusterSetup {
    private static let drainSeconds: Int64 = 10
    private static let keptBackups = Int64(BackupSettings.keptBesideData)
    private static let offSiteFile = "offsite.env"

    let directory: SetupDirectory
    /// The values of `--cluster`, `--data-directory` and `--telegram-api`.
    let cluster: String?
    let dataDirectory: String?
    let telegramAPI: String?

    /// Sets up a new cluster with one node for each host. `offSite` is a restic repository's URL.
    func create(hosts: [NodeHostName], offSite: String?) throws {
        try checkReachable(hosts)
        let authority = try ClusterAuthority(cluster: cluster ?? "roundhouse")
        var plans: [NodePlan] = []
        for host in hosts {
            plans.append(NodePlan(id: plans.count + 1, host: host, besides: plans))
        }
        let paths =
            ["ca", "ca.pem", "ca.key"].map { "\(directory.path)/\($0)" }
            + (plans.map(\.id) + directory.nodesWithFolders).map(directory.folder)
        if let found = paths.first(where: SetupFiles.exists) {
            throw SetupFiles.alreadyExists(
                found, "use another --directory, or `init --add ID HOST` to add a node")
        }
        let members = plans.map { plan -> JSONValue in
            ["node": .int(Int64(plan.id)), "peer": .text(Text(plan.peerAddress))]
        }
        let data =
            dataDirectory ?? (SetupFiles.isUnderEtc(directory.path) ? "/var/lib/roundhouse" : nil)
        let backup = JSONValue.object(
            [
                .init("directory", Self.backupDirectory(beside: data)),
                .init("keep", .int(Self.keptBackups)), .init("archive", true),
            ] + (offSite == nil ? [] : [.init("offSiteFile", .text(Text(Self.offSiteFile)))]))
        let settings = withTelegram([
            .init("members", .array(members)),
            .init("bootstrap", ["login": "admin", "passwordFile": "admin.password"]),
            .init("drainSeconds", .int(Self.drainSeconds)),
            .init("backup", backup),
        ])
        let password = Base64URL.string(SecureRandom.bytes(18)) + "\n"
        var shared: [SetupFiles.File] = [
            authority.certificateFile,
            .init(name: "cluster.key", text: ClusterKey.make(), isSecret: true),
            .init(name: "admin.password", text: password, isSecret: true),
        ]
        if let offSite {
            let url = offSite.replacingOccurrences(of: "'", with: #"'\''"#)
            let secret = Hex.string(SecureRandom.bytes(32))
            let text = "RESTIC_REPOSITORY='\(url)'\nRESTIC_PASSWORD=\(secret)\n"
            shared.append(.init(name: Self.offSiteFile, text: text, isSecret: true))
        }

        try SetupFiles(forNodesIn: directory.path).ensureDirectory(directory.path)
        try SetupFiles().createFolder(directory.path + "/ca", authority.files)
        var written = [directory.path + "/ca"]
        do {
            for plan in plans {
                try write(plan, authority, data: data, settings: settings, shared: shared)
                written.append(directory.folder(ofNode: plan.id))
            }
        } catch {
            // The first error is the one to report.
            for folder in written { try? FileManager.default.removeItem(atPath: folder) }
            throw error
        }
        SetupReport(directory: directory, plans: plans, data: data, backup: backup).printCluster(
            authority.cluster)
    }

    /// Sets up nodes that join the cluster, with the key and settings of the newest node folder.
    /// If they replace the earlier nodes, those nodes' folders are renamed.
    func add(from id: Int, hosts: [NodeHostName], replaces: Bool) throws {
        let authority = try directory.authority()
        try authority.confirm(cluster: cluster)
        guard !SetupFiles.exists(directory.folder(ofNode: id)) else {
            throw SetupFiles.alreadyExists(directory.folder(ofNode: id), "choose a new node ID")
        }
        guard let newest = directory.nodesWithFolders.last else {
            throw Arguments.Problem(
                description: "\(directory.path) has no node folder to take the cluster key and "
                    + "settings from; use `roundhouse certificate issue` and write node.json",
                code: EX_NOINPUT)
        }
        let (folder, model) = (directory.folder(ofNode: newest), try settings(ofNode: newest))
        let founders = model["members"]?.elements ?? []
        let highest = founders.reduce(newest) { max($0, Int($1["node"]?.int ?? 0)) }
        guard id > highest else {
            throw Arguments.Problem(
                description: "node IDs are never reused; choose an ID above \(highest)")
        }
        guard id + hosts.count - 1 <= UInt16.max, hosts.count > 1 || !replaces else {
            throw Arguments.Problem(
                description: "--replace needs at least two hosts, and IDs end at \(UInt16.max)")
        }
        let earlier = directory.nodesWithFolders
        let others = replaces ? [] : try earlier.compactMap(existingPlan)
        try checkReachable(hosts, besides: others.map(\.host))
        var plans: [NodePlan] = []
        for host in hosts {
            plans.append(NodePlan(id: id + plans.count, host: host, besides: others + plans))
        }
        // Several nodes have the same URL only if it is a load balancer's.
        let urls = try earlier.compactMap { try settings(ofNode: $0)["public"]?["url"]?.string }
        if urls.count > 1, Set(urls).count == 1 {
            for place in plans.indices { plans[place].sharedURL = urls[0] }
        }
        let listed = founders.compactMap { $0["peer"] } + (model["join"]?.elements ?? [])
        let peers = Set(
            (others + plans).map(\.peerAddress) + (replaces ? [] : listed.compactMap(\.string)))
        let inherited = (model.members ?? []).filter {
            !["members", "join", "bootstrap", "backup"].contains($0.name.string)
        }
        var shared = [
            SetupFiles.File(name: "ca.pem", text: try TextFile(folder + "/ca.pem").text),
            .init(
                name: "cluster.key", text: try TextFile(folder + "/cluster.key").text,
                isSecret: true),
        ]
        let modelData = model["dataDirectory"]?.string ?? ""
        let modelParent = modelData.hasPrefix("/") ? SetupFiles.parent(of: modelData) : nil
        let data = dataDirectory ?? modelParent
        // Off-site copies may be set up on only some of the nodes.
        let copier =
            try earlier.last {
                let backup = try settings(ofNode: $0)["backup"]
                return backup?["offSiteFile"] != nil || backup?["command"] != nil
            } ?? newest
        var backup = try settings(ofNode: copier)["backup"]
        // A directory that `init` chose follows the data, and one that an operator chose stays.
        if backup?["directory"] == Self.backupDirectory(beside: modelParent) {
            let rest = (backup?.members ?? []).filter { $0.name != "directory" }
            backup = .object([.init("directory", Self.backupDirectory(beside: data))] + rest)
        }
        if let name = backup?["offSiteFile"]?.string, !name.contains("/") {
            let text = try TextFile("\(directory.folder(ofNode: copier))/\(name)").text
            shared.append(.init(name: name, text: text, isSecret: true))
        }
        for plan in plans {
            let join = peers.subtracting([plan.peerAddress]).sorted().map {
                JSONValue.text(Text($0))
            }
            var copied = [.init("join", .array(join))] + inherited
            if let backup { copied.append(.init("backup", backup)) }
            try write(plan, authority, data: data, settings: withTelegram(copied), shared: shared)
        }
        for old in earlier.map(directory.folder) where replaces {
            try FileManager.default.moveItem(atPath: old, toPath: old + ".replaced")
        }
        SetupReport(directory: directory, plans: plans, data: data, backup: backup)
            .printAddition(replaces: replaces)
    }

    /// Beside the data directory, so that a node can write to it wherever it can create its data,
    /// and so that the backups survive when an operator empties the data directory.
    private static func backupDirectory(beside data: String?) -> JSONValue {
        .text(Text(data.map { "\($0)/backups" } ?? "backups"))
    }

    private func write(
        _ plan: NodePlan, _ authority: ClusterAuthority, data: String?,
        settings: [JSONValue.Member], shared: [SetupFiles.File]
    ) throws {
        let certificate = try authority.issue(
            node: plan.id, hosts: plan.host.certificateNames, named: "node")
        let configuration = plan.configuration(
            cluster: authority.cluster, dataDirectory: data, others: settings)
        try SetupFiles(forNodesIn: directory.path).createFolder(
            directory.folder(ofNode: plan.id), shared + certificate + [configuration])
    }

    private func checkReachable(_ new: [NodeHostName], besides others: [NodeHostName] = [])
        throws(Arguments.Problem)
    {
        guard new.count <= NodeConfiguration.maxMembers else {
            throw Arguments.Problem(
                description: "a cluster has at most \(NodeConfiguration.maxMembers) nodes")
        }
        let hosts = new + others
        guard let local = hosts.first(where: { $0.loopback != nil }),
            let remote = hosts.first(where: { $0.loopback == nil })
        else { return }
        throw Arguments.Problem(
            description: "a node on \(remote.name) cannot reach one on \(local.name); use loopback "
                + "hosts for all nodes or for none")
    }

    private func withTelegram(_ settings: [JSONValue.Member]) -> [JSONValue.Member] {
        guard let telegramAPI else { return settings }
        let kept = JSONValue.object(settings)["telegram"]?.members?.filter { $0.name != "apiURL" }
        let section = [.init("apiURL", .text(Text(telegramAPI)))] + (kept ?? [])
        return settings.filter { $0.name != "telegram" } + [.init("telegram", .object(section))]
    }

    /// A node.json as it is written, without the effect of environment variables.
    private func settings(ofNode node: Int) throws -> JSONValue {
        try JSONFile(TextFile(directory.folder(ofNode: node) + "/node.json")).value
    }

    /// Nil if the node's certificate names no host.
    private func existingPlan(ofNode node: Int) throws -> NodePlan? {
        guard
            let host = try Certificate.read(directory.certificateFile(ofNode: node))[0].hosts.first,
            let listen = try settings(ofNode: node)["peer"]?["listen"]?.string,
            let port = SocketAddress(listen)?.port
        else { return nil }
        return NodePlan(
            id: node, host: try NodeHostName(host), portOffset: Int(port) - NodePlan.firstPorts.peer
        )
    }
}
