import Raft
import Telegram

/// The nodes to which Telegram has lately failed to deliver one bot's updates, although their peers
/// reach them. A webhook does not move to such a node, so it cannot flap. Times are nanoseconds.
struct UnreachableNodes {
    /// After this long a node gets another chance, in case Telegram reached no node for a while.
    private static let firstMemory: Int64 = 120_000_000_000
    /// The time doubles up to this whenever such a chance fails.
    private static let longestMemory: Int64 = 600_000_000_000
    /// Responses that any node of the cluster would give, or that `RefusalWatch` deals with.
    private static let ownStatuses = [400, 401, 413, 503]

    private var failedAt: [NodeID: Int64] = [:]
    private var latest: NodeID?
    private var memory = firstMemory

    /// Whether another node's URL could help against the error that Telegram reports.
    static func isAboutRoute(_ info: WebhookInfo) -> Bool {
        let message = info.lastErrorMessage?.string ?? ""
        return !ownStatuses.contains { message.hasPrefix("Wrong response from the webhook: \($0)") }
    }

    /// A new leader knows only the node from which the webhook moved last.
    init(previous: NodeID?, now: Int64) {
        if let previous { failedAt[previous] = now }
    }

    mutating func insert(_ node: NodeID, now: Int64) {
        if failedAt.values.allSatisfy({ now - $0 > Self.longestMemory }) {
            (failedAt, memory) = ([:], Self.firstMemory)
        } else if node != latest, failedAt[node] != nil {
            memory = min(2 * memory, Self.longestMemory)
        }
        (failedAt[node], latest) = (now, node)
    }

    func contains(_ node: NodeID, now: Int64) -> Bool {
        failedAt[node].map { now - $0 < memory } ?? false
    }
}
