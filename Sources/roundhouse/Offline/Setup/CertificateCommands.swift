import AdminCLI
import Base
import Crypto
import Foundation
import Wire

/// `roundhouse certificate issue`, `renew` and `list`.
enum CertificateCommands {
    /// Issues a node's first certificate. With `cluster`, creates a CA if the directory has none.
    static func issue(
        node: Int, hosts: [NodeHostName], days: Int?, cluster: String?, in directory: SetupDirectory
    ) throws {
        let (folder, name) = directory.place(ofNode: node)
        if let found = ["pem", "key"].map({ "\(folder)/\(name).\($0)" })
            .first(where: SetupFiles.exists)
        {
            throw SetupFiles.alreadyExists(
                found, "use `roundhouse certificate renew \(node)`, with --host for new host names")
        }
        if let cluster, !directory.hasAuthority {
            guard !SetupFiles.exists(folder + "/ca.key") else {
                throw SetupFiles.alreadyExists(folder + "/ca.key", "put its ca.pem next to it")
            }
            let files = try ClusterAuthority(cluster: cluster).files
            try SetupFiles().ensureDirectory(folder)
            try SetupFiles().write(files, into: folder)
            print("created \(folder)/ca.pem and ca.key; do not copy ca.key to the nodes")
        }
        let authority = try directory.authority()
        try authority.confirm(cluster: cluster)
        let files = try authority.issue(
            node: node, hosts: hosts.flatMap(\.certificateNames), days: days, named: name)
        try SetupFiles().write(files, into: folder)
        report("created", files, in: folder)
    }

    /// Replaces the keys and certificates of these nodes, or of all. Without `hosts`, they keep
    /// their host names. A node with one certificate for HTTPS and peers gets a second one.
    static func renew(
        nodes: [Int], hosts: [NodeHostName], days: Int?, in directory: SetupDirectory
    ) throws {
        guard hosts.isEmpty || Set(nodes).count == 1 else {
            throw Arguments.Problem(description: "--host needs exactly one node ID")
        }
        let authority = try directory.authority()
        let chosen = nodes.isEmpty ? directory.nodes : Set(nodes).sorted()
        guard !chosen.isEmpty else {
            throw Arguments.Problem(
                description: "\(directory.path) contains no node certificate", code: EX_NOINPUT)
        }
        // Every certificate is checked before any is replaced.
        let renewed = try chosen.map { node in
            let file = directory.certificateFile(ofNode: node)
            let (old, uri) = (try Certificate.read(file)[0], authority.uri(ofNode: node))
            guard old.uri == uri else {
                throw Arguments.Problem(
                    description: "\(file) does not have the name \(uri); nothing was changed",
                    code: EX_IOERR)
            }
            let kept = old.names.filter { $0 != .uri(uri) }
            return try authority.issue(
                node: node, hosts: hosts.isEmpty ? kept : hosts.flatMap(\.certificateNames),
                days: days,
                named: directory.place(ofNode: node).name)
        }
        var addsPeerFiles = false
        for (node, files) in zip(chosen, renewed) {
            let (folder, name) = directory.place(ofNode: node)
            let hadPeerFiles = directory.peerCertificateFile(ofNode: node) != nil
            try SetupFiles().write(files, into: folder, like: name)
            report("renewed", files, in: folder)
            guard directory.peerCertificateFile(ofNode: node) != nil else { continue }
            let isSwitched = try name == "node" && usePeerFiles(in: folder)
            if isSwitched { print("changed peer.tls in \(folder)/node.json") }
            addsPeerFiles = addsPeerFiles || isSwitched || !hadPeerFiles
        }
        print("Install these files on each node, then run `systemctl reload roundhouse` (SIGHUP).")
        if addsPeerFiles {
            print(
                "The peer certificate is new, and lasts as long as the CA. On each node, set "
                    + "peer.tls.certificateFile\nand peer.tls.keyFile to its two files, and "
                    + "restart the nodes one at a time.")
        }
        guard !hosts.isEmpty else { return }
        print("If the node's addresses changed, also set its `public.url` and run")
        print("`roundhouse members update \(chosen[0]) ADDRESS`.")
    }

    /// Points a node.json that `init` of 0.6.0 or earlier wrote at the peer certificate. False if
    /// the folder has no such file.
    private static func usePeerFiles(in folder: String) throws -> Bool {
        // The nodes' real configurations may be elsewhere, so an unreadable one stops nothing.
        guard let settings = try? JSONFile(TextFile(folder + "/node.json")).value,
            let peer = settings["peer"], let tls = peer["tls"],
            tls["certificateFile"]?.string == "node.pem", tls["keyFile"]?.string == "node.key"
        else { return false }
        func with(_ object: JSONValue, _ name: Text, _ value: JSONValue) -> JSONValue {
            .object((object.members ?? []).map { $0.name == name ? .init(name, value) : $0 })
        }
        let files = with(with(tls, "certificateFile", "peer.pem"), "keyFile", "peer.key")
        let text = with(settings, "peer", with(peer, "tls", files)).indented() + "\n"
        try SetupFiles().write([.init(name: "node.json", text: text)], into: folder)
        return true
    }

    /// Prints a line for each certificate among these files.
    private static func report(_ verb: String, _ files: [SetupFiles.File], in folder: String) {
        for file in files where !file.isSecret {
            let expiry = Certificate.all(inPEM: Array(file.text.utf8))[0].expiry
            print(
                "\(verb) \(folder)/\(file.name) and \(file.name.dropLast(4)).key, valid until "
                    + "\(RFC3339.text(milliseconds: expiry * 1000).prefix(10))")
        }
    }

    /// The CA's file and the nodes' certificate files.
    static func files(in directory: SetupDirectory) throws -> [String] {
        guard directory.hasAuthority else { throw directory.missingAuthority }
        return [directory.authorityFolder + "/ca.pem"]
            + directory.nodes.map(directory.certificateFile)
            + directory.nodes.compactMap(directory.peerCertificateFile)
    }

    /// The certificate files that a node serves with.
    static func files(of configuration: NodeConfiguration) -> [String] {
        let peer = configuration.peerTLS.map { [$0.authority, $0.certificate] } ?? []
        let served = configuration.publicListener.certificateFile
        return peer + [served].compactMap(\.self).filter { !peer.contains($0) }
    }

    /// Prints the names and expiry of every certificate in these files.
    static func list(_ files: [String], asJSON: Bool) throws {
        let now = WallClock.now() / 1000
        let rows = try files.flatMap { file in
            try Certificate.read(file).map { certificate -> JSONValue in
                let days = (Double(certificate.expiry - now) / 86_400).rounded(.down)
                return [
                    "file": .text(Text(file)),
                    "name": certificate.uri.map { .text(Text($0)) } ?? .null,
                    "hosts": .array(certificate.hosts.map { .text(Text($0)) }),
                    "expires": .text(Text(RFC3339.text(milliseconds: certificate.expiry * 1000))),
                    "daysLeft": .int(Int64(days)),
                ]
            }
        }
        AdminOutput(isJSON: asJSON).list(
            rows,
            [
                .init("FILE", "file"), .init("NAME", "name"), .init("HOSTS", "hosts"),
                .init("EXPIRES", "expires"), .init("DAYS LEFT", "daysLeft"),
            ])
    }
}
