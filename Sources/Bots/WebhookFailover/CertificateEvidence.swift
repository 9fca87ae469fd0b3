import Base
import Crypto

/// What a node knows about the certificate behind a webhook URL. Chains are PEM.
///
/// Telegram trusts an uploaded file instead of the public CAs, so a wrong upload stops intake just
/// as a missing one does. The chain that the URL serves is read without authentication, and
/// therefore only selects among certificates that the cluster already has.
package struct CertificateEvidence: Sendable {
    enum Choice {
        case upload([UInt8])
        /// The URL's certificate could not be read, but this node's own would fit.
        case presumed([UInt8])
        /// A public CA vouches for the URL.
        case unneeded
        /// The URL serves a certificate that neither the cluster nor a public CA vouches for.
        case untrusted
        /// The URL's certificate needs an upload, but Telegram would not match it with the host.
        case misnamed
        /// The URL's certificate could not be read.
        case unknown
        /// `telegram.webhookCertificateFile` cannot be used, for this reason.
        case badFile(String)
    }

    var host: String
    /// The chain that the URL serves.
    var served: [UInt8]?
    /// Whether `served` is the chain of a node's public listener.
    var isServedByNode = false
    /// This node's chain, unless the URL belongs to a node with another one.
    var presumed: [UInt8]?
    var configuredFile: String?
    var clusterAuthorityFile: String?

    /// Reads files, so it must not run on the loop's thread.
    func choose() -> Choice {
        var configured: [Certificate] = []
        if let configuredFile {
            do {
                configured = try Self.certificates(in: configuredFile)
            } catch {
                return .badFile(error.description)
            }
        }
        guard let served else {
            if !configured.isEmpty { return Self.upload(configured) }
            let chain = Certificate.all(inPEM: presumed ?? [])
            guard chain.first?.covers(host: host) == true,
                let anchor = root(of: chain, among: chain)
            else { return .unknown }
            return namesHost(chain) ? .presumed(Array(anchor.pem.utf8)) : .misnamed
        }
        let chain = Certificate.all(inPEM: served)
        if Certificate.verifies(chain, against: configured) {
            return namesHost(chain) ? Self.upload(configured) : .misnamed
        }
        if Certificate.isPubliclyTrusted(chain) { return .unneeded }
        guard let anchor = root(of: chain, among: isServedByNode ? chain : []) else {
            return .untrusted
        }
        return namesHost(chain) ? Self.upload([anchor]) : .misnamed
    }

    /// After an upload, Telegram matches even an IP address as a host name.
    private func namesHost(_ chain: [Certificate]) -> Bool {
        chain.first?.hasHostName(host) == true
    }

    /// The certificates of a PEM file, at least one. Private keys in the file are left out.
    package static func certificates(in file: String) throws(ConfigurationError) -> [Certificate] {
        // The message below covers an unreadable file too.
        let found = Certificate.all(inPEM: (try? TextFile.bytes(of: file)) ?? [])
        guard found.contains(where: \.isSelfSigned) else {
            throw ConfigurationError(
                file: file, path: "",
                detail: "cannot be read or has no self-signed or root CA certificate in PEM format")
        }
        return found
    }

    /// The root of a chain, among the candidates and the cluster's CA.
    private func root(of chain: [Certificate], among candidates: [Certificate]) -> Certificate? {
        // `PeerCertificates` reports an unusable CA file.
        let authorities = clusterAuthorityFile.flatMap { try? Self.certificates(in: $0) } ?? []
        return (candidates + authorities).first {
            $0.isSelfSigned && Certificate.verifies(chain, against: [$0])
        }
    }

    private static func upload(_ certificates: [Certificate]) -> Choice {
        .upload(Array(certificates.map(\.pem).joined().utf8))
    }
}
