import Base
import Crypto
import Jobs
import Peers
import Routing
import Telegram
import Transport
import Wire

/// Finds the certificate to upload with a webhook. Telegram forgets it at every `setWebhook` and
/// never reveals it. Loop's thread only.
final class WebhookCertificates: Job {
    enum Limits {
        /// For reading the certificate that a URL serves.
        static let handshake: Duration = .seconds(2)
        /// A host that did not answer is not asked again for this long, in nanoseconds. Otherwise
        /// each bot of a failover would wait for it.
        static let silence: Int64 = 10_000_000_000
        /// Registrations that wait for the worker thread.
        static let waiting = 256
    }

    /// A certificate to upload, or none, and what a person should know about it.
    struct Supply {
        var certificate: [UInt8]?
        var warning: String?
    }
    typealias Completion = (Result<Supply, BotCallFailure>) -> Void

    private unowned let node: any BotContext
    private let listenerTLS: TLSServerContext?
    /// The webhooks that Telegram last reported with a certificate, by origin. An entry outlives
    /// its webhook, which a failed `setWebhook` removes.
    private var uploaded: [ProjectID: String] = [:]
    private var silentUntil: [String: Int64] = [:]
    private typealias Tools = (resolver: Resolver, tls: TLSClientContext, worker: WorkerPool)
    private var tools: Tools?

    init(node: any BotContext, listenerTLS: TLSServerContext?) {
        self.node = node
        self.listenerTLS = listenerTLS
    }

    /// Identifies the chain of this node's public listener to its peers; empty without HTTPS.
    var ownDigest: [UInt8] { listenerTLS.map { SHA256.hash($0.chain) } ?? [] }

    /// Notes what `getWebhookInfo` returned.
    func observe(_ info: WebhookInfo, of id: ProjectID) {
        guard !info.url.isEmpty else { return }
        let isOurs = info.url.string.hasSuffix(FrontDoorView.path(of: id))
        uploaded[id] =
            isOurs && info.hasCertificate ? ServiceURL(info.url.string)?.webOrigin : nil
    }

    /// Notes that the webhook was removed on purpose.
    func forget(_ id: ProjectID) { uploaded[id] = nil }

    /// Ends the threads once the registrations in progress are done with them.
    func retire() { tools = nil }

    /// Fails if registering `url` would drop a certificate that Telegram still needs. A person's
    /// request for another host is let through with a warning if that host cannot be examined.
    func supply(
        for url: Text, of id: ProjectID, isRequested: Bool, completion: @escaping Completion
    ) {
        let previous = uploaded[id] ?? originBeforeFallback(of: id)
        guard let target = ServiceURL(url.string), target.isSecure else {
            return completion(.success(Supply()))
        }
        let configuration = node.configuration
        var evidence = CertificateEvidence(
            host: target.host, configuredFile: configuration.telegram.webhookCertificateFile,
            clusterAuthorityFile: configuration.peerTLS?.authority)
        let digests = nodeDigests
        guard previous != nil || evidence.configuredFile != nil || !digests.isEmpty else {
            return completion(.success(Supply()))
        }
        let owners = node.frontDoor.view.owners(of: url, project: id)
        let isServed = owners.contains { $0 == configuration.node || node.peers.isUp($0) }
        if let owner = owners.first, !isServed, !isRequested, evidence.configuredFile == nil {
            let reason = "node \(owner) is not connected, so its certificate is unknown"
            return completion(.failure(BotCallFailure(.unavailable, Text(reason))))
        }
        let isOwnChain = owners.allSatisfy {
            $0 == configuration.node
                || node.sharedStatus(of: $0)?.certificateDigest == ownDigest
        }
        if isOwnChain { evidence.presumed = listenerTLS?.chain }
        let mustExamine = previous != nil && (!isRequested || previous == target.webOrigin)
        let tools: Tools
        do {
            tools = try self.tools ?? makeTools()
            self.tools = tools
        } catch {
            return completion(.failure(BotCallFailure(.unavailable, Text("\(error)"))))
        }
        readChain(of: target, isNode: previous != nil && !owners.isEmpty, tools) { [self] chain in
            evidence.served = chain
            evidence.isServedByNode = chain.map { digests.contains(SHA256.hash($0)) } ?? false
            let isQueued = tools.worker.submit(on: node.loop) { [evidence] in
                evidence.choose()
            } completion: { choice in
                completion(
                    Self.outcome(
                        of: choice, at: target.webOrigin, hadCertificate: previous != nil,
                        mustExamine: mustExamine))
            }
            guard !isQueued else { return }
            completion(.failure(BotCallFailure(.unavailable, "too many registrations are waiting")))
        }
    }

