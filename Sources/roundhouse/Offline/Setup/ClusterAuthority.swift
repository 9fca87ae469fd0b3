import AdminCLI
import Base
import Crypto
import Foundation

/// A cluster's certificate authority (CA). Its certificates have the same names and extensions as
/// those of `cluster/certs`, so either tool can continue the other's work.
struct ClusterAuthority {
    static let authorityDays = 3_650
    /// Apple's systems reject server certificates that are valid for more than 825 days in all.
    private static let httpsDays = 820
    private static let scheme = "roundhouse://"
    private static let authorityPath = "/authority"

    let cluster: String
    private let signer: CertifiedKey

    /// Creates a CA.
    init(cluster: String) throws {
        guard (1...64).contains(cluster.count),
            cluster.allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber || "_-".contains($0)) })
        else {
            throw Arguments.Problem(
                description: "--cluster must be 1 to 64 characters from A-Z a-z 0-9 _ -")
        }
        self.cluster = cluster
        signer = try CertifiedKey(
            commonName: "Roundhouse authority of \(cluster)",
            names: [.uri(Self.scheme + cluster + Self.authorityPath)], days: Self.authorityDays,
            issuer: nil)
    }

    /// Reads ca.pem and ca.key.
    init(folder: String) throws {
        let (file, keyFile) = (folder + "/ca.pem", folder + "/ca.key")
        let certificate = try Certificate.read(file)[0]
        guard let uri = certificate.uri, uri.hasPrefix(Self.scheme),
            uri.dropFirst(Self.scheme.count).hasSuffix(Self.authorityPath)
        else {
            throw Arguments.Problem(
                description: "\(file) is not the CA of a Roundhouse cluster", code: EX_IOERR)
        }
        guard certificate.expiry > WallClock.now() / 1000 else {
            throw Arguments.Problem(
                description: "\(file) has expired; replace the CA (see docs/operating/tls.md)",
                code: EX_IOERR)
        }
        cluster = String(uri.dropFirst(Self.scheme.count).dropLast(Self.authorityPath.count))
        let key = try TextFile.bytes(of: keyFile)
        do {
            signer = try CertifiedKey(certificate, keyPEM: key)
        } catch {
            throw Arguments.Problem(description: "\(keyFile) \(error)", code: EX_IOERR)
        }
    }

    var certificateFile: SetupFiles.File { .init(name: "ca.pem", text: signer.certificate.pem) }

    var files: [SetupFiles.File] { Self.files(of: signer, named: "ca") }

    /// Throws if `--cluster` names another cluster.
    func confirm(cluster name: String?) throws(Arguments.Problem) {
        guard let name, name != cluster else { return }
        throw Arguments.Problem(
            description: "the CA belongs to the cluster \(cluster), not \(name); use another "
                + "--directory or --cluster",
            code: EX_IOERR)
    }

    /// The name by which other nodes recognise a node's certificate.
    func uri(ofNode node: Int) -> String { "\(Self.scheme)\(cluster)/node/\(node)" }

    /// New keys and certificates for a node. With `hosts`, NAME.pem is for HTTPS and lasts `days`,
    /// and a peer certificate comes with it. Without, NAME.pem is the peer certificate. That lasts
    /// as long as the CA, because a cluster whose certificates have expired has no leader.
    func issue(
        node: Int, hosts: [Certificate.Name], days: Int? = nil, named name: String
    ) throws -> [SetupFiles.File] {
        func pair(_ name: String, hosts: [Certificate.Name], days: Int?) throws -> [SetupFiles.File]
        {
            let issued = try CertifiedKey(
                commonName: "Roundhouse node \(node) of \(cluster)",
                names: [.uri(uri(ofNode: node))] + hosts, days: days, issuer: signer)
            return Self.files(of: issued, named: name)
        }
        guard !hosts.isEmpty else { return try pair(name, hosts: [], days: days) }
        return try pair(name, hosts: hosts, days: days ?? Self.httpsDays)
            + pair(Self.peerName(beside: name), hosts: [], days: nil)
    }

    /// The name of the peer certificate that comes with the HTTPS certificate of this name.
    static func peerName(beside name: String) -> String { name == "node" ? "peer" : name + "-peer" }

    /// The key comes first, so that a certificate never exists without it.
    private static func files(of pair: CertifiedKey, named name: String) -> [SetupFiles.File] {
        [
            .init(name: name + ".key", text: pair.keyPEM, isSecret: true),
            .init(name: name + ".pem", text: pair.certificate.pem),
        ]
    }
}

extension Certificate {
    /// The certificates in a PEM file; at least one.
    static func read(_ file: String) throws -> [Certificate] {
        let found = all(inPEM: try TextFile.bytes(of: file))
        guard !found.isEmpty else {
            throw Arguments.Problem(
                description: "\(file) contains no PEM certificate", code: EX_IOERR)
        }
        return found
    }

    /// Its first URI name.
    var uri: String? {
        for case .uri(let text) in names { return text }
        return nil
    }

    /// Its host names and IP addresses.
    var hosts: [String] {
        names.compactMap { name in
            switch name {
            case .dns(let text), .ip(let text): text
            case .uri: nil
            }
        }
    }
}
