import Base
import NodeRuntime
import Raft
import Routing
import Wire

extension APIContext {
    /// This node's public URL, if the cluster has other nodes and none of them shares it. A magic
    /// link with this URL fails with the node, although the cluster could still serve it.
    var unsharedURL: String? {
        let others = node.members.filter { $0 != configuration.node }.map(\.rawValue)
        guard !others.isEmpty else { return nil }
        // Default URLs are equal on nodes that listen on a wildcard, and yet lead to one node each.
        guard let url = configuration.publicListener.url else {
            return configuration.publicListener.baseURL
        }
        // The log also has the URLs of nodes that are down.
        let isShared =
            node.peerURLs.contains(url)
            || state.nodeURLs.contains { others.contains($0.node) && $0.url.string == url }
        return isShared ? nil : url
    }
}
