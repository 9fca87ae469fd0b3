import Base
import Raft
import Routing
import Wire

/// What is to be done about a project's webhook, as Telegram tells it.
enum WebhookVerdict: Hashable {
    /// Nothing: there is none, or a person put it somewhere that no node is.
    case foreign
    /// It is at a node that lives, or that may come back yet.
    case served(by: NodeID)
    /// Its node is gone and this one is to have it.
    case move(from: NodeID, to: NodeID, url: Text)
    /// Its node is gone and there is none that could have it.
    case stranded(at: NodeID)
}

/// Whose webhook a bot has.
package enum WebhookOwner {
    /// The bot has no webhook.
    case nobody
    /// The URL is a node's, or was registered through the cluster.
    case cluster
    /// The URL has the project's path on an unknown host: a load balancer or another cluster.
    case unknown
    /// The URL has another path.
    case otherProgram
}

/// Who has which public URL, and which nodes are there: what a verdict is reached from.
package struct FrontDoorView {
    /// A node with a public URL.
    struct Entrance: Hashable {
        var node: NodeID
        var url: Text
    }
    /// Public URLs by node, ascending.
    var entrances: [Entrance]
    /// Nodes that have been gone for too long.
    var gone: Set<NodeID>
    /// Nodes that can take a webhook now, the one that looks first.
    var living: [NodeID]

    /// Where a project's updates go at a base URL.
    package static func path(of project: ProjectID) -> String { "/telegram/\(project)" }

    /// The nodes whose own URL this is; several behind one balancer have the same.
    package func owners(of url: Text, project: ProjectID) -> [NodeID] {
        let path = FrontDoorView.path(of: project)
        // The webhook may have been registered under another spelling of the same URL.
        guard url.string.hasSuffix(path), let wanted = ServiceURL(url.string) else { return [] }
        return entrances.filter { ServiceURL($0.url.string + path) == wanted }.map(\.node)
    }

    /// What to do about a project's webhook that Telegram tells to be at `url`; `point` is what the
    /// cluster put down of it last, `failures` how often it has tried in vain since.
    func verdict(
        _ project: ProjectID, at url: Text, point: WebhookPoint?, failures: Int = 0
    ) -> WebhookVerdict {
        if url.isEmpty {
            // setWebhook removes the old one even when it refuses the new one: what the cluster
            // began it brings to an end. Without a beginning of its own there is nothing to mend.
            guard let point, point.isBegun, let gone = point.gone else { return .foreign }
            return move(
                project, from: NodeID(gone), isSecure: point.url.isSecure, failures: failures)
        }
        let owners = owners(of: url, project: project)
        guard let first = owners.first else { return .foreign }
        if let there = owners.first(where: { !gone.contains($0) }) { return .served(by: there) }
        return move(project, from: first, isSecure: url.isSecure, failures: failures)
    }

    /// The living nodes that could take over a webhook at `url`, its own node included.
    func candidates(replacing url: Text) -> [Entrance] { candidates(isSecure: url.isSecure) }

    /// Never one without TLS for one that had it.
    private func candidates(isSecure: Bool) -> [Entrance] {
        living.compactMap { candidate in
            entrances.first { $0.node == candidate && ($0.url.isSecure || !isSecure) }
        }
    }

    /// The first living node with a URL, after a failure the next one: Telegram may take it where
    /// it refused the first.
    private func move(
        _ project: ProjectID, from node: NodeID, isSecure: Bool, failures: Int
    ) -> WebhookVerdict {
        let able = candidates(isSecure: isSecure)
        guard !able.isEmpty else { return .stranded(at: node) }
        let chosen = able[failures % able.count]
        let url = Text(chosen.url.string + FrontDoorView.path(of: project))
        return .move(from: node, to: chosen.node, url: url)
    }
}

extension WebhookPoint {
    /// Whether the cluster itself began to move the webhook there and does not know of an end.
    var isBegun: Bool { !isConfirmed && by == nil }
}

extension Text {
    /// Whether it is an HTTPS URL.
    fileprivate var isSecure: Bool { string.hasPrefix("https://") }
}