    /// The origin of a webhook that had a certificate when a fallback removed it.
    private func originBeforeFallback(of id: ProjectID) -> String? {
        guard node.state.project(id)?.intake.fallback?.hasCertificate == true,
            let point = node.state.webhookPoint(of: id)
        else { return nil }
        return ServiceURL(point.url.string)?.webOrigin
    }

    private static func outcome(
        of choice: CertificateEvidence.Choice, at origin: String, hadCertificate: Bool,
        mustExamine: Bool
    ) -> Result<Supply, BotCallFailure> {
        switch choice {
        case .upload(let certificate): return .success(Supply(certificate: certificate))
        case .presumed(let certificate):
            // A proxy with a public certificate may stand in front of this node.
            let warning = "the certificate of \(origin) cannot be read and may be self-signed"
            return .success(
                hadCertificate ? Supply(certificate: certificate) : Supply(warning: warning))
        case .unneeded: return .success(Supply())
        case .misnamed: return .failure(.misnamedCertificate(at: origin))
        case .badFile(let reason): return .failure(.noCertificate(reason))
        case .untrusted where hadCertificate, .unknown where mustExamine:
            return .failure(
                .noCertificate("the cluster does not have the webhook certificate of \(origin)"))
        case .untrusted:
            return .success(Supply(warning: "no known CA vouches for the certificate of \(origin)"))
        case .unknown:
            let warning = "the previous webhook had a certificate, but none is known for \(origin)"
            return .success(Supply(warning: hadCertificate ? warning : nil))
        }
    }

    private var nodeDigests: [[UInt8]] {
        let peers = node.peers.reachable.compactMap(node.sharedStatus)
        return ([ownDigest] + peers.map(\.certificateDigest)).filter { !$0.isEmpty }
    }

    /// Most clusters never need these threads.
    private func makeTools() throws(TransportError) -> Tools {
        (
            try Resolver(loop: node.loop, timeout: Limits.handshake, threads: 1),
            try TLSClientContext.forReadingCertificates(),
            try WorkerPool(name: "certificates", threads: 1, queueLimit: Limits.waiting)
        )
    }

    /// Completes a TLS handshake and sends nothing. Telegram's own server posts only to public
    /// addresses, so a private one says nothing about what it sees, and a manager must not be able
    /// to probe one. `isNode` lifts that rule for a URL from a node's configuration.
    private func readChain(
        of url: ServiceURL, isNode: Bool, _ tools: Tools, completion: @escaping ([UInt8]?) -> Void
    ) {
        silentUntil = silentUntil.filter { $0.value > node.loop.now }
        guard silentUntil[url.webOrigin] == nil else { return completion(nil) }
        let allowsPrivate =
            isNode || !WebhookRegistrar.isTelegram(node.configuration.telegram.apiURL)
        node.loop.connect(
            host: url.host, port: url.port, resolver: tools.resolver, tls: tools.tls,
            timeout: Limits.handshake, permits: { allowsPrivate || $0.isPublic }
        ) { [self] result in
            switch result {
            case .success(let connection):
                let chain = connection.serverChain
                connection.close()
                completion(chain)
            case .failure(let error):
                if case .timedOut = error {
                    silentUntil[url.webOrigin] = node.loop.now + Limits.silence
                }
                completion(nil)
            }
        }
    }
}
