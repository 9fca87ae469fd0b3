import AdminCLI
import Wire

/// The addresses and files of one node that `init` sets up.
struct NodePlan {
    static let firstPorts = (public: 8443, peer: 7081, operations: 9080)

    let id: Int
    let host: NodeHostName
    /// Added to each port, where nodes share a host.
    let portOffset: Int
    /// The public URL of all nodes, if a load balancer has one.
    var sharedURL: String?

    /// Takes the first ports that no other node on the host uses.
    init(id: Int, host: NodeHostName, besides others: [NodePlan]) {
        let used = others.filter { $0.host.peerHost == host.peerHost }.map(\.portOffset)
        self.init(id: id, host: host, portOffset: (0...).first { !used.contains($0) } ?? 0)
    }

    init(id: Int, host: NodeHostName, portOffset: Int) {
        self.id = id
        self.host = host
        self.portOffset = portOffset
    }

    var url: String { sharedURL ?? "https://" + address(host.name, Self.firstPorts.public) }

    /// Where other nodes connect.
    var peerAddress: String { address(host.peerHost, Self.firstPorts.peer) }

    /// Its node.json. `dataDirectory` holds the data of all nodes; nil: the node's own folder.
    func configuration(
        cluster: String, dataDirectory: String?, others: [JSONValue.Member]
    ) -> SetupFiles.File {
        func text(_ string: String) -> JSONValue { .text(Text(string)) }
        let ports = Self.firstPorts
        let own: JSONValue = [
            "cluster": text(cluster), "node": .int(Int64(id)),
            "dataDirectory": text(dataDirectory.map { "\($0)/node\(id)" } ?? "data"),
            "clusterKeyFile": "cluster.key",
            "public": [
                "listen": text(address(host.listenAddress, ports.public)), "url": text(url),
                "certificateFile": "node.pem", "keyFile": "node.key",
            ],
            // This listener has no TLS, so it stays on the machine.
            "operations": ["listen": text(address(host.loopback ?? "127.0.0.1", ports.operations))],
            "peer": [
                "listen": text(address(host.listenAddress, ports.peer)),
                "tls": ["caFile": "ca.pem", "certificateFile": "peer.pem", "keyFile": "peer.key"],
            ],
        ]
        let settings = (own.members ?? []) + others.filter { own[$0.name.string] == nil }
        return .init(name: "node.json", text: JSONValue.object(settings).indented() + "\n")
    }

    private func address(_ host: String, _ firstPort: Int) -> String {
        "\(host.contains(":") ? "[\(host)]" : host):\(firstPort + portOffset)"
    }
}
