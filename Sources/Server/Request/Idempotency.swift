import APIModels
import Crypto
import HTTP
import Replica
import Routing
import Wire

/// The `Idempotency-Key` header. The cluster stores a hash of the account and the key, and a
/// fingerprint of the request. A request may contain a password, so its fingerprint is a MAC.
///
/// The fingerprint has three parts: 16 bits of a hash of the method and path, 16 bits that identify
/// the cluster key, and 32 bits of the MAC. The first two still identify a retry after that cluster
/// key was lost.
extension APICall {
    /// The request header with the client's own name for a change that it may repeat.
    static let keyHeader = "Idempotency-Key"
    /// Longest name.
    static let maxKeyBytes = 128
    /// A larger body counts by its hash.
    static let hashedBodyBytes = 256 << 10

    /// Runs a handler, after hashing a large body off the loop if the request has a key.
    func withBodyHash(_ handler: @escaping (APICall) throws(Problem) -> Void) throws(Problem) {
        let bytes = exchange.request.body
        guard bytes.count > Self.hashedBodyBytes, exchange.request.header(Self.keyHeader) != nil
        else { return try handler(self) }
        offLoop {
            SHA256.hash(bytes)
        } completion: { hash throws(Problem) in
            var hashed = self
            hashed.bodyHash = hash
            try handler(hashed)
        }
    }

    /// The key to propose with this request; nil if the client sent none.
    var requestKey: RequestKey? {
        get throws(Problem) { try hashes?.labelledKey(under: context.requestKey) }
    }

    /// The stored outcome of this same request, as far as this node knows. The first attempt may
    /// have been fingerprinted under another cluster key or a lost one, or stored below level 6,
    /// where the fingerprint was a plain MAC or hash.
    var earlierOutcome: Outcome? {
        get throws(Problem) {
            guard let hashes = try hashes else { return nil }
            let unkeyed = hashes.key(under: nil)
            guard let stored = node.request(under: unkeyed) else { return nil }
            let signers = secrets.signers.map { HMACKey($0.key.requestKey) }
            let labelled = signers.map { hashes.labelledKey(under: $0) }
            let isUnderLostKey = labelled.allSatisfy {
                $0.request >> 48 == stored >> 48 && $0.request >> 32 != stored >> 32
            }
            if isUnderLostKey {
                return node.outcome(
                    of: RequestKey(high: unkeyed.high, low: unkeyed.low, request: stored))
            }
            let keys = labelled + signers.map { hashes.key(under: $0) } + [unkeyed]
            return keys.compactMap(node.outcome).first
        }
    }

    /// The key with which the caller cancels the request that it gave this name.
    func cancellationKey(_ name: [UInt8]) -> RequestKey {
        Hashes(name: hash(name: name), request: Self.hash()).key(under: nil)
    }

    private func hash(name: [UInt8]) -> [UInt8] { Self.hash(Array("\(caller.agent)".utf8), name) }

    private static func hash(_ parts: [UInt8]...) -> [UInt8] {
        var writer = ByteWriter()
        for part in parts { writer.blob(part) }
        return SHA256.hash(writer.bytes)
    }

    private struct Hashes {
        /// Of the account and the client's key.
        var name: [UInt8]
        /// Of the method, path, body and query.
        var request: [UInt8]
        /// The method and the path.
        var route: [UInt8] = []

        func key(under key: HMACKey?) -> RequestKey {
            self.key(fingerprint: key?.mac(name + request) ?? request)
        }

        func labelledKey(under key: HMACKey) -> RequestKey {
            var fingerprint = Array(SHA256.hash(name + route).prefix(2))
            fingerprint += key.mac(name).prefix(2)
            return self.key(fingerprint: fingerprint + key.mac(name + request))
        }

        private func key(fingerprint: [UInt8]) -> RequestKey {
            func word(_ bytes: [UInt8], at start: Int) -> UInt64 {
                bytes[start..<start + 8].reduce(0) { $0 << 8 | UInt64($1) }
            }
            return RequestKey(
                high: word(name, at: 0), low: word(name, at: 8), request: word(fingerprint, at: 0))
        }
    }

    private var hashes: Hashes? {
        get throws(Problem) {
            let request = exchange.request
            guard let name = request.header(APICall.keyHeader) else { return nil }
            guard (1...APICall.maxKeyBytes).contains(name.utf8.count) else {
                throw .invalid(
                    "\(APICall.keyHeader) must be 1 to \(APICall.maxKeyBytes) characters long.",
                    .length, field: APICall.keyHeader)
            }
            // A file's bytes are not copied once more.
            let isLarge = request.body.count > APICall.hashedBodyBytes
            let body = isLarge ? bodyHash ?? SHA256.hash(request.body) : request.body
            // The parameter `fresh` does not change what the request does.
            let query = request.query.map { query in
                let items = query.split(separator: UInt8(ascii: "&"))
                return Array(
                    items.filter { !$0.starts(with: "fresh=".utf8) }
                        .joined(separator: [UInt8(ascii: "&")]))
            }
            // The general case uses reflection, which is slow.
            let method = request.method == .post ? "post" : "\(request.method)"
            return Hashes(
                name: hash(name: Array(name.utf8)),
                request: Self.hash(Array(method.utf8), request.path, body + (query ?? [])),
                route: Array(method.utf8) + request.path)
        }
    }
}
