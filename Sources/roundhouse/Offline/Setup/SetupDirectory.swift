import AdminCLI
import Foundation

/// A directory with a cluster's CA and node certificates. `init` writes ca/ca.pem and
/// nodeN/node.pem; `cluster/certs` and `certificate issue` write nodeN.pem next to ca.pem.
struct SetupDirectory {
    let path: String

    /// The directory of `--directory`, or the default.
    init(_ option: String?) throws(Arguments.Problem) {
        var path = option ?? "roundhouse-cluster"
        guard !path.isEmpty else { throw Arguments.Problem(description: "--directory is empty") }
        while path.count > 1, path.hasSuffix("/") { path.removeLast() }
        self.path = path
    }

    /// Where ca.pem and ca.key are.
    var authorityFolder: String { SetupFiles.exists(path + "/ca") ? path + "/ca" : path }

    var hasAuthority: Bool { SetupFiles.exists(authorityFolder + "/ca.pem") }

    /// The error for a directory without a CA.
    var missingAuthority: Arguments.Problem {
        Arguments.Problem(
            description: "cannot read a CA in \(path); set --directory to the directory that "
                + "`roundhouse init` wrote, or to one with ca.pem and ca.key",
            code: EX_NOINPUT)
    }

    func authority() throws -> ClusterAuthority {
        guard hasAuthority else { throw missingAuthority }
        return try ClusterAuthority(folder: authorityFolder)
    }

    func folder(ofNode node: Int) -> String { "\(path)/node\(node)" }

    /// The nodes that have a folder, ascending.
    var nodesWithFolders: [Int] {
        Self.nodes(in: path, end: "").filter { SetupFiles.exists(folder(ofNode: $0) + "/node.pem") }
    }

    /// The nodes that have a certificate, ascending.
    var nodes: [Int] {
        Set(nodesWithFolders + Self.nodes(in: authorityFolder, end: ".pem")).sorted()
    }

    /// The folder of a node's certificate and key, and their name without the extension.
    func place(ofNode node: Int) -> (folder: String, name: String) {
        nodesWithFolders.contains(node)
            ? (folder(ofNode: node), "node") : (authorityFolder, "node\(node)")
    }

    func certificateFile(ofNode node: Int) -> String {
        let (folder, name) = place(ofNode: node)
        return "\(folder)/\(name).pem"
    }

    /// The node's separate peer certificate; nil if it has none.
    func peerCertificateFile(ofNode node: Int) -> String? {
        let (folder, name) = place(ofNode: node)
        let file = "\(folder)/\(ClusterAuthority.peerName(beside: name)).pem"
        return SetupFiles.exists(file) ? file : nil
    }

    private static func nodes(in folder: String, end: String) -> [Int] {
        SetupFiles.names(in: folder).compactMap { name in
            Int(name.dropFirst(4).dropLast(end.count)).flatMap {
                $0 > 0 && name == "node\($0)\(end)" ? $0 : nil
            }
        }.sorted()
    }
}
