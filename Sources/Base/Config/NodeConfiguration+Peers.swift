import Raft
import Transport

extension NodeConfiguration {
    /// Most nodes of a cluster.
    package static let maxMembers = 9

    /// Reads `peer` and `members`.
    mutating func readPeers(
        _ top: inout SettingsReader, _ absolute: (String) -> String
    ) throws(ConfigurationError) {
        if var peer = try top.object("peer") {
            peerListen = try peer.required(try peer.address("listen"), "listen")
            try readProtection(&peer, absolute)
            try peer.finish()
        }
        for var member in try top.objects("members", fields: ("node", "peer")) ?? [] {
            let number = try member.required(try member.number("node", in: 1...65_535), "node")
            let address = try member.required(try member.address("peer"), "peer")
            try refuseBeyondLoopback(address, "peer", member)
            try member.finish()
            guard members.updateValue(address, forKey: NodeID(UInt64(number))) == nil else {
                throw member.problem("node", "\(number) is used by two members")
            }
        }
        for (place, text) in (try top.texts("join") ?? []).enumerated() {
            guard let address = HostPort(text) else {
                throw top.problem(
                    "join[\(place)]",
                    "must be \(HostPort.expectation) such as 10.0.0.1:7081, not \"\(text)\"")
            }
            if peerListen != nil { try refuseBeyondLoopback(address, "join[\(place)]", top) }
            join.append(address)
        }
        guard join.isEmpty || peerListen != nil else {
            throw top.missing("peer", advice: "other nodes need an address to connect to")
        }
        guard members.count <= Self.maxMembers else {
            throw top.problem("members", "has more than \(Self.maxMembers) nodes")
        }
        if !members.isEmpty && members[node] == nil {
            throw top.problem("members", "does not list this node, \(node)")
        }
        if members.count > 1 && peerListen == nil {
            throw top.missing("peer", advice: "other nodes need an address to connect to")
        }
    }

    /// Certificates, or the explicit wish to do without them.
    private mutating func readProtection(
        _ peer: inout SettingsReader, _ absolute: (String) -> String
    ) throws(ConfigurationError) {
        let isInsecure = try peer.flag("insecure") ?? false
        if var tls = try peer.object("tls") {
            func file(_ key: String) throws(ConfigurationError) -> String {
                absolute(try tls.required(try tls.text(key), key))
            }
            peerTLS = TLSPeerContext.Files(
                authority: try file("caFile"), certificate: try file("certificateFile"),
                key: try file("keyFile"))
            try tls.finish()
        }
        guard isInsecure != (peerTLS != nil) else {
            throw isInsecure
                ? peer.problem("insecure", "conflicts with `tls`; remove one of them")
                : peer.missing(
                    "tls",
                    advice: "create certificates with `roundhouse init`, or set `\"insecure\": "
                        + "true` next to `listen` if all nodes are on one machine")
        }
        if let peerListen { try refuseBeyondLoopback(peerListen, "listen", peer) }
    }

    /// Connections in clear stay on one machine. A name is checked when it is resolved.
    private func refuseBeyondLoopback(
        _ address: HostPort, _ key: String, _ reader: SettingsReader
    ) throws(ConfigurationError) {
        guard peerTLS == nil, address.literal?.isLoopback == false else { return }
        throw reader.problem(
            key,
            "\(address) is not a loopback address; peer connections over a network require TLS, so "
                + "create certificates with `roundhouse init` and set `peer.tls`")
    }
}
